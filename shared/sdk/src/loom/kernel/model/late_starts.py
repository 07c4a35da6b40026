"""The limit for the start of a scheduled execution. The store and its first worker both drop one that is too late."""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel.model import payloads
from loom.kernel.model.heads import Head

REASON = "it got no worker within the limit of its schedule"


def has_only_started(head: Head) -> bool:
    """Return whether the execution has recorded nothing but its start."""
    return head.link == head.last_seq == 1


def is_too_late(head: Head, schedule: payloads.Scheduled | None, now: Instant) -> bool:
    """Return whether the execution must not begin any more. `schedule`: that member of its first event."""
    return has_only_started(head) and schedule is not None and now > schedule.get("expires_at", now)
