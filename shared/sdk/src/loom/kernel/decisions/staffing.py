"""The list of workers, from the records of their polls."""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.decisions.starting import VERSION_SEEN_MS
from loom.kernel.limits import Limits
from loom.kernel.view import View


def list_workers(view: View, call: c.ListWorkers, limits: Limits) -> c.Workers:
    """Return the first `limit` workers."""
    now = view.now()
    found = view.workers(call, Instant(now - VERSION_SEEN_MS), call.limit + 1)
    return c.Workers(now=now, items=found[: call.limit], more=len(found) > call.limit)
