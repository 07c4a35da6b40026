"""Gives the readers of an event log the whole traceback of each failed attempt, although the log stores it once."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from loom.client.event_logs import read_between
from loom.errors import Refused
from loom.ids import ExecutionRef
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.payloads import StepRetried, TracebackRepeat
from loom.kernel.model.raw_json import UNREADABLE, encode, split_members
from loom.kernel.text.tracebacks import rebuild_traceback
from loom.stores.event_store import EventStore


class Tracebacks:
    """Restores the tracebacks of one run. It only reads the originals that it hasn't been given."""

    def __init__(self, store: EventStore, run: ExecutionRef) -> None:
        self._store = store
        self._run = run
        self._originals: dict[tuple[str, int], str] = {}  # by step and attempt

    async def restore(self, event: Event) -> Event:
        """Return the event with its whole traceback. If the original is gone, return the event as it is."""
        if event.kind != EventKind.STEP_RETRIED:
            return event
        self._track(event)
        with suppress(Refused, *UNREADABLE):
            form: StepRetried = event.payload.parse()
            if repeat := form.get("repeats"):
                original = await self._read_original(form["command"], repeat, event.seq)
                return _with_traceback(event, rebuild_traceback(original, repeat))
        return event

    def _track(self, event: Event) -> None:
        with suppress(*UNREADABLE):
            if event.kind == EventKind.STEP_RETRIED and "repeats" not in (form := event.payload.parse()):
                self._originals[form["command"], form["attempt"]] = form["failure"]["traceback"]

    async def _read_original(self, step: str, repeat: TracebackRepeat, before: int) -> str:
        """Raises KeyError if the log lacks the original."""
        key = (step, repeat["attempt"])
        if key not in self._originals and 0 < repeat["event"] < before:
            await self._read(repeat["event"], repeat["event"])
        if key not in self._originals:  # a rerun has given the events new numbers
            await self._read(1, before - 1)
        return self._originals[key]

    async def _read(self, first: int, last: int) -> None:
        async for event in read_between(self._store, self._run, first, last):
            self._track(event)


def _with_traceback(event: Event, traceback: str) -> Event:
    """The other members keep their text, because they may have values of the user."""
    members = dict(split_members(event.payload))
    del members["repeats"]
    members["failure"] = encode({**split_members(members["failure"]), "traceback": traceback})
    return replace(event, payload=encode(members))
