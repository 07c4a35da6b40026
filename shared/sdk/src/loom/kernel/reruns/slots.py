"""The open slot of a new run, by which it counts for the limit of its group."""

from __future__ import annotations

from dataclasses import replace

from loom.kernel.model.heads import Head
from loom.kernel.model.replay_rules import ReplayFor
from loom.kernel.reruns.relatives import Relatives
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.store.change import TxContext, Write
from loom.kernel.store.flow_control import choose_slot, is_new
from loom.kernel.store.view import View


def choose_run_slot(view: View, new: Head, old: Head, relatives: Relatives) -> Head:
    """Return the new run with the slot of a blocked old one, or of a parent that waits. Otherwise it needs its own."""
    if new.chain != old.chain:
        return new
    if not old.ended:
        return replace(new, lease_ms=old.lease_ms, shares_slot=old.shares_slot)
    parents = view.heads_named(old.namespace, [edge.parent.execution_id for edge in relatives.waiting])
    for edge in relatives.waiting:
        parent = parents[edge.parent.execution_id]
        if parent is not None and parent.root == old.root and not parent.ended:
            return choose_slot(new, parent, edge.on_parent_close)
    return new


def needs_adoption(child: Head, parent: Head) -> bool:
    """Return whether a rerun of this child waits for a slot that its parent could take, and would then never free."""
    if child.group is None or child.ended:
        return False
    is_beside = (child.root, child.group, child.queue) == (parent.root, parent.group, parent.queue)
    is_rerun = child.rerun_of is not None and child.replay >= ReplayFor.KEPT_OUTCOMES
    return is_beside and is_rerun and is_new(child)


def adopt(view: View, tx: TxContext, child: Head, parent: Head, on_parent_close: str) -> tuple[Write, ...]:
    """Return the writes that let such a child begin beside its parent."""
    if not needs_adoption(child, parent):
        return ()
    changes = ChangeBuilder(view, tx, choose_slot(child, parent, on_parent_close))
    changes.hint_runnable("admitted")
    return changes.writes
