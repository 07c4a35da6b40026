"""A store that loses a chosen write of a worker, which leaves the same event log as a crash."""

from __future__ import annotations

import secrets
from dataclasses import replace
from typing import Any

from loom.errors import Stale
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from loom.stores.event_store import EventStore

WRITES = (c.Append, c.Park, c.StartChild, c.StartChildren, c.Attach, c.Send, c.ContinueAsNew)


class CrashingStore:
    """Passes calls on to `store`, and loses one write: the nth, or the first with an event of a given kind.

    Its caller loses the execution, as if the worker had died. It may claim the execution again after the lease expires.
    """

    def __init__(self, store: EventStore, crash_at: int | str) -> None:
        self.store: Any = store
        self.writes = 0
        self.has_crashed = False
        self._crash_at = crash_at

    async def ask(self, call: Any) -> Any:
        if not self.is_counted(call):
            return await self.store.ask(call)
        append, rest = _split(call)
        if self._is_lost(append or call):
            return await self.crash(call)
        if append and self._is_lost(rest):
            await self.store.ask(append)
            return await self.crash(rest)
        return await self.store.ask(call)

    def _is_lost(self, write: Any) -> bool:
        self.writes += 1
        is_lost = not self.has_crashed and self._crash_at in (self.writes, *_list_kinds(write))
        self.has_crashed |= is_lost
        return is_lost

    def is_counted(self, call: Any) -> bool:
        """Return whether `crash_at` counts this call."""
        return isinstance(call, WRITES)

    async def crash(self, call: Any) -> Any:
        """Lose the write. Raises Stale, after which a worker does nothing more for the execution."""
        raise Stale("the worker crashed here, because of crash_at")

    def check_crashed(self) -> None:
        """Raise AssertionError if there was no such write, because the test then hasn't tested a crash."""
        if not self.has_crashed:
            raise AssertionError(f"no crash at {self._crash_at!r}: the worker has made {self.writes} other writes")

    def __getattr__(self, name: str) -> Any:
        return getattr(self.store, name)


def _split(call: Any) -> tuple[c.Append | None, Any]:
    """Return the events that travel with the call as an append, and the call without them.

    They count as two writes, because a worker can't always join them.
    """
    if not isinstance(call, c.Park | c.StartChildren) or not call.events:
        return None, call
    append = c.Append(
        namespace=call.namespace,
        execution_id=call.execution_id,
        credential=call.credential,
        batch_id=secrets.token_hex(16),
        events=call.events,
    )
    return append, replace(call, events=())


def _list_kinds(call: Any) -> tuple[str, ...]:
    """Return the kinds of events that the call writes."""
    match call:
        case c.Append(events=events):
            return tuple(event.kind for event in events)
        case c.Park():
            return (EventKind.EXECUTION_SUSPENDED,)
        case c.ContinueAsNew():
            return (EventKind.EXECUTION_CONTINUED,)
        case c.StartChild() | c.StartChildren() | c.Attach():
            return (EventKind.CHILD_STARTED,)
    return ()
