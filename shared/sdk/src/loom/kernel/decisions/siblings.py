"""The start of several children of one parent, in one transaction."""

from __future__ import annotations

from contextlib import suppress

from loom.errors import Invalid, Refused
from loom.kernel import calls as c
from loom.kernel.change import Change, TxContext
from loom.kernel.decisions.carrying import add_carried
from loom.kernel.decisions.change_builder import ChangeBuilder, merge_changes
from loom.kernel.decisions.owning import check_together, read_pending_work
from loom.kernel.decisions.repeats import named_head
from loom.kernel.decisions.starting import add_child, authorize_parent, find_repeated_child
from loom.kernel.view import View


def start_children(view: View, call: c.StartChildren, tx: TxContext) -> Change:
    """Start each child as `start_child` does, and skip those that it would refuse. With `events`, start all or none.

    Raises Invalid if two children have the same key or `batch_id`, TooLarge if there are too many.
    """
    for names in ("child_key", "batch_id"):
        check_together([getattr(child, names) for child in call.children], tx.limits.append_events)
    calls = [child.start_alone(call.namespace, call.execution_id, call.credential) for child in call.children]
    items = [find_repeated_child(view, single) for single in calls]
    if all(items):
        return Change((), _build_started(view, call, items))
    changes = ChangeBuilder(view, tx, authorize_parent(view, calls[0], tx))
    add_carried(changes, call.events)
    started: list[ChangeBuilder] = []
    for number, single in enumerate(calls):
        if items[number] is None:
            with suppress(Refused, Invalid):
                child, items[number] = add_child(changes, single, len(started))
                if child is not None:
                    started.append(child)
    if call.events and len(started) < len(calls):
        return Change((), c.ChildrenStarted(items=(None,) * len(calls)))
    return merge_changes((*started, changes) if started else (), _build_started(view, call, items))


def _build_started(view: View, call: c.StartChildren, items: list[c.ChildStarted | None]) -> c.ChildrenStarted:
    parent = named_head(view, call) if call.events else None
    return c.ChildrenStarted(items=tuple(items), pending=None if parent is None else read_pending_work(view, parent))
