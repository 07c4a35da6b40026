"""Searches an event log from its end, for the labels and the last failures of some steps and children."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, field

from loom.client.event_logs import read_backwards
from loom.errors import LoomError
from loom.kernel import calls as c
from loom.kernel.explain.labels import label_why, list_named_steps
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import UNREADABLE
from loom.stores.event_store import EventStore

_STARTS = (K.STEP_STARTED, K.CHILD_STARTED)
_FAILURES = (K.STEP_RETRIED, K.STEP_FAILED, K.CHILD_OUTCOME)


@dataclass(slots=True)
class Found:
    """The last failure and the label of steps and children, by their ids and keys."""

    failures: dict[str, Event] = field(default_factory=dict)
    labels: dict[str, str] = field(default_factory=dict)


async def search_log(store: EventStore, head: Head, wanted: Collection[str], events_max: int | None = None) -> Found:
    """Read the log backwards until all `wanted` ids and keys have begun. If a read fails, return what was found."""
    found = Found()
    missing = set(wanted)
    if not missing:
        return found
    # Labels and failures only add to a message, so a failed read must not hide that message.
    with suppress(LoomError):
        async for event in read_backwards(store, head, events_max or head.last_seq):
            if event.kind not in _STARTS and event.kind not in _FAILURES:
                continue
            with suppress(*UNREADABLE):
                form = event.payload.parse()
                id = form["command"] if "command" in form else form["key"]
                if id in missing and event.kind in _STARTS:
                    found.labels[id] = form.get("label", "")
                    missing.remove(id)
                elif id in missing:
                    # The log is read backwards, so the first failure is the latest.
                    found.failures.setdefault(id, event)
            if not missing:
                break
    return found


async def read_labelled(store: EventStore, why: c.Why) -> c.Why:
    """Return the explanation with the labels of the steps that it names."""
    labels = {}
    for cause in why.explained:
        if steps := list_named_steps(cause):
            labels[cause.head.incarnation] = (await search_log(store, cause.head, steps)).labels
    return label_why(why, labels)
