"""The page of workers, and which ones are there now. Polls alone don't tell, because a full worker doesn't poll."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Literal

from htpy import Element, Node, a, p, td, tr

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.explain.queries import POLL_SEEN_MS
from loom_event_store.console.links import WORKERS, queue_of
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.frame import Page
from loom_servicekit.pages.parts import show_card, show_empty, show_header, show_status, show_table, show_time

WORKERS_READ = 1_000
WORKERS_SHOWN = 100

State = Literal["active", "busy", "gone"]

_TONES: dict[State, str] = {"active": "good", "busy": "going", "gone": "stopped"}


async def make_page(visit: Visit) -> Page:
    """Return the workers of all queues of the namespace."""
    workers = await read_workers(visit)
    empty = show_empty("No worker is there", "Start a worker with loom run.", icon="Workers")
    main = (
        show_header("Workers", about="A worker that serves several queues has a row for each."),
        show_card(None, show_workers(visit, workers, has_queues=True) if workers.items else empty),
    )
    return Page(title="Workers", main=main, here=WORKERS, live=True)


def show_workers(visit: Visit, workers: c.Workers, *, has_queues: bool) -> Node:
    """Return the table of workers, in which those that are gone come last. `has_queues` adds a column for the queue."""
    ordered = sorted(workers.items, key=lambda each: judge(each, workers.now) == "gone")
    rows = [
        tr[
            td(".mono")[each.owner],
            has_queues and td[a(href=queue_of(visit.namespace, each.queue))[each.queue]],
            td(".number")[f"{each.workflows:,}"],
            td(".number")[show_time(each.polled_at, workers.now)],
            td(".number")[f"{each.running:,}"],
            td[show_state(judge(each, workers.now))],
        ]
        for each in ordered[:WORKERS_SHOWN]
    ]
    if not rows:
        return p(".quiet")["None runs an execution, or has polled in the last ten minutes."]
    columns = ["Worker", ">Workflows", ">Last poll", ">Runs", "Status"]
    if has_queues:
        columns.insert(1, "Queue")
    more = len(ordered) > len(rows) and p(".quiet")[f"These are the first {len(rows)}."]
    return show_table("Workers", columns, rows), more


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
