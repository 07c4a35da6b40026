"""Detection of executions that wait for each other in a circle, so that none of them can ever continue by itself."""

from __future__ import annotations

from loom.ids import Chain
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import ChildWait, Edge, GroupWait
from loom.kernel.rules.awaited import ENDED, OPEN
from loom.kernel.store.view import View

LOOKED_MAX = 40
"""How many executions a search reads. It does not find longer circles."""


def locate_way(view: View, start: Head, goal: Chain) -> tuple[Head, ...] | None:
    """Return the path from `start` to an execution that waits for `goal`, where each waits for the next, or None."""
    ways: list[tuple[Head, ...]] = [(start,)]
    seen = {start.incarnation}
    for way in ways:
        edges = _list_awaited(view, way[-1])
        children = view.heads_of(edge.child.incarnation for edge in edges[:LOOKED_MAX])
        for child in children.values():
            if child.chain == goal:
                return way
            if child.incarnation not in seen and len(seen) < LOOKED_MAX:
                seen.add(child.incarnation)
                ways.append((*way, child))
    return None


def _list_awaited(view: View, head: Head) -> list[Edge]:
    """Return the open edges of a park that can only be answered when all of them have ended. Otherwise return none."""
    edges = view.awaited_edges([head])[head.incarnation]
    match head.waits:
        case (GroupWait(group=group),) if not group.members:
            marked = view.marked_edges(head.ref, OPEN if group.policy == "all" else OPEN + ENDED, LOOKED_MAX)
            return [edge for edge in marked if not edge.ended and (group.policy == "all" or len(marked) == 1)]
        case (ChildWait(),):
            return [edge for edge in edges.values() if not edge.ended]
        case (GroupWait(group=group),) if group.policy == "all" or len(group.members) == 1:
            return [edge for edge in edges.values() if not edge.ended]
    return []
