"""The `loom` command. It only imports the SDK and a subcommand when the words name one."""

from __future__ import annotations

import gc
import os
import sys
from collections.abc import Sequence
from io import TextIOWrapper
from typing import TextIO

from loom_cli.exits import Exit
from loom_cli.menu import PORTS, answer_at_once
from loom_cli.writing import OutputLost, writing_output

GC_THRESHOLDS = (50_000, 20, 100)
"""How many new objects make Python look for cyclic garbage. Calls leave almost none, and by default it looks after 700,
which wastes CPU time in services and workers."""


def main(argv: Sequence[str] | None = None, *, program: tuple[str, ...] = (), worker: tuple[str, ...] = ()) -> int:
    """Run one command and return the exit code.

    In suggested commands, `program` has the words in place of `loom`, and `worker` those in place of `loom run FILE`.
    """
    gc.set_threshold(*GC_THRESHOLDS)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    words = sys.argv[1:] if argv is None else argv
    try:
        if answer := answer_at_once(words):
            with writing_output():
                print(answer, flush=True)
            return Exit.COMPLETED
        match words:
            case ["healthcheck", service] | ["healthcheck", service, "--live"] if service in PORTS:
                # The parser and the SDK would cost each of a container's checks a second of CPU time.
                from loom_cli.probe import probe

                code, reason = probe(service, only_alive="--live" in words)
                print(reason, file=sys.stderr)
                return code
        from loom_cli.running import run_alone

        return run_alone(words, program, worker)
    except KeyboardInterrupt:
        return 130
    except BrokenPipeError:  # the reader of our output has gone, as in `loom list | head -1`: end quietly
        _discard(sys.stdout)
        return Exit.COMPLETED
    except OutputLost as error:
        _discard(sys.stdout)
        try:
            print(f"loom: {error}", file=sys.stderr, flush=True)
        except OSError:  # stderr is on the same disk
            _discard(sys.stderr)
        return Exit.FAILED


def _discard(stream: TextIO) -> None:
    """Drop what the stream still holds. Python would fail to write it when it exits, and change the exit code."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


if __name__ == "__main__":
    sys.exit(main())
