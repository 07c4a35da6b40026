"""The difference between an execution that has run out of time, and one that somebody has cancelled."""

from __future__ import annotations

from contextlib import suppress

from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import UNREADABLE, RawJson


def describe_timeout(head: Head, end: RawJson) -> str | None:
    """Return the message for an execution that its own time limit has ended, or else None.

    `end` is the payload of its terminal event.
    """
    if head.status is not Status.CANCELLED:
        return None
    if head.cancel_seq is not None and not head.has_timed_out:
        # The cleanup after somebody's cancel also has a deadline.
        return None
    with suppress(*UNREADABLE):
        form = end.parse()
        if form["by"] == "deadline":
            return "its timeout has passed" if head.has_timed_out else str(form["reason"])
    return None
