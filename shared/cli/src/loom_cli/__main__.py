"""The `loom` command: runs a subcommand and turns its errors into messages and exit codes."""

from __future__ import annotations

import asyncio
import gc
import os
import sys
from argparse import ArgumentParser
from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from difflib import get_close_matches
from functools import partial
from io import TextIOWrapper
from typing import TextIO

from loom.errors import LoomError
from loom.old_spellings import show_warnings
from loom_cli import (
    conformance,
    database,
    dev,
    doctor,
    execution_commands,
    heads,
    kafka,
    keys,
    ownership,
    queues,
    resuming,
    services,
    soak,
    traces,
    waiting,
    why,
    workflows,
)
from loom_cli.command import Command, Connect, Session, connect
from loom_cli.exits import Exit, exit_of_error
from loom_cli.output import Output
from loom_servicekit.observing.span_export import export_spans, is_wanted, tracing_settings
from loom_servicekit.settings import SettingsError

COMMANDS: tuple[Command, ...] = (
    dev.COMMAND,
    *workflows.COMMANDS,
    *execution_commands.COMMANDS,
    resuming.COMMAND,
    *heads.COMMANDS,
    waiting.COMMAND,
    why.COMMAND,
    queues.COMMAND,
    ownership.COMMAND,
    traces.COMMAND,
    conformance.COMMAND,
    soak.COMMAND,
    *database.COMMANDS,
    keys.COMMAND,
    services.FLEET,
    doctor.COMMAND,
    *kafka.COMMANDS,
    *services.COMMANDS,
)


GC_THRESHOLDS = (50_000, 20, 100)
"""How many new objects make Python look for cyclic garbage. Calls leave almost none, and by default it looks after 700,
which wastes CPU time in services and workers."""


def main(argv: Sequence[str] | None = None) -> int:
    """Run one command and return the exit code."""
    gc.set_threshold(*GC_THRESHOLDS)
    show_warnings()
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    words = sys.argv[1:] if argv is None else argv
    try:
        with asyncio.Runner(loop_factory=partial(_make_loop, words)) as runner:
            return runner.run(run(words, connect, sys.stdout, sys.stderr))
    except KeyboardInterrupt:
        return 130
    except BrokenPipeError:  # the reader of our output has gone, as in `loom list | head -1`: end quietly
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return Exit.COMPLETED


def _make_loop(words: Sequence[str]) -> asyncio.AbstractEventLoop:
    """Return an event loop for the command. Services get the fast one, if their requirements are installed."""
    if words and words[0] in {command.name for command in services.COMMANDS}:
        with suppress(ModuleNotFoundError):
            from uvloop import new_event_loop

            return new_event_loop()
    return asyncio.new_event_loop()


async def run(words: Sequence[str], connect: Connect, stdout: TextIO, stderr: TextIO) -> int:
    """Run the command in `words` and return its exit code. A LoomError becomes a message, never a traceback."""
    if not words or words[0] in ("-h", "--help", "help"):
        print(_overview(), file=stdout)
        return Exit.COMPLETED
    command = next((command for command in COMMANDS if command.name == words[0]), None)
    if command is None:
        print(f"loom: unknown command {words[0]}: {_suggest(words[0])}", file=stderr)
        return Exit.USAGE
    try:
        args = parser_of(command).parse_intermixed_args(words[1:])
    except SystemExit as stop:  # argparse has printed the help or the error
        return int(stop.code or 0)
    output = Output(json=args.json, stdout=stdout, stderr=stderr)
    try:
        with _trace_command(command):
            return await command.run(args, Session(output=output, connect=connect))
    except LoomError as error:
        output.problem(error, getattr(args, "url", None))
        return exit_of_error(error)
    except SettingsError as error:
        output.note(f"loom: settings: {error}")
        return Exit.USAGE
    except ModuleNotFoundError as error:  # not from a user's file, because `loom run` reports those errors itself
        output.note(f"loom {command.name} needs {error.name}: install Loom again, with its extra `server`")
        return Exit.USAGE


def parser_of(command: Command) -> ArgumentParser:
    """Return the argument parser of one command."""
    parser = ArgumentParser(prog=f"loom {command.name}", description=command.summary, allow_abbrev=False)
    command.declare(parser)
    parser.add_argument("--json", action="store_true", help="print one JSON document on stdout")
    return parser


def _trace_command(command: Command) -> AbstractContextManager[None]:
    """Export the command's spans, if tracing is configured. Traces that a user begins are always sampled.

    Raises SettingsError.
    """
    if command.service is None or not is_wanted(os.environ):
        return nullcontext()
    ratio = 1.0 if command.service == "client" else 0.1
    return export_spans(command.service, tracing_settings(os.environ, ratio=ratio))


def _suggest(name: str) -> str:
    near = get_close_matches(name, [command.name for command in COMMANDS], 1)
    return f"did you mean {near[0]}?" if near else "loom --help lists them"


def _overview() -> str:
    width = max(len(command.name) for command in COMMANDS)
    commands = [f"  {command.name:{width}}  {command.summary}" for command in COMMANDS]
    exits = [f"  {exit:d}  {exit.meaning}" for exit in Exit]
    return "\n".join(
        [
            "loom: durable execution for Python",
            "",
            "commands (see loom COMMAND --help):",
            *commands,
            "",
            "exit codes:",
            *exits,
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
