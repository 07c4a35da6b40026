"""The edges that decide a park. An AwaitedWait names no children, so only a few of its edges are read (ADR 19)."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import ExecutionRef, Incarnation
from loom.kernel.heads import Head
from loom.kernel.parks import Awaited, AwaitedWait, Edge, EdgeStatus, Wait
from loom.kernel.view import View

OUTCOMES_MAX = 1_000
"""How many outcomes a resume by the supervisor copies. The worker takes the others."""

OPEN_MAX = 50_000  # more children than fit into a log

OPEN: tuple[EdgeStatus, ...] = ("open",)
NOT_COMPLETED: tuple[EdgeStatus, ...] = ("cancelled", "failed", "removed")
ENDED: tuple[EdgeStatus, ...] = ("completed", *NOT_COMPLETED)


def read_deciding_edges(view: View, heads: Iterable[Head]) -> dict[Incarnation, dict[str, Edge]]:
    """Return for each head the edges that `answer_from_children` needs, by key and without their outcomes."""
    heads = tuple(heads)
    found = view.awaited_edges(heads)
    for head in heads:
        if awaited := locate_awaited(head.waits):
            found[head.incarnation] = {edge.child_key: edge for edge in _read_sample(view, head.ref, awaited)}
    return found


def read_with_open_edges(view: View, heads: Iterable[Head]) -> dict[Incarnation, dict[str, Edge]]:
    """Return the same, and also the edges to the awaited children that are still open."""
    heads = tuple(heads)
    found = read_deciding_edges(view, heads)
    for head in heads:
        if locate_awaited(head.waits):
            running = view.marked_edges(head.ref, OPEN, OPEN_MAX)
            found[head.incarnation] = {edge.child_key: edge for edge in running} | found[head.incarnation]
    return found


def _read_sample(view: View, parent: ExecutionRef, awaited: Awaited) -> tuple[Edge, ...]:
    """Return the edges that answer the wait. Add an open one if the wait is for all, and they haven't all ended."""
    running = () if awaited.until == "any" else view.marked_edges(parent, OPEN, 1)
    if not running:
        return view.marked_edges(parent, ENDED, OUTCOMES_MAX)
    failed = view.marked_edges(parent, NOT_COMPLETED, OUTCOMES_MAX) if awaited.until == "all_or_failure" else ()
    return running + failed


def locate_awaited(waits: Iterable[Wait]) -> Awaited | None:
    """Return the rule of the AwaitedWait among `waits`, or None."""
    return next((wait.awaited for wait in waits if isinstance(wait, AwaitedWait)), None)
