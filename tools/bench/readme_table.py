"""The README's table of rates. The benchmarks of workflows and of jobs each replace their own rows in it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.generate.sections import format_table, read_section, write_sections

README = ROOT / "README.md"
SECTION = "rates"
HEADS = ("each second", "Loom with services", "Loom without services", "other systems")
KINDS = ("Workflows", "Jobs")
"""The first word of each row's title, in the order of the table."""

Rates = Mapping[str, float]
"""The rate of each system in one shape."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Systems:
    """The systems of a benchmark: Loom's forms in the order of the columns, and the name of each other system."""

    forms: tuple[str, str]
    peers: Mapping[str, str]

    def format_row(self, title: str, rates: Rates) -> list[str]:
        """Return the cells of a shape. The row names every peer, the fastest first, so that it can't flatter Loom."""
        peers = sorted(self.peers.keys() & rates.keys(), key=rates.__getitem__, reverse=True)
        ours = [_format_rate(rates[form]) if form in rates else "" for form in self.forms]
        return [title, *ours, ", ".join(f"{self.peers[peer]} {_format_rate(rates[peer])}" for peer in peers)]

    def choose_worst(self, shapes: Mapping[str, Rates]) -> str:
        """Return the title of the shape in which a peer is furthest ahead of one of Loom's forms."""
        return max(shapes, key=lambda title: self._measure_lead(shapes[title]))

    def _measure_lead(self, rates: Rates) -> float:
        theirs = [rates[peer] for peer in self.peers if peer in rates]
        ours = [rates[form] for form in self.forms if form in rates]
        return max(theirs) / min(ours) if theirs and ours else 0


def write_rows(kind: str, rows: Collection[list[str]], readme: Path = README) -> None:
    """Replace the rows whose title begins with this one of KINDS, and keep the others."""
    lines = read_section(SECTION, readme).splitlines()[2:]
    present = [[cell.strip() for cell in line.split("|")[1:-1]] for line in lines]
    table: list[list[str]] = []
    for each in KINDS:
        table += rows if each == kind else [row for row in present if row[0].startswith(each)]
    write_sections({SECTION: format_table(HEADS, table)}, readme)


def _format_rate(rate: float) -> str:
    return f"{rate:.0f}" if rate >= 10 else f"{rate:#.2g}"
