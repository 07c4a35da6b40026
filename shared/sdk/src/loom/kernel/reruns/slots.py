"""The open slot of a new run, by which it counts for the limit of its group."""

from __future__ import annotations

from dataclasses import replace

from loom.kernel.model.heads import Head
from loom.kernel.reruns.relatives import Relatives
from loom.kernel.store.flow_control import place_child
from loom.kernel.store.view import View


def place_run(view: View, new: Head, old: Head, relatives: Relatives) -> Head:
    """Return the new run with the slot of a blocked old one, or of a parent that waits. Otherwise it needs its own."""
    if new.chain != old.chain:
        return new
    if not old.ended:
        return replace(new, lease_ms=old.lease_ms, shares_slot=old.shares_slot)
    parents = view.heads_named(old.namespace, [edge.parent.execution_id for edge in relatives.waiting])
    for edge in relatives.waiting:
        parent = parents[edge.parent.execution_id]
        if parent is not None and parent.root == old.root and not parent.ended:
            return place_child(new, parent, edge.on_parent_close)
    return new
