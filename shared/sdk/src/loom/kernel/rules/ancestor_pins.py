"""An operator's pin also keeps the descendants of its execution. They have the invoices and parcels of the order."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from loom.ids import Incarnation, Instant
from loom.kernel.model.heads import Head
from loom.kernel.model.pins import AUDIT_OWNER, is_in_force
from loom.kernel.store.view import View


def find_pinned_ancestors(view: View, heads: Sequence[Head], now: Instant) -> dict[int, str]:
    """Return the reason of each execution that has a pinned ancestor, by `row_id`."""
    ancestors = _read_ancestors(view, heads)
    if not ancestors:
        return {}
    pins = view.pins_of(sorted(each.row_id for each in ancestors.values()))
    found = {}
    for head in heads:
        for ancestor in _iterate_up(head, ancestors):
            for pin in pins.get(ancestor.row_id, ()):
                # A finding of the audit is only about the ancestor's own rows.
                if pin.owner != AUDIT_OWNER and is_in_force(pin, now):
                    found[head.row_id] = f"{pin.owner} has pinned its ancestor {ancestor.execution_id}: {pin.reason}"
    return found


def _read_ancestors(view: View, heads: Sequence[Head]) -> dict[Incarnation, Head]:
    """Return the ancestors that still have a row, with one read for each generation."""
    ancestors: dict[Incarnation, Head] = {}
    generation = list(heads)
    while wanted := {each.parent_incarnation for each in generation if each.parent_incarnation} - ancestors.keys():
        found = view.heads_of(sorted(wanted))
        ancestors |= found
        generation = list(found.values())
    return ancestors


def _iterate_up(head: Head, ancestors: Mapping[Incarnation, Head]) -> Iterator[Head]:
    while head.parent_incarnation is not None and head.parent_incarnation in ancestors:
        head = ancestors[head.parent_incarnation]
        yield head
