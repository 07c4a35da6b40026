"""The parts that the pages of results share. A page only gets the figures of a run on a quiet machine."""

from __future__ import annotations

import platform
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from importlib.metadata import version

from tests.fixtures.paths import ROOT
from tools.bench.peers.machine import count_busy_cores, describe_cpu

BENCHMARKS = ROOT / "docs" / "choose" / "benchmarks.md"
SIZING = ROOT / "docs" / "operate" / "sizing.md"
QUIET_CORES = 0.3
QUIET_S, QUIET_WAIT_S = 3, 180


def wait_until_quiet(wait_s: int = QUIET_WAIT_S) -> bool:
    """Wait until other programs leave the machine alone. Return False if they don't within `wait_s`."""
    for waited_s in range(0, wait_s, QUIET_S):
        if (busy := count_busy_cores(QUIET_S)) <= QUIET_CORES:
            return True
        if waited_s == 0:
            print(f"waiting for the cores in use to fall from {busy:.1f} to {QUIET_CORES:g}", file=sys.stderr)
    print("the machine is still busy, so this run only prints its results", file=sys.stderr)
    return False


def describe_run() -> str:
    """Return the date, the version and the machine of a run."""
    return (
        f"Measured on {time.strftime('%Y-%m-%d')} with Loom {version('loom-durable')}\n"
        f"and Python {platform.python_version()}, on {describe_cpu()}."
    )


def format_range(values: Sequence[float], format_number: Callable[[float], str]) -> str:
    """Return the least and the greatest result of the rounds. A single round has no range, and is one number."""
    if len(values) == 1:
        return format_number(values[0])
    return f"{format_number(min(values))} to {format_number(max(values))}"


def format_table(heads: Sequence[str], rows: Iterable[Iterable[str]]) -> str:
    """Return a table that is also readable on a terminal: its first column is aligned left, the others right."""
    lines = [list(heads), *(list(row) for row in rows)]
    widths = [max(3, *map(len, column)) for column in zip(*lines, strict=True)]
    lines.insert(1, ["-" * widths[0], *("-" * (width - 1) + ":" for width in widths[1:])])
    return "\n".join(f"| {' | '.join(_pad(line, widths))} |" for line in lines)


def _pad(line: Sequence[str], widths: Sequence[int]) -> Iterator[str]:
    yield line[0].ljust(widths[0])
    yield from (cell.rjust(width) for cell, width in zip(line[1:], widths[1:], strict=True))
