"""Starts that have waited since their `enqueue`, in an outbox or in memory. Their times count from that call."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace

from loom.errors import Invalid
from loom.kernel import calls as c

LATE_MS = 60_000  # a start that has waited so long keeps its time, even if it has no delay or timeout


async def start_as_of(ask: Callable[[c.Start], Awaitable[c.Started]], call: c.Start, waited_ms: int) -> c.Started:
    """Make a start as if it had been made `waited_ms` ago."""
    has_times = any(ms is not None for ms in (call.delay_ms, call.timeout_ms, call.debounce_ms))
    if waited_ms < (1 if has_times else LATE_MS):
        # Postgres makes starts without a wait in batches, which is much faster.
        return await ask(call)
    try:
        return await ask(replace(call, waited_ms=waited_ms))
    except Invalid:
        # A server of the previous release doesn't know this member, which must not cost the job.
        return await ask(call)
