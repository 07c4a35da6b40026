"""Which workers are there now. Polls alone don't tell, because a full worker doesn't poll."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Literal

from htpy import Element

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.explain.queries import POLL_SEEN_MS
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.parts import show_status

WORKERS_READ = 1_000

State = Literal["active", "busy", "gone"]

_TONES: dict[State, str] = {"active": "good", "busy": "going", "gone": "stopped"}


async def read_workers(visit: Visit, queue: str | None = None, workflow_key: str | None = None) -> c.Workers:
    """Return the workers that the store lists, also those that have stopped a few minutes ago."""
    call = c.ListWorkers(namespace=visit.namespace, queue=queue, workflow_key=workflow_key, limit=WORKERS_READ)
    return await visit.store.ask(call)


def drop_gone(workers: c.Workers) -> c.Workers:
    """Return only those that poll or run an execution."""
    return replace(workers, items=tuple(each for each in workers.items if judge(each, workers.now) != "gone"))


def judge(worker: c.KnownWorker, now: Instant) -> State:
    """Return the state of a worker. One that has died is gone when its leases have expired."""
    return "active" if is_polling(worker.polled_at, now) else "busy" if worker.running else "gone"


def is_polling(polled_at: Instant | None, now: Instant) -> bool:
    """Return whether a poll at this time shows a worker that is there, by the same rule as `why`."""
    return polled_at is not None and polled_at > now - POLL_SEEN_MS


def show_state(state: State) -> Element:
    """Return the badge of one worker."""
    return show_status(state, _TONES[state])


def show_best(states: Iterable[State], *, is_needed: bool = True) -> Element:
    """Return the badge of a queue or workflow whose workers have these states."""
    best: State = min(states, key=list(_TONES).index, default="gone")
    return show_status("no worker", "wanted" if is_needed else "stopped") if best == "gone" else show_state(best)
