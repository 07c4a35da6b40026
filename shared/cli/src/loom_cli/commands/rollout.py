"""`loom rollout` shows and chooses the versions that starts get: `loom rollout set order@2 --percent 10`."""

from __future__ import annotations

import asyncio
from argparse import ArgumentParser, Namespace
from collections import defaultdict
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from loom.errors import Contended, Forbidden, Invalid, Refused
from loom.kernel import calls as c
from loom.kernel.model.heads import LIVE, Head, Status
from loom.kernel.rollouts.differences import list_differences
from loom.kernel.rollouts.queries import COUNTS
from loom.kernel.rollouts.text import describe_choice, describe_pinned, format_counts, format_retirable
from loom.stores.event_store import EventStore
from loom_cli.commands.list import iterate_heads
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Act, Command, with_store
from loom_cli.frame.output import Output, TableBlock, TextBlock, visible
from loom_cli.frame.progress import collect_heads, measure_progress

MOVES_PER_COUNT = 100  # between two updates of the progress
MOVES_AT_ONCE = 8
IDS_SHOWN = 3
DIFFERENCES_SHOWN = 10
_STAYS = {
    "begun": "the execution has begun",
    "pinned": "the start has named the version, or `loom rollout show` has the reason why it is pinned",
    "expiring": "the schedule has start_within, so use `loom replay --move`, or let the execution expire",
    "held": "a worker has the lease, so run the command again when the lease has ended",
    "unfit": "the arguments may not fit, lose a member or change places, which --force ignores",
    "refused": "the execution has changed meanwhile, so run the command again",
}


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument("workflow", metavar="WORKFLOW", type=filled_text, help="name, or name@version for `set`")
    parser.add_argument("--queue", type=filled_text, help="queue (default: the workflow's only queue)")


def _declare_back(parser: ArgumentParser) -> None:
    _declare(parser)
    parser.add_argument("--force", action="store_true", help="accept a version without workers")


def _declare_set(parser: ArgumentParser) -> None:
    _declare_back(parser)
    parser.add_argument("--percent", type=int, default=100, metavar="N", help="share of the starts (default: 100)")


def _declare_move(parser: ArgumentParser) -> None:
    _declare(parser)
    parser.add_argument("--force", action="store_true", help="also move executions whose arguments may not fit")


async def _locate(store: EventStore, args: Namespace, name: str) -> dict[str, Any]:
    """Return the members that address the rollout. Raises Invalid unless the queue is given or obvious."""
    if "@" in name:
        raise Invalid(f"`loom rollout {args.act}` needs a name without a version: write {name.partition('@')[0]}")
    call = c.ListWorkflows(namespace=args.namespace, workflow=name)
    queues = [args.queue] if args.queue else sorted({item.queue for item in (await store.ask(call)).items})
    if not queues:
        raise Invalid(f"no worker has polled for {name} in {args.namespace}: check the name, or pass --queue")
    if len(queues) > 1:
        raise Invalid(f"{name} has a rollout for each of the queues {', '.join(queues)}: pass --queue")
    return {"namespace": args.namespace, "queue": queues[0], "workflow": name}


async def _show(store: EventStore, args: Namespace, output: Output) -> None:
    shown = await store.ask(c.ReadRollout(**await _locate(store, args, args.workflow), thorough=True))
    rows = tuple(
        (
            use.code_version,
            f"{use.percent}%",
            str(use.workers),
            *format_counts(use, shown).values(),
            format_retirable(use),
        )
        for use in shown.items
    )
    table = TableBlock(("version", "starts", "workers", *COUNTS, "can be retired"), rows)
    output.result(
        shown, TextBlock(describe_choice(args.workflow, shown.rollout)), table, *_show_pinned(args.workflow, shown)
    )


async def _set(store: EventStore, args: Namespace, output: Output) -> None:
    name, _, version = args.workflow.partition("@")
    if not version:
        raise Invalid(f"`loom rollout set` needs a version: write {name}@VERSION")
    address = await _locate(store, args, name)
    before = await _read_if_allowed(store, address)
    rollout = await store.ask(c.SetRollout(**address, code_version=version, percent=args.percent, force=args.force))
    shown = await _report_choice(store, address, before, rollout, output)
    if shown and any(use.counts["pending"] and not use.percent for use in shown.items):
        output.hint(output.commands.format("rollout", "move", name, queue=args.queue), "starts wait for other versions")


async def _back(store: EventStore, args: Namespace, output: Output) -> None:
    address = await _locate(store, args, args.workflow)
    before = await _read_if_allowed(store, address)
    rollout = await store.ask(c.RollBack(**address, force=args.force))
    shown = await _report_choice(store, address, before, rollout, output)
    if shown is None:
        return
    if rollout == before:
        output.warn("nothing has changed, because there is no previous version: name one with `loom rollout set`")
    if left := [use for use in shown.items if use.counts["open"] and not use.percent]:
        counts = (f"{format_counts(use, shown)['open']} open on {args.workflow}@{use.code_version}" for use in left)
        output.hint(output.commands.format("rollout", "move", args.workflow, queue=args.queue), ", ".join(counts))
        _offer_replay(output, f"{args.workflow}@{rollout.current}")


