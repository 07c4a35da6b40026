"""The deadline of a cancel request, after which the supervisor terminates the execution."""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.parks import OperatorWait
from loom.kernel.store.view import View

CLAIMS_MAX = 10  # with more claims since the request, the time counts from the first one, so that it ends


def is_cancel_overdue(view: View, head: Head, now: Instant) -> bool:
    """Return whether the workflow has had its whole time to clean up after the open cancel request."""
    at = cancel_ends_at(view, head, now)
    return at is not None and at <= now


def cancel_ends_at(view: View, head: Head, now: Instant) -> Instant | None:
    """Return when an open cancel request terminates the execution, or None while its time stands still.

    The time doesn't run while no worker has the execution, or while it is blocked. It begins again with the next owner.
    Otherwise an execution could be terminated before its workflow function has undone what it did.
    """
    if head.cancel_deadline is None or head.cancel_requested_at is None or head.unfenced:
        return head.cancel_deadline
    is_blocked = any(isinstance(wait, OperatorWait) for wait in head.waits)
    if is_blocked or (head.status is not Status.PARKED and not head.holds_lease(now)):
        return None
    allowed_ms = head.cancel_deadline - head.cancel_requested_at
    return Instant(_began_at(view, head, head.cancel_requested_at) + allowed_ms)


def _began_at(view: View, head: Head, requested_at: Instant) -> Instant:
    """Return from when the time counts. A later run of a chain gets none of its own, or the chain might never end."""
    if head.created_at > requested_at:
        return requested_at
    claims = [grant.at for grant in view.grants(head.row_id) if grant.owner and grant.at > requested_at]
    return (claims[-1] if len(claims) <= CLAIMS_MAX else claims[0]) if claims else requested_at
