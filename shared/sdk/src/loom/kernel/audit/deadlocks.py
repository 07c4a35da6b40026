"""The search for parked executions that wait for each other, so that none of them can continue.

`rules/deadlocks.py` gives a quick hint about one execution. This search reads many at once, and only reports circles
that no other execution can break, because a finding alerts somebody.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from loom.ids import ExecutionId, Incarnation
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.parks import Edge, EdgeStatus, answer_from_children, is_for_children
from loom.kernel.rules.awaited import read_all_awaited
from loom.kernel.store.view import View

LENGTH_MAX = 40
"""Longer circles aren't found."""
LOOKED_MAX = 5_000
"""The limit of further executions that a search reads in each step."""

_Waiting = dict[Incarnation, tuple[Head, dict[str, Edge]]]
_ENDS: tuple[EdgeStatus, ...] = ("completed", "failed")


def find_circles(view: View, heads: Iterable[Head]) -> dict[Incarnation, tuple[ExecutionId, ...]]:
    """Return for each of these executions that is part of a circle the ids from it back to it."""
    roots = [head for head in heads if _waits_only_for_children(head)]
    stuck = _read_waiting(view, roots)
    while freed := [each for each, (head, edges) in stuck.items() if _can_continue(head, edges, stuck)]:
        for each in freed:
            del stuck[each]
    ways = ((head.incarnation, _locate_way_back(head, stuck)) for head in roots if head.incarnation in stuck)
    return {incarnation: way for incarnation, way in ways if way}


def _waits_only_for_children(head: Head) -> bool:
    return head.status is Status.PARKED and bool(head.waits) and all(map(is_for_children, head.waits))


def _read_waiting(view: View, heads: list[Head]) -> _Waiting:
    """Read these executions and those below them that only wait for children, with two reads for each level."""
    found: _Waiting = {}
    for _ in range(LENGTH_MAX):
        if not heads:
            break
        edges = read_all_awaited(view, heads)
        found |= {head.incarnation: (head, edges[head.incarnation]) for head in heads}
        below = {edge.child.incarnation for each in edges.values() for edge in each.values() if not edge.ended}
        children = view.heads_of(sorted(below - found.keys())[:LOOKED_MAX])
        heads = [child for child in children.values() if _waits_only_for_children(child)]
    return found


def _can_continue(head: Head, edges: dict[str, Edge], stuck: _Waiting) -> bool:
    """Return whether one of its waits is over if the children that aren't stuck all complete, or all fail."""
    free = [key for key, edge in edges.items() if not edge.ended and edge.child.incarnation not in stuck]
    futures = (edges | {key: replace(edges[key], status=status) for key in free} for status in _ENDS)
    return any(answer_from_children(wait, future) for future in futures for wait in head.waits)


def _locate_way_back(start: Head, stuck: _Waiting) -> tuple[ExecutionId, ...] | None:
    """Return the shortest circle through `start`, or None if it only waits for executions in a circle."""
    ways, seen = [[start]], {start.incarnation}
    for way in ways:
        for child in (edge.child.incarnation for edge in stuck[way[-1].incarnation][1].values() if not edge.ended):
            if child == start.incarnation:
                return tuple(head.execution_id for head in (*way, start))
            if child in stuck and child not in seen:
                seen.add(child)
                ways.append([*way, stuck[child][0]])
    return None
