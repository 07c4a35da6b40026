"""The edges that decide a park. Of a group that names no members, only a few edges are read (ADR 19)."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import ExecutionRef, Incarnation
from loom.kernel.heads import Head
from loom.kernel.parks import Edge, EdgeStatus, Group, Wait, is_unnamed
from loom.kernel.view import View

OUTCOMES_MAX = 1_000
"""The limit of outcomes that a resume by the supervisor copies. The worker takes the others."""

MARKED_MAX = 50_000  # more children than fit into a log

OPEN: tuple[EdgeStatus, ...] = ("open",)
NOT_COMPLETED: tuple[EdgeStatus, ...] = ("cancelled", "failed", "removed")
ENDED: tuple[EdgeStatus, ...] = ("completed", *NOT_COMPLETED)


def read_deciding_edges(view: View, heads: Iterable[Head]) -> dict[Incarnation, dict[str, Edge]]:
    """Return for each head the edges that `answer_from_children` needs, by key and without their outcomes."""
    heads = tuple(heads)
    found = view.awaited_edges(heads)
    for head in heads:
        if group := locate_unnamed(head.waits):
            found[head.incarnation] = {edge.child_key: edge for edge in _read_sample(view, head.ref, group)}
    return found


def read_all_awaited(view: View, heads: Iterable[Head]) -> dict[Incarnation, dict[str, Edge]]:
    """Return for each head the edges of all children that it waits for, by key and without their outcomes."""
    heads = tuple(heads)
    found = view.awaited_edges(heads)
    for head in heads:
        if locate_unnamed(head.waits):
            marked = view.marked_edges(head.ref, OPEN + ENDED, MARKED_MAX)
            found[head.incarnation] = {edge.child_key: edge for edge in marked}
    return found


def _read_sample(view: View, parent: ExecutionRef, group: Group) -> tuple[Edge, ...]:
    """Return the edges that answer the wait. Add an open one if the wait is for all, and they haven't all ended."""
    running = () if group.policy == "any" else view.marked_edges(parent, OPEN, 1)
    if not running:
        return view.marked_edges(parent, ENDED, OUTCOMES_MAX)
    failed = view.marked_edges(parent, NOT_COMPLETED, OUTCOMES_MAX) if group.on_error == "raise" else ()
    return running + failed


def locate_unnamed(waits: Iterable[Wait]) -> Group | None:
    """Return the group among `waits` that names no members, or None."""
    return next((wait.group for wait in waits if is_unnamed(wait)), None)
