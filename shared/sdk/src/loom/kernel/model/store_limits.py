"""The limits of a store, with their defaults."""

from __future__ import annotations

from loom.ids import lenient_dataclass

YEAR_MS = 365 * 24 * 3600 * 1000
FILLING_PERCENTS = (50, 80)  # workers and `loom why` warn when a log has reached these shares of its limit
TOGETHER_MAX = 1_000  # executions in one call about several, such as a worker's leases


@lenient_dataclass
class Limits:
    """The limits of a store. Calls that exceed one are rejected. Sizes are in bytes, durations in milliseconds."""

    event_bytes: int = 1 << 20
    append_events: int = 100
    append_bytes: int = 2 << 20
    result_bytes: int = 256 << 10
    meta_bytes: int = 256 << 10
    meta_tags: int = 100
    reports: int = 10_000  # of all running steps of an execution
    transcript_bytes: int = 16 << 20
    value_bytes: int = 16 << 20
    log_events: int = 50_000
    log_reserved: int = 1_000  # of log_events, for kernel kinds
    inbox_waiting: int = 10_000
    children_open: int = 10_000
    lease_min_ms: int = 250
    lease_max_ms: int = 24 * 3600 * 1000
    duration_max_ms: int = 100 * YEAR_MS
    cancel_deadline_ms: int = 10 * 60 * 1000
    claims_without_progress: int = 2  # in a row, then the execution is quarantined
    reported_failures: int = 3  # in a row without progress, then the execution is blocked
    tombstone_days: int = 90  # then tombstones are deleted, and their ids are free again
    depth_read: int = 64
    depth_carried: int = 256

    @property
    def json_bytes(self) -> int:
        """The size limit of a JSON body: the largest append, and 1 MiB for the JSON around its payloads."""
        return self.append_bytes + (1 << 20)


def filling_of(last_seq: int, limits: Limits) -> int | None:
    """Return the highest of `FILLING_PERCENTS` that a log of this length has reached, None if it is below all."""
    for percent in reversed(FILLING_PERCENTS):
        if last_seq * 100 >= limits.log_events * percent:
            return percent
    return None
