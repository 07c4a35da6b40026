"""`make bench-wake`: the time from a child's end until its parent's workflow runs again, over Kafka and the in-process
bus.

Both buses serve the same services, with one durable Postgres, HTTP on loopback and one worker. A parent parks on its
child. The child gets a message and returns, its worker appends that, the relay publishes a hint, the supervisor resumes
the parent, and a worker claims it and replays its log. The result is the time for one pair at a time, from the child's
last line to the parent's next one. The buses take turns, so that a noisy machine affects both alike.

No test checks a time.
"""

from __future__ import annotations

import argparse
import asyncio
import statistics
import threading
import time
from collections.abc import AsyncIterator, Iterator
from concurrent.futures import Future
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from random import Random

import loom
from loom.client.event_store import HttpEventStore
from loom.clock import SystemClock
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.stores.timer_store import MemoryTimerStore
from loom_event_store.app import build_service as build_event_store
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.process.app import create_app
from loom_servicekit.process.server import Server, server
from loom_supervisor.app import build_service as build_supervisor
from loom_supervisor.settings import SupervisorSettings
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.kafka import fresh_prefix, running_kafka
from tests.fixtures.postgres import DURABLE, running_postgres

NAMESPACE = Namespace("default")
LOOK_S = 0.005

ended: dict[str, float] = {}
woken: dict[str, float] = {}


@loom.workflow
async def child(ctx: loom.Context, pair: str) -> None:
    """Wait for a message, then return."""
    await ctx.receive("go")
    ended.setdefault(pair, time.perf_counter())


@loom.workflow
async def parent(ctx: loom.Context, pair: str) -> None:
    """Wait for the child and note when the next line runs."""
    await ctx.run_child(child, pair)
    woken.setdefault(pair, time.perf_counter())


async def measure(client: loom.Client, store: HttpEventStore, pair: str) -> float:
    """Return the seconds for a pair that was at rest."""
    await client.start(parent.options(id=pair), pair)
    members = await until_parked(store, pair)
    await client.send(members, "go", id=f"go-{pair}")
    await client.result(pair)
    return woken[pair] - ended[pair]


async def until_parked(store: HttpEventStore, pair: str) -> ExecutionId:
    """Wait until parent and child are parked. Return the child's id."""
    while True:
        with suppress(loom.errors.NotFound):
            park = await store.ask(c.ReadPark(namespace=NAMESPACE, execution_id=ExecutionId(pair)))
            for edge in park.edges if park.park_seq is not None else ():
                at = c.ReadPark(namespace=NAMESPACE, execution_id=edge.child.execution_id)
                if (await store.ask(at)).park_seq is not None:
                    return edge.child.execution_id
        await asyncio.sleep(LOOK_S)


@contextmanager
def services(kafka: KafkaSettings, url: str) -> Iterator[str]:
    """Run event store and supervisor in a thread with its own loop; yield their URL."""
    serving: Future[Server] = Future()
    thread = threading.Thread(target=lambda: asyncio.run(serve(kafka, url, serving)), daemon=True)
    thread.start()
    running = serving.result(60)
    while not running.started and thread.is_alive():
        time.sleep(LOOK_S)
    try:
        yield f"http://127.0.0.1:{running.servers[0].sockets[0].getsockname()[1]}"
    finally:
        running.should_exit = True
        thread.join(30)


async def serve(kafka: KafkaSettings, url: str, serving: Future[Server]) -> None:
    """Run both services in one process, wired like the real ones."""
    try:
        async with open_bus(kafka, service="event-store") as (bus, checks):
            store = await PostgresEventStore.open(url, size=8)
            timers = MemoryTimerStore(SystemClock())
            supervisor = build_supervisor(
                SupervisorSettings(dev=True), store=store, timers=timers, bus=bus, owner="bench", rng=Random(7)
            )
            event_store = build_event_store(EventStoreSettings(dev=True), store=store, bus=bus)
            running = server(create_app([*checks, supervisor, event_store]), host="127.0.0.1", port=0)
            serving.set_result(running)
            await running.serve()
            await store.close()
    except BaseException as error:
        if not serving.done():
            serving.set_exception(error)
        raise


@asynccontextmanager
async def run_worker(url: str) -> AsyncIterator[tuple[loom.Client, HttpEventStore]]:
    """Run a worker; yield a client and the store."""
    store = HttpEventStore(url)
    worker = loom.Worker(url, [parent, child])
    run = asyncio.create_task(worker.run())
    try:
        yield loom.Client(store), store
    finally:
        worker.stop()
        await run
        await store.close()


async def bench(urls: dict[str, str], arguments: argparse.Namespace) -> dict[str, list[float]]:
    """Measure both buses in turn. The first pairs only warm up."""
    took: dict[str, list[float]] = {name: [] for name in urls}
    async with AsyncExitStack() as stack:
        working_on = {name: await stack.enter_async_context(run_worker(url)) for name, url in urls.items()}
        for number in range(-arguments.warm, arguments.pairs):
            for bus, (name, (client, store)) in enumerate(working_on.items()):
                seconds = await measure(client, store, f"bus-{bus}-pair-{number + arguments.warm}")
                if number >= 0:
                    took[name].append(seconds)
    return took


def show(took: dict[str, list[float]]) -> None:
    """Print the percentiles in milliseconds."""
    print(f"{'from child end to parent run':32}{'pairs':>7}{'p50 ms':>9}{'p90 ms':>9}{'p99 ms':>9}{'max ms':>9}")
    for name, seconds in took.items():
        cuts = statistics.quantiles(seconds, n=100, method="inclusive")
        figures = "".join(f"{cut * 1000:9.1f}" for cut in (cuts[49], cuts[89], cuts[98], max(seconds)))
        print(f"{name:32}{len(seconds):7}{figures}")


async def main(arguments: argparse.Namespace) -> None:
    """Start the servers and measure both buses."""
    with running_postgres(DURABLE) as postgres, running_kafka() as kafka:
        prefix = fresh_prefix()
        await kafka.create_topics(prefix)
        buses = {
            "in-process bus": KafkaSettings(),
            "Kafka, one broker": KafkaSettings(bootstrap=tuple(kafka.bootstrap.split(",")), topic_prefix=prefix),
        }
        async with AsyncExitStack() as stack:
            urls = {}
            for name, settings in buses.items():
                database = await stack.enter_async_context(migrated_database(postgres))
                urls[name] = stack.enter_context(services(settings, database.application))
            took = await bench(urls, arguments)
        await kafka.delete_topics(prefix)
    show(took)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure how long a parent takes to continue after its child.")
    parser.add_argument("--pairs", type=int, default=300, help="parents to measure on each bus (default: 300)")
    parser.add_argument("--warm", type=int, default=30, help="parents to run before that (default: 30)")
    asyncio.run(main(parser.parse_args()))
