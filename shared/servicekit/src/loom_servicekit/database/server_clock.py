"""The check of Postgres's clock before Loom deletes anything for its age."""

from __future__ import annotations

from loom.clock import SystemClock
from loom.kernel.text.times import show_duration

TRUSTED_AHEAD_MS = 3_600_000


def why_too_far_ahead(server_now: int) -> str | None:
    """Return why nothing may be deleted, or None. `server_now` is a time that Postgres has just reported.

    Don't use this for SQLite. A file's clock never goes back, so one wrong moment would stop deletion for good.
    """
    ahead_ms = server_now - SystemClock().now()
    if ahead_ms <= TRUSTED_AHEAD_MS:
        return None
    return (
        f"Loom deletes no old data, because the clock of Postgres is {show_duration(ahead_ms)} ahead of this "
        "machine's: set both clocks with NTP"
    )
