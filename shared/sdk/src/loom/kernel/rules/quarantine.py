"""Delays, quarantine and blocking of executions whose workers make no progress (I27).

A lease that expires without a report proves nothing about the execution: its worker may have been killed from outside,
or by another execution in the same process. So after the second one in a row the execution is only quarantined: workers
try it alone, in a process of its own. Only failures that workers report can block it.
"""

from __future__ import annotations

from dataclasses import replace

from loom.ids import Instant
from loom.kernel.model.backoff import ceiling_ms
from loom.kernel.model.blocks import BlockCode, make_block
from loom.kernel.model.clock_jumps import limit_to_length
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.park import block
from loom.kernel.rules.resume import is_leased
from loom.kernel.store.change import TxContext

DELAY_MAX_MS = 3_600_000
"""The longest delay between two claims, however many made no progress."""


def shorten_terms(head: Head, tx: TxContext) -> Head:
    """Return the head with a lease and a delay that end at most their own length from now.

    They can only end later if the clock went back. Otherwise return the same object.
    """
    if head.status not in (Status.PENDING, Status.RUNNING):
        return head
    until = head.lease_until and limit_to_length(head.lease_until, head.lease_ms, tx.now)
    not_before = head.not_before and limit_to_length(head.not_before, head.delay_ms, tx.now)
    if (until, not_before) == (head.lease_until, head.not_before):
        return head
    return replace(head, lease_until=until, not_before=not_before)


def clear_lost_owner(head: Head, tx: TxContext) -> Head:
    """Return the head without its owner if the owner's lease has expired. Otherwise return the same object.

    The next claim may have to wait, and the execution may be quarantined. If only a new epoch has shut out the owner,
    its claim does not count.
    """
    if head.status is not Status.RUNNING or head.grant_hash is None or is_leased(head, tx):
        return head
    free = replace(head, owner=None, grant_hash=None, lease_until=None)
    if head.token < tx.epoch << 32:
        return replace(free, claims_without_progress=max(0, head.claims_without_progress - 1))
    assert head.lease_until is not None, "a grant has a lease"
    delay = delay_ms(head)
    return replace(
        free,
        not_before=Instant(head.lease_until + delay) if delay else None,
        delay_ms=delay,
        quarantined_at=_quarantined_since(head, head.lease_until, tx.limits),
    )


def forgive_claim(head: Head, limits: Limits) -> Head:
    """Return the head without the count, the delay and the quarantine that its last claim has caused."""
    if head.status is not Status.RUNNING:
        return head
    claims = max(0, head.claims_without_progress - 1)
    since = head.quarantined_at if claims >= limits.claims_without_progress else None
    return replace(head, claims_without_progress=claims, quarantined_at=since, not_before=None)


def delay_ms(head: Head) -> int:
    """Return how long an execution can't be claimed after its lease has expired.

    The delay begins with the second claim without progress and doubles with each one. Its upper half differs between
    executions, so that those that were lost together are not claimed together.
    """
    if head.claims_without_progress < 2:
        return 0
    half = ceiling_ms(head.claims_without_progress - 2, cap_ms=DELAY_MAX_MS) // 2
    return half + head.incarnation % (half + 1)


def record_failure(changes: ChangeBuilder, failure: str) -> None:
    """Record why the owner could not run the execution. Block it once the limit of failures in a row is reached."""
    failures = changes.head.failures + 1
    if failures >= changes.tx.limits.reported_failures:
        block(changes, make_block(BlockCode.ERROR, failure))
    else:
        since = _quarantined_since(changes.head, changes.tx.now, changes.tx.limits)
        changes.update_head(failures=failures, failure=failure, quarantined_at=since)


def _quarantined_since(head: Head, lost_at: Instant, limits: Limits) -> Instant | None:
    """Return when the head's quarantine began, None if it isn't quarantined.

    `lost_at` is when its last claim ended without progress, which may be the one that begins the quarantine.
    """
    begins = head.quarantined_at is None and head.claims_without_progress >= limits.claims_without_progress
    return lost_at if begins else head.quarantined_at
