"""The `loom` command: runs a subcommand and turns its errors into messages and exit codes."""

from __future__ import annotations

import asyncio
import gc
import os
import shutil
import sys
from argparse import Namespace
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from contextlib import AbstractContextManager, ExitStack, nullcontext, suppress
from dataclasses import replace
from difflib import get_close_matches
from functools import partial
from importlib.metadata import version
from io import TextIOWrapper
from typing import TextIO

from loom.errors import LoomError, Shredded, UnsupportedValue
from loom.kernel.text.commands import Commands
from loom.old_spellings import show_warnings
from loom.worker.isolation.trial import is_trial
from loom_cli.commands import services
from loom_cli.exits import Exit, exit_of_error
from loom_cli.frame.command import Command, Connect, Session, connect, point_at
from loom_cli.frame.env_files import load_env_files
from loom_cli.frame.output import Output, TextBlock
from loom_cli.frame.parsing import list_env_files, parse_words
from loom_cli.frame.parsing import parser_of as parser_of
from loom_cli.menu import COMMANDS as COMMANDS
from loom_cli.menu import format_menu
from loom_servicekit.observing.span_export import export_spans, is_wanted, tracing_settings
from loom_servicekit.settings import SettingsError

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
    program = ("loom",) if shutil.which("loom") else (sys.executable, "-m", "loom")
    try:
        loop = _make_loop(words)
        asyncio.set_event_loop(loop)  # libraries may remember it when a user's file imports them
        work = _begin(words, connect, Output(commands=Commands(program=program)))
        with asyncio.Runner(loop_factory=lambda: _make_loop(words) if loop.is_closed() else loop) as runner:
            return work if isinstance(work, int) else runner.run(work)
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
    """Run the command in `words` on the running event loop, and return its exit code."""
    work = _begin(words, connect, Output(stdout=stdout, stderr=stderr))
    return work if isinstance(work, int) else await work


def _begin(words: Sequence[str], connect: Connect, output: Output) -> Coroutine[None, None, int] | int:
    """Do the part of a command that needs no event loop. Return the rest, or the exit code if there is none."""
    command = next((command for command in COMMANDS if command.name in words[:1]), None)
    if command is None:
        return _answer_without_command(words[0] if words else "help", output)
    args = Namespace()
    try:
        args = _read_arguments(command, words[1:], output)
        with ExitStack() as stack:
            stack.enter_context(_trace_command(command))
            work = command.choose_run(args)(args, Session(output=output, connect=connect))
            return _finish(work, stack.pop_all(), partial(_report, command, args, output))
    except SystemExit as stop:  # argparse has printed the help or the error
        return int(stop.code or 0)
    except _REPORTED as error:
        return _report(command, args, output, error)


async def _finish(work: Awaitable[int], stack: ExitStack, report: Callable[[Exception], int]) -> int:
    try:
        with stack:
            return await work
    except _REPORTED as error:
        return report(error)


def _read_arguments(command: Command, words: Sequence[str], output: Output) -> Namespace:
    """Load the files of --env-file, parse the words, and tell `output` what they mean for it."""
    env_files = list_env_files(command, words)
    output.json = "--json" in words
    if not is_trial():  # that process has inherited the variables, and a pipe can't be read again
        load_env_files(env_files)
    args = parse_words(command, words)
    commands = replace(output.commands, env_files=tuple(filter(os.path.isfile, env_files)))
    output.json = args.json
    output.commands = point_at(commands, getattr(args, "url", None), getattr(args, "namespace", None))
    return args


_REPORTED = (LoomError, Shredded, UnsupportedValue, SettingsError, ModuleNotFoundError)
"""Errors that become a message, never a traceback."""


def _report(command: Command, args: Namespace, output: Output, error: Exception) -> int:
    match error:
        case LoomError():
            output.problem(error, getattr(args, "url", None))
            return exit_of_error(error)
        case Shredded() | UnsupportedValue():
            output.note(f"loom: {error}")
            return Exit.FAILED
        case ModuleNotFoundError():  # not from a user's file, because commands report those errors themselves
            output.note(f"loom {command.name} needs {error.name}: install Loom again, with its extra `server`")
        case _:
            output.note(f"loom: settings: {error}")
    return Exit.USAGE


def _answer_without_command(word: str, output: Output) -> Exit:
    if word in ("-h", "--help", "help"):
        output.result(None, TextBlock(format_menu()))
    elif word in ("-V", "--version", "version"):
        output.result(None, TextBlock(f"loom {version('loom-durable')}"))
    else:
        output.note(f"loom: unknown command {word}: {_suggest(word)}")
        return Exit.USAGE
    return Exit.COMPLETED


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


if __name__ == "__main__":
    sys.exit(main())
