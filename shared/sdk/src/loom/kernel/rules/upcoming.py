"""Delayed starts, and the operator's call that ends their delay."""

from __future__ import annotations

from loom.errors import IllegalTransition
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import Head, awaits_first_claim
from loom.kernel.model.raw_json import encode
from loom.kernel.model.times import LAST
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.fence import require_live
from loom.kernel.rules.idempotency import first_event, named_head
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.digests import digest_of
from loom.kernel.store.view import View


def run_now(view: View, call: c.RunNow, tx: TxContext) -> Change:
    """Make a delayed start due now. Raises IllegalTransition with the reason of `why_not_run_now`."""
    named = named_head(view, call)
    if named is not None and (event := first_event(view, named, call)):
        # A worker may have claimed the execution since the first try, which must not turn the retry into an error.
        return Change((), c.DelayEnded(execution=named.ref, seq=event.seq))

    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    if reason := why_not_run_now(head):
        raise IllegalTransition(reason, execution_id=head.execution_id)
    if not starts_later(head, tx.now):
        # A new time would send the execution to the end of its queue again.
        return Change((), c.DelayEnded(execution=head.ref))

    changes = ChangeBuilder(view, tx, head).with_idempotency_key(call.batch_id, digest_of(call))
    seq = changes.add(EventKind.ANNOTATED, encode({"run_now": {"was_due_at": head.not_before}}))
    # With its old `delay_ms`, a rerun after a cancel would wait for the old time.
    changes.update_head(not_before=tx.now, delay_ms=0)
    changes.hint_runnable("started")
    return changes.change(c.DelayEnded(execution=head.ref, seq=seq))


def why_not_run_now(head: Head) -> str | None:
    """Return why an operator can't end the execution's wait, or None if it only waits for its time or a worker."""
    id = head.execution_id
    if head.ended:
        return f"{id} has already ended with status {head.status}"
    if head.quarantined_at is not None:
        return f"{id} is quarantined, because its workers were lost: `loom resume` lifts the quarantine"
    if not awaits_first_claim(head):
        return f"{id} has already begun: if a step waits for its retry, use `loom resume` with --repeat"
    if head.not_before == LAST:
        # Both runs would have their effects at the same time.
        return f"{id} waits for the end of another run: wait for that run, or cancel it"
    return None


def starts_later(head: Head, now: Instant) -> bool:
    """Return whether the execution's start lies ahead. The statements of both databases have the same rule."""
    return awaits_first_claim(head) and head.not_before is not None and head.not_before > now
