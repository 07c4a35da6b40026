"""The conversations of an execution and its descendants as one list, which can be shown a page at a time."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from loom.kernel.explain.conversations.entries import Call, Content, Entry, Turn, join_reports
from loom.kernel.explain.conversations.fold import CHARS_KEPT, DEPTH_MAX, Conversation
from loom.kernel.explain.conversations.totals import NOTHING, UNMEASURED, Totals, format_usage
from loom.kernel.explain.timeline.rows import Row, format_lasted, format_remarks
from loom.kernel.model.heads import Head

NO_PROMPTS = "Prompts aren't recorded. To see them, pass transcript=True."
_DECISIONS = {"true": "approved", "false": "denied"}


@dataclass(slots=True, kw_only=True, eq=False)
class Tree:
    """An execution, and those of its descendants that were read."""

    head: Head
    now: int
    conversation: Conversation
    rows: Mapping[int, Row]  # by sequence
    path: tuple[int, ...] = ()  # the sequences of the rows that lead from the root to it
    children: dict[int, Tree] = field(default_factory=dict)  # by the sequences of their rows
    repeats: set[int] = field(default_factory=set)  # the rows of children that the tree has at another position
    reports: Mapping[str, Sequence[Any]] = field(default_factory=dict)  # by command


@dataclass(slots=True, eq=False)
class Line:
    """An entry at its depth. `totals` include the deeper lines that follow it."""

    entry: Entry
    row: Row | None
    tree: Tree
    depth: int
    totals: Totals

    @property
    def state(self) -> str:
        """That of its row, or what an approval or a tool's result adds. Empty if the log doesn't show it."""
        entry = self.entry
        row = self.row
        if isinstance(entry, Call) and entry.is_error:
            return "failed"
        if row is None:
            return ""
        is_decided = row.kind == "approval" and row.state == "completed"
        if is_decided and row.text.startswith('{"deny":'):
            return "denied"
        return _DECISIONS.get(row.text, "decided") if is_decided else row.state

    @property
    def text(self) -> str:
        """The result in its row, unless the state or the error says the same."""
        text = self.row.text if self.row else ""
        is_said = self.state == _DECISIONS.get(text) or (self.entry.error and self.state != "completed")
        return "" if is_said else text

    @property
    def facts(self) -> str:
        """Its remarks, usage and time: `attempt 2 · 900 in · 40 out · $0.0033 · 1.2s`."""
        row = self.row
        now = self.tree.now
        usage = format_usage(self.totals)
        return " · ".join(filter(None, (format_remarks(row, now), usage, format_lasted(row, now)))) if row else usage

    @property
    def error(self) -> str:
        is_past = self.entry.error and self.row and self.row.state in ("completed", "running")
        return f"Retried after {self.entry.error}" if is_past else self.entry.error

    @property
    def streamed(self) -> Content | None:
        """The answer that a model is writing."""
        if self.row is None or self.row.state != "running":
            return None
        return join_reports(self.tree.reports.get(self.row.command, ()), CHARS_KEPT)


def list_lines(tree: Tree) -> tuple[list[Line], Totals]:
    """Return the lines in the order in which people read them, and the totals of the tree."""
    lines: list[Line] = []
    return lines, _add_tree(lines, tree, 0)


def lacks_prompts(lines: Iterable[Line]) -> bool:
    """Return whether there are model calls, and none has recorded its prompt."""
    return {line.entry.prompt is None for line in lines if isinstance(line.entry, Turn)} == {True}


def _add_tree(lines: list[Line], tree: Tree, depth: int) -> Totals:
    """Add the top of a conversation, with the approvals and children of the workflow itself in between."""
    placed = tree.conversation.entries
    beside = [
        Entry(seq=seq) for seq, row in tree.rows.items() if seq not in placed and (row.child or row.kind == "approval")
    ]
    totals = Totals(has_earlier_runs=True) if tree.head.link > 1 else NOTHING
    for entry in _sort_by_run([*tree.conversation.top.entries, *beside]):
        first = len(lines)
        totals += _add_entry(lines, entry, tree, depth)
        if entry.seq not in placed and len(lines) == first + 1 and (row := lines[-1].row) and row.child:
            lines.pop()  # it has no agent
    return totals


def _add_entry(lines: list[Line], entry: Entry, tree: Tree, depth: int) -> Totals:
    row = tree.rows.get(entry.seq)
    if row is None and not isinstance(entry, Turn | Call):  # such as the withdrawal of an approval
        return entry.usage
    lines.append(line := Line(entry, row, tree, min(depth, DEPTH_MAX), entry.usage))
    if child := tree.children.get(entry.seq):
        line.totals += _add_tree(lines, child, depth + 1)
    elif row and row.child and entry.seq not in tree.repeats:
        line.totals += Totals(unread=1)
    if isinstance(entry, Call):
        for inner in _sort_by_run(entry.inside.entries):
            line.totals += _add_entry(lines, inner, tree, depth + 1)
    if not isinstance(entry, Turn):
        return line.totals
    if line.state == "unfinished":
        line.totals += UNMEASURED
    return sum((_add_entry(lines, call, tree, depth) for call in entry.calls), line.totals)


def _sort_by_run(entries: Iterable[Entry]) -> list[Entry]:
    """Keep the turns of each run together. Other entries stay behind the turn that precedes them in the log."""
    firsts: dict[str, int] = {}
    positions = {}
    position = 0
    for entry in sorted(entries, key=_find_beginning):
        if isinstance(entry, Turn):
            position = firsts.setdefault(entry.run, entry.seq) if entry.run else entry.seq
        positions[entry] = position
    return sorted(positions, key=positions.__getitem__)


def _find_beginning(entry: Entry) -> int:
    inside = entry.inside.entries if isinstance(entry, Call) else ()
    return _find_beginning(inside[0]) if inside else entry.seq
