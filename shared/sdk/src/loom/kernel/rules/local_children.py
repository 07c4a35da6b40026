"""Children that begin on their parent's worker (ADR 27). `with_local_children_v1.sql` has the same rules."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.hints import ChildDone, NotifyResume
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.leases import take_claim
from loom.kernel.rules.polls import encode_log
from loom.kernel.rules.resume import build_claimed, is_repeat
from loom.kernel.store.change import TxContext
from loom.kernel.store.flow_control import QueueRef, is_laned
from loom.kernel.store.view import View


def claim_new(parent: ChangeBuilder, children: list[ChangeBuilder], terms: c.ChildClaim) -> tuple[c.Claimed, ...]:
    """Claim all of these new children, or none. They only overtake executions without a group and a priority."""
    if not all(_is_plain(child.head, parent.head, terms) for child in children) or _needs_lanes(parent):
        return ()
    for child in children:
        take_claim(child, _claim_of(child.head, terms))
        child.drop_hints(lambda hint: isinstance(hint, NotifyResume))
    return tuple(describe_claim(child.head, child.events[0], terms) for child in children)


def list_owned_children(
    view: View, items: Iterable[c.ChildStarted], terms: c.ChildClaim, tx: TxContext
) -> tuple[c.Claimed, ...]:
    """Return the children that an earlier try of the same call has claimed and still owns."""
    heads = filter(None, [view.head_of(item.child.incarnation) for item in items])
    owned = (head for head in heads if head.status is Status.RUNNING and is_repeat(head, _claim_of(head, terms), tx))
    return tuple(describe_claim(head, view.events(head.row_id, Sequence(1), 1)[0], terms) for head in owned)


def describe_claim(child: Head, start: Event, terms: c.ChildClaim) -> c.Claimed:
    """Return the claim of a child, with the first event of its log."""
    return replace(build_claimed(child, _claim_of(child, terms)), log=encode_log((start,)))


def end_quietly(child: ChangeBuilder) -> None:
    """Drop the hint for the run that has started the child. Other parents still get theirs."""
    parent = child.head.parent_incarnation
    child.drop_hints(lambda hint: isinstance(hint, ChildDone) and hint.parent_incarnation == parent)


def _is_plain(child: Head, parent: Head, terms: c.ChildClaim) -> bool:
    is_beside = child.queue is not None and child.queue == parent.queue
    return is_beside and not is_laned(child) and child.not_before is None and child.replay <= terms.replay


def _needs_lanes(parent: ChangeBuilder) -> bool:
    view, queue_ref = parent.view, QueueRef.of(parent.head)
    state = view.queue_state(queue_ref)
    if state.paused_at is not None or state.total is not None:
        return True
    return bool(view.unheld_groups(queue_ref, parent.tx.now, 1))


def _claim_of(child: Head, terms: c.ChildClaim) -> c.Claim:
    return c.Claim(
        namespace=child.namespace,
        execution_id=child.execution_id,
        grant_secret=terms.grant_secret,
        owner=terms.owner,
        ttl_ms=terms.ttl_ms,
    )
