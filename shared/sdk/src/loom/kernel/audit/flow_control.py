"""The search for executions that no poll would find, because their lane is missing or wrongly held."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable

from loom.kernel.model.heads import Head
from loom.kernel.store.flow_control import QueueRef, is_laned, is_new, is_waiting
from loom.kernel.store.view import View


def find_lost_lanes(view: View, heads: Iterable[Head]) -> dict[int, str]:
    """Return the evidence for each of these executions that no poll would find, by `row_id`."""
    waiting = tuple(head for head in heads if is_laned(head) and is_waiting(head))
    lanes = view.settled_lanes(waiting) if waiting else {}
    lost: dict[int, str] = {}
    held: defaultdict[QueueRef, list[Head]] = defaultdict(list)
    for head in (head for head in waiting if head.row_id in lanes):
        if (due_at := lanes[head.row_id]) is None:
            held[QueueRef.of(head)].append(head)
        elif isinstance(due_at, str):
            lost[head.row_id] = "it waits for a worker, but has no lane in its queue"
        elif due_at > (head.not_before or 0):
            lost[head.row_id] = "its lane is due later than its delay ends"
    for queue_ref, some in held.items():
        capacities = view.capacities(queue_ref, tuple(sorted({head.group or "" for head in some})))
        free = (head for head in some if not capacities[head.group or ""].why_full(is_new=is_new(head)))
        lost |= {head.row_id: "its group has a free slot, but its lane is held" for head in free}
    return lost
