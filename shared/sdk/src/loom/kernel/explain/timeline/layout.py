"""The lines of a timeline that fits a page: tasks side by side, and many rows of one name folded into a group."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from loom.kernel.explain.timeline.rows import OPEN, TROUBLED, Row

UNFOLDED_MAX = 60  # rows; a timeline with more has groups
GROUP_MIN = 10  # rows of one name
LINES_MAX = 120  # with more, those in the middle become one group
NOTABLE_MAX = 5  # rows that a group shows

OTHERS = "others"
"""The kind of the group in the middle of a long timeline, whose rows have different names."""

_NUMBER = re.compile(r"\d+")


@dataclass(frozen=True, slots=True, kw_only=True)
class RowGroup:
    """Rows that share a line, with their failures first."""

    kind: str
    name: str
    rows: Sequence[Row]

    @property
    def notable(self) -> list[Row]:
        """The first few of those that have failed, are open or needed several attempts."""
        return [row for row in self.rows[:NOTABLE_MAX] if _rank(row) < _ORDINARY]

    @property
    def began_at(self) -> int:
        return min(row.began_at for row in self.rows)

    @property
    def ended_at(self) -> int | None:
        ends = [row.ended_at for row in self.rows if row.ended_at is not None]
        return max(ends) if len(ends) == len(self.rows) else None

    @property
    def summary(self) -> str:
        """The number of rows in each state: `3 failed, 3,997 completed`."""
        return format_counts(self.rows)


def arrange(rows: Sequence[Row]) -> list[Row | RowGroup]:
    """Return at most `LINES_MAX` lines. Each row is one of them, or in one of them."""
    if len(rows) <= UNFOLDED_MAX:
        return list(sort_by_task(rows))
    named: dict[tuple[str, str], list[Row]] = {}
    for row in rows:
        named.setdefault((row.kind, name_group(row)), []).append(row)
    groups = {
        id(members[0]): RowGroup(kind=kind, name=_name_common(name, members), rows=put_failures_first(members))
        for (kind, name), members in named.items()
        if len(members) >= GROUP_MIN
    }
    kept = {id(row) for members in named.values() for row in members[: 1 if len(members) >= GROUP_MIN else None]}
    return _fold_middle([groups.get(id(row), row) for row in sort_by_task([row for row in rows if id(row) in kept])])


def name_group(row: Row) -> str:
    """Return the name of the row's group. Names that only differ in their numbers have the same: `page-#`."""
    return _NUMBER.sub("#", row.name)


def _name_common(name: str, rows: Sequence[Row]) -> str:
    return rows[0].name if all(row.name == rows[0].name for row in rows) else name


def _fold_middle(lines: list[Row | RowGroup]) -> list[Row | RowGroup]:
    if len(lines) <= LINES_MAX:
        return lines
    first = LINES_MAX // 3
    last = LINES_MAX // 3 + 1 - LINES_MAX
    rows = (row for line in lines[first:last] for row in (line.rows if isinstance(line, RowGroup) else (line,)))
    return [*lines[:first], RowGroup(kind=OTHERS, name="more rows", rows=put_failures_first(rows)), *lines[last:]]


def sort_by_task(rows: Sequence[Row]) -> list[Row]:
    """Keep the rows of each task together, at the position of its first one."""
    firsts: dict[str, int] = {}
    keys = []
    for position, row in enumerate(rows):
        parts = row.branch.split(".")
        tasks = (".".join(parts[:depth]) for depth in range(2, len(parts) + 1))
        keys.append((*(firsts.setdefault(task, position) for task in tasks), position))
    return [rows[key[-1]] for key in sorted(keys)]


def put_failures_first(rows: Iterable[Row]) -> list[Row]:
    """Sort failed rows first, then open ones, then those that needed several attempts."""
    return sorted(rows, key=_rank)


_ORDINARY = 4


def _rank(row: Row) -> int:
    tests = (row.state in TROUBLED, row.state == "retrying", row.state in OPEN, row.failures > 0, True)
    return tests.index(True)


def format_counts(rows: Iterable[Row]) -> str:
    """Return the number of rows in each state, with failures first."""
    counts = Counter(row.state for row in rows)
    states = sorted(counts, key=lambda state: (state not in TROUBLED, state == "completed", state))
    return ", ".join(f"{counts[state]:,} {state.replace('-', ' ')}" for state in states)