async def _read_if_allowed(store: EventStore, address: dict[str, Any]) -> c.Rollout | None:
    with suppress(Forbidden, Contended):  # the advice needs this read, but a rollback must also work without
        return (await store.ask(c.ReadRollout(**address))).rollout
    return None


async def _report_choice(
    store: EventStore, address: dict[str, Any], before: c.Rollout | None, after: c.Rollout, output: Output
) -> c.ShownRollout | None:
    """Print the choice, how the versions differ, and the pinned starts. Without `before`, only print the choice."""
    name = address["workflow"]
    output.result(after, TextBlock(describe_choice(name, after)))
    if before is None:
        return None
    shown = await store.ask(c.ReadRollout(**address, thorough=True))
    target = after.candidate or after.current
    others = {before.current, before.candidate, after.previous}
    others.update(use.code_version for use in shown.items if use.counts["pending"])
    for other in sorted(filter(None, others - {target})):
        if differences := await _compare_versions(store, address, other, target):
            output.say(f"compared with {name}@{other}, {name}@{target} {differences}")
    for pinned in shown.pinned:
        output.say(describe_pinned(name, pinned))
    return shown


async def _compare_versions(store: EventStore, address: dict[str, Any], old: str, new: str) -> str:
    known: list[c.KnownWorkflow] = []
    for version in (old, new):
        known += (await store.ask(c.ListWorkflows(**address, code_version=version))).items
    found = list_differences(*known) if len(known) == 2 else []
    if len(found) > DIFFERENCES_SHOWN:
        found[DIFFERENCES_SHOWN:] = [f"and has {len(found) - DIFFERENCES_SHOWN:,} more differences"]
    return "; ".join(found)


def _show_pinned(workflow: str, shown: c.ShownRollout) -> list[TextBlock]:
    return [TextBlock(visible(describe_pinned(workflow, each))) for each in shown.pinned]


def _offer_replay(output: Output, key: str) -> None:
    output.hint(output.commands.format("replay", f"FILE:{key}"), "shows what the others would lose in a move")
    output.hint(output.commands.format("replay", f"FILE:{key}", move=True), "if they have begun or name their version")


async def _unset(store: EventStore, args: Namespace, output: Output) -> None:
    done = await store.ask(c.UnsetRollout(**await _locate(store, args, args.workflow)))
    output.result(done, TextBlock(f"starts by name get the newest version of {args.workflow}"))


async def _move(store: EventStore, args: Namespace, output: Output) -> None:
    address = await _locate(store, args, args.workflow)
    rollout = (await store.ask(c.ReadRollout(**address))).rollout
    if not rollout.is_chosen:
        raise Invalid(f"nobody has chosen a version of {args.workflow}: run `loom rollout back` or `set` first")
    found = await collect_heads(iterate_heads(store, args.namespace, LIVE, workflow=args.workflow), output)
    heads = [head for head in found if head.queue == address["queue"] and not rollout.percent_of(head.code_version)]
    ids, room = defaultdict[str, list[str]](list, moved=[]), asyncio.Semaphore(MOVES_AT_ONCE)
    with measure_progress(output, "moving") as meter:
        for first in range(0, len(heads), MOVES_PER_COUNT):
            meter.count(first, len(heads))
            left = heads[first : first + MOVES_PER_COUNT]
            outcomes = await asyncio.gather(*(_move_one(store, head, room, force=args.force) for head in left))
            for head, outcome in zip(left, outcomes, strict=True):
                ids[outcome].append(head.execution_id)
    _report_moves(output, ids, f"{args.workflow}@{rollout.current}")


def _report_moves(output: Output, ids: Mapping[str, list[str]], key: str) -> None:
    lines = [f"{len(ids['moved']):,} moved to {key}"]
    for outcome, why in _STAYS.items():
        if left := ids.get(outcome):
            named = ", ".join(left[:IDS_SHOWN]) + (", ..." if len(left) > IDS_SHOWN else "")
            lines.append(f"{len(left):,} not moved ({named}): {why}")
    output.result({outcome: len(each) for outcome, each in ids.items()}, *map(TextBlock, lines))
    if ids.keys() & {"begun", "pinned"}:
        _offer_replay(output, key)


async def _move_one(store: EventStore, head: Head, room: asyncio.Semaphore, *, force: bool) -> str:
    """Return `moved`, or a key of `_STAYS`."""
    if head.status is Status.PARKED:
        return "begun"
    call = c.FollowRollout(
        namespace=head.namespace, execution_id=head.execution_id, incarnation=head.incarnation, force=force
    )
    async with room:
        try:
            followed = await store.ask(call)
        except Refused:
            return "refused"
    return followed.stays or ("refused" if followed.code_version == head.code_version else "moved")


_MOVE = "Only moves executions that follow the rollout, haven't begun, and have a version that gets no starts."
ACTS = (
    Act("show", "list the versions, with their workers and executions", _declare, with_store(_show)),
    Act("set", "make a version current, or give a version a share", _declare_set, with_store(_set)),
    Act("back", "end the share, or return to the previous version", _declare_back, with_store(_back)),
    Act("move", "move waiting starts to the current version", _declare_move, with_store(_move), details=_MOVE),
    Act("unset", "let starts get the newest version again", _declare, with_store(_unset)),
)
COMMAND = Command("rollout", declare_server, None, acts=ACTS)
