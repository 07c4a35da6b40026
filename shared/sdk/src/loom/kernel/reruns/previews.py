"""The effects of the old run, sorted by what a rerun does with them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from loom.kernel.calls import PastEffect
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.events import REPLY_KINDS
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import Edge
from loom.kernel.reruns.copies import Selection
from loom.kernel.reruns.entries import KEYED, Entry
from loom.kernel.reruns.relatives import Relatives
from loom.kernel.store.digests import chain_id

Effects = tuple[PastEffect, ...]

UNREACHED = "begins after the cut, so it can't get a result: replace it in a later rerun"
"""The end of the note, or the error, about such a step."""

SUPERSEDED = "its parent was rerun without it or was deleted, so another child may have done its work"
"""The note about a child that no parent has any more."""


def explain_served(parent: str) -> str:
    """Return the note about a parent that has taken the old outcome, or has ended."""
    return f"its parent {parent} no longer waits for it, and won't get the new outcome"


def why_handled(head: Head, relatives: Relatives) -> str | None:
    """Return why a rerun of many must leave this child out, or None. Its parent may have tried again, or refunded."""
    if head.parent_key is None or any(not edge.ignored or _is_left_alone(edge) for edge in relatives.waiting):
        return None
    if relatives.is_superseded:
        return SUPERSEDED
    edges = (edge for edge in (*relatives.served, *relatives.waiting) if not _is_left_alone(edge))
    return next((f"its parent {chain_id(edge.parent)} has gone on without it" for edge in edges), None)


def _is_left_alone(edge: Edge) -> bool:
    """Return whether the parent has abandoned the child, and hasn't seen its outcome."""
    return edge.on_parent_close == "abandon" and edge.consumed_at_seq is None


def sort_effects(
    log: Sequence[Entry], selection: Selection, children: Mapping[str, Any], anew: Collection[str], *, keeps_keys: bool
) -> tuple[Effects, Effects, Effects]:
    """Return the effects that are kept, happen again, and lie behind the cut.

    `children`: the status of each child by its key. `anew`: the steps and children that the rerun is meant for.
    """
    copied, reopened = set(selection.copied), set(selection.reopened)
    replaced = {entry.command for entry in selection.copied if "replaced" in entry.form}
    kept, again, behind = [], [], []
    for entry, effect in _list_effects(log, children):
        if entry in copied:
            kept.append(replace(effect, status="completed") if entry.command in replaced else effect)
        elif entry in reopened:
            again.append(replace(effect, keeps_key=keeps_keys))
        elif effect.type == "child" and effect.id in anew:
            again.append(effect)
        else:
            behind.append(effect)
    return tuple(kept), tuple(again), tuple(behind)


def _list_effects(log: Sequence[Entry], children: Mapping[str, Any]) -> Iterator[tuple[Entry, PastEffect]]:
    """Yield each effect with the entry that begins it."""
    ends = {entry.command: entry for entry in log if entry.is_end}
    closed = {entry.form["key"]: entry.form["status"] for entry in log if entry.kind == K.EXECUTION_APPROVAL_CLOSED}
    for entry in log:
        form = entry.form
        if entry.kind == K.STEP_STARTED and entry.type in KEYED:
            yield entry, PastEffect(id=form["command"], type=form["type"], status=_status_of(ends.get(entry.command)))
        elif entry.kind == K.CHILD_STARTED:
            yield entry, PastEffect(id=form["key"], type="child", status=children.get(form["key"], "cancelled"))
        elif entry.type == "emit":
            yield entry, PastEffect(id=entry.name.removeprefix("emit "), type="emit", status="completed")
        elif entry.kind == K.MESSAGE_CONSUMED and form["name"] != DECISION:
            yield entry, PastEffect(id=form["name"], type="message", status="completed")
        elif entry.kind in REPLY_KINDS:
            yield entry, PastEffect(id=form["name"], type="reply", status="completed")
        elif entry.kind == K.EXECUTION_APPROVAL_REQUESTED:
            is_decided = closed.get(form["key"]) == "decided"
            yield entry, PastEffect(id=form["key"], type="approval", status="completed" if is_decided else "unfinished")


def _status_of(end: Entry | None) -> Any:
    if end is None:
        return "unfinished"
    return "cancelled" if end.is_cancelled else "failed" if end.is_failure else "completed"
