"""All commands, under the headings of `loom --help`."""

from __future__ import annotations

from loom_cli.commands import (
    approvals,
    archive,
    ask,
    audit,
    budget,
    cancel,
    conformance,
    dead_letters,
    decide,
    delete,
    erase,
    erasures,
    evict,
    fail,
    features,
    healthcheck,
    key,
    limit,
    migrate,
    needs,
    new,
    note,
    outbox,
    ownership,
    pin,
    policy,
    queues,
    receipts,
    restore,
    result,
    resume,
    run,
    schedule,
    send,
    services,
    show,
    soak,
    start,
    terminate,
    topics,
    trace,
    unpin,
    why,
    workflows,
)
from loom_cli.commands import list as list_
from loom_cli.commands.dev import command as dev
from loom_cli.commands.doctor import command as doctor
from loom_cli.commands.replay import command as replay
from loom_cli.commands.rerun import command as rerun
from loom_cli.commands.shard import command as shard
from loom_cli.exits import Exit
from loom_cli.frame.command import Command

MENU: dict[str, tuple[Command, ...]] = {
    "Everyday commands": (
        new.COMMAND,
        dev.COMMAND,
        run.COMMAND,
        start.COMMAND,
        list_.COMMAND,
        show.COMMAND,
        result.COMMAND,
        why.COMMAND,
        needs.COMMAND,
    ),
    "Talk to an execution": (
        send.COMMAND,
        ask.COMMAND,
        approvals.COMMAND,
        decide.COMMAND,
        cancel.COMMAND,
        note.COMMAND,
    ),
    "Deploy and recover": (
        replay.COMMAND,
        workflows.COMMAND,
        resume.COMMAND,
        rerun.COMMAND,
        terminate.COMMAND,
        fail.COMMAND,
        evict.COMMAND,
        ownership.COMMAND,
        trace.COMMAND,
    ),
    "Control what starts when": (schedule.COMMAND, queues.COMMAND, limit.COMMAND, budget.COMMAND, outbox.COMMAND),
    "Keep and delete executions": (
        policy.COMMAND,
        pin.COMMAND,
        unpin.COMMAND,
        archive.COMMAND,
        delete.COMMAND,
        erase.COMMAND,
        erasures.COMMAND,
        receipts.COMMAND,
    ),
    "Operate an installation": (
        doctor.COMMAND,
        key.COMMAND,
        migrate.COMMAND,
        features.COMMAND,
        audit.COMMAND,
        restore.COMMAND,
        shard.COMMAND,
        topics.COMMAND,
        dead_letters.COMMAND,
    ),
    "Run and test services": (*services.COMMANDS, healthcheck.COMMAND, conformance.COMMAND, soak.COMMAND),
}
"""The commands by their headings, in the order of the help and of docs/cli.md."""

COMMANDS = tuple(command for commands in MENU.values() for command in commands)


def format_menu() -> str:
    """Return the text of `loom --help`."""
    width = max(len(command.name) for command in COMMANDS)
    lines = [
        "loom: durable execution for Python",
        "",
        "usage: loom COMMAND [ARGUMENTS] [--help]",
        "       loom --version",
    ]
    for heading, commands in MENU.items():
        lines += ["", f"{heading}:", *(f"  {command.name:{width}}  {command.summary}" for command in commands)]
    return "\n".join([*lines, "", "Exit codes:", *(f"  {exit:d}  {exit.meaning}" for exit in Exit)])
