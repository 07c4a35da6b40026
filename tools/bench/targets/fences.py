"""The cost of the guards that reject stale writes."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from functools import partial

from loom.ids import Credential
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from tools.bench import calls
from tools.bench.callers import call_for_each
from tools.bench.guards import postgres_store
from tools.bench.targets.measurements import Bench, Round

PER_S = 500
"""Executions for each second that other calls are repeated."""

Parked = tuple[Credential, c.Parked]


@asynccontextmanager
async def resume_parks(bench: Bench) -> AsyncIterator[Round]:
    """Measure resumes on a store with guards and on one without them."""
    async with postgres_store(bench.server) as fenced, postgres_store(bench.server, fenced=False) as unfenced:

        async def run_round() -> None:
            await measure_resumes(bench, "resume", fenced, resume)
            await measure_resumes(bench, "resume without guards", unfenced, resume)

        yield run_round


@asynccontextmanager
async def acquire_parks(bench: Bench) -> AsyncIterator[Round]:
    """Measure resumes in two calls."""
    async with postgres_store(bench.server) as store:
        yield partial(measure_resumes, bench, "acquire, then resume", store, acquire)


@asynccontextmanager
async def run_executions(bench: Bench) -> AsyncIterator[Round]:
    """Measure whole executions on a store with guards and on one without them."""
    async with postgres_store(bench.server) as fenced, postgres_store(bench.server, fenced=False) as unfenced:

        async def run_round() -> None:
            for name, store in (("execution", fenced), ("execution without guards", unfenced)):
                with bench.measure(name) as took:
                    took += await call_for_each(make_ids(bench), partial(run_through, store))

        yield run_round


def make_ids(bench: Bench) -> list[str]:
    """Return new ids for the executions of a round."""
    return [secrets.token_hex(8) for _ in range(int(PER_S * bench.seconds))]


async def measure_resumes(
    bench: Bench, name: str, store: EventStore, resume: Callable[[EventStore, Parked], Awaitable[object]]
) -> None:
    """Park executions, then measure only how they are resumed."""
    parks: list[Parked] = []

    async def park_one(id: str) -> None:
        owner = await calls.start_owned(store, id)
        parks.append((owner, await store.ask(calls.park(owner))))

    await call_for_each(make_ids(bench), park_one)
    with bench.measure(name) as took:
        took += await call_for_each(parks, partial(resume, store))


async def run_through(store: EventStore, id: str) -> None:
    """Start, claim, append, complete."""
    owner = await calls.start_owned(store, id)
    await store.ask(calls.append(owner, "a"))
    await store.ask(calls.append(owner, "c", "EXECUTION_COMPLETED"))


async def resume(store: EventStore, parked: Parked) -> None:
    """Answer the park in one transaction."""
    await store.ask(calls.resume(*parked))


async def acquire(store: EventStore, parked: Parked) -> None:
    """Acquire the park, then answer it with the new grant."""
    acquired = await store.ask(calls.acquire(*parked))
    await store.ask(calls.resume(*parked, acquired.credential))
