"""Questions about the errors of a server. Each reads a member, or the words that servers up to 0.9.0 send instead."""

from __future__ import annotations

from loom.errors import NO_ROUTE, PREFIXED_ROUTE, LoomError

_OF_OTHERS = ("LOOM_RETENTION_URL", "LOOM_ARCHIVE", "after it was archived")


def lacks_route(error: LoomError) -> bool:
    """Return whether the server doesn't know the request's path, usually because it is older than the call."""
    return error.extensions.get("route") == "unknown" or error.detail == NO_ROUTE


def is_about_path(error: LoomError) -> bool:
    """Return whether the request has reached no route, so that the error says nothing about an execution."""
    return "route" in error.extensions or error.detail in (NO_ROUTE, PREFIXED_ROUTE)


def is_of_other_part(error: LoomError) -> bool:
    """Return whether an archive, a bucket or a wrongly addressed service has failed, and not the event store."""
    return "failed_part" in error.extensions or any(words in error.detail for words in _OF_OTHERS)


def allows_recreate(error: LoomError) -> bool:
    """Return whether a start has met a deleted execution, whose id `recreate` would use again."""
    return error.extensions.get("may_recreate") is True or "set `recreate`" in error.detail
