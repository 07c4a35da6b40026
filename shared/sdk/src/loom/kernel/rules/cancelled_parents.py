"""Claims that only pass a cancel on. The children of a cancelled parent may occupy the slots that it would wait for.

Only the parent's replay shows which children a cancel spares, so the store can't cancel them by itself.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.leases import take_claim
from loom.kernel.rules.polls import claim_from, position_in_queue
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.flow_control import QueueRef, is_new, is_waiting
from loom.kernel.store.view import View

SEARCHED_MAX = 2_000
"""A poll in SQL only reads so many of a queue's newest cancel requests that wait for a worker."""


def is_unheard(view: View, head: Head) -> bool:
    """Return whether a parent has open children, and no claim since its cancel request. See `unheard_parents`.

    A claim whose lease has expired doesn't count. It leaves a delay, if only of 0, which a plain release clears.
    """
    if head.cancel_seq is None:
        return False
    (request,) = view.events(head.row_id, head.cancel_seq, 1)
    was_claimed = any(grant.rule == "claim" and grant.token > request.fence for grant in view.grants(head.row_id))
    is_heard = was_claimed and head.delay_ms is None
    return not is_heard and any(not edge.ended for edge in view.edges_of_parent(head.ref))


def claim_unheard(view: View, call: c.ClaimRunnable, unheard: Sequence[Head], tx: TxContext) -> Change:
    """Claim those of these parents that haven't changed since they were read. A pause holds them, too."""
    if view.queue_state(QueueRef(call.namespace, call.queue)).paused_at is not None:
        return Change((), c.Claims(items=()))
    same = [head for head in unheard if view.head_named(head.namespace, head.execution_id) == head]
    changes = [take_claim(ChangeBuilder(view, tx, head), claim_from(call, head)) for head in same]
    writes = tuple(write for change in changes for write in change.writes)
    return Change(writes, c.Claims(items=tuple(change.answer for change in changes)))


def choose_unheard(call: c.ClaimRunnable, unheard: Iterable[Head], now: Instant) -> list[Head]:
    """Return up to `max` of these parents, the oldest first. A new one would keep an `open` slot after its release."""
    fitting = (head for head in unheard if can_hear(head, call, now) and not is_new(head))
    return sorted(fitting, key=position_in_queue)[: call.max]


def can_hear(head: Head, call: c.ClaimRunnable, now: Instant) -> bool:
    """Return whether a cancelled execution waits for a worker, and the poll can run the execution."""
    is_free = is_waiting(head) and not head.unfenced and (head.not_before or 0) <= now
    is_known = head.workflow_key in call.workflows and (call.replay is None or head.replay <= call.replay)
    return is_free and is_known and head.quarantined_at is None
