"""The generated sections of documents, by default of docs/benchmarks.md. The other text is written by hand."""

from __future__ import annotations

import os
import platform
import re
import subprocess
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.bench.peers.machine import describe_cpu

DOCUMENT = ROOT / "docs" / "benchmarks.md"
QUIET_LOAD = 1.0
_SECTION = re.compile(r"(<!-- generated: (\w+) -->\n).*?(<!-- end -->)", re.DOTALL)


def write_sections(texts: Mapping[str, str], document: Path = DOCUMENT) -> None:
    """Replace the sections that have these names, and leave the others. Raises ValueError if one is missing."""
    text = document.read_text()
    if missing := texts.keys() - {part[2] for part in _SECTION.finditer(text)}:
        raise ValueError(f"{document.name} has no place for a result: add <!-- generated: {min(missing)} -->")
    document.write_text(
        _SECTION.sub(lambda part: f"{part[1]}\n{texts[part[2]]}\n\n{part[3]}" if part[2] in texts else part[0], text)
    )


def describe_run() -> str:
    """Return the date, the commit, the load and the machine of a run that begins now."""
    commit = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=ROOT, capture_output=True, text=True).stdout
    load = os.getloadavg()[0]
    busy = "\nOther programs kept the machine busy, so the rates are too low." if load > QUIET_LOAD else ""
    return (
        f"Measured on {time.strftime('%Y-%m-%d')} at commit {commit.strip()}. Load before the run: {load:.1f}.\n"
        f"Python {platform.python_version()} on {describe_cpu()}.{busy}"
    )


def format_table(heads: Sequence[str], rows: Iterable[Iterable[str]]) -> str:
    """Return a table. Its first column is aligned to the left, the others to the right."""
    lines = [list(heads), *(list(row) for row in rows)]
    widths = [max(3, *map(len, column)) for column in zip(*lines, strict=True)]
    lines.insert(1, ["-" * widths[0], *("-" * (width - 1) + ":" for width in widths[1:])])
    return "\n".join(f"| {' | '.join(_pad(line, widths))} |" for line in lines)


def _pad(line: Sequence[str], widths: Sequence[int]) -> Iterator[str]:
    yield line[0].ljust(widths[0])
    yield from (cell.rjust(width) for cell, width in zip(line[1:], widths[1:], strict=True))
