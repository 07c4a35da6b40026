"""Two supervisor processes that get hints only from Kafka. One of them ends while there is work."""

from __future__ import annotations

import asyncio
import os
import signal
import sys
from asyncio.subprocess import Process
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.process.app import create_app
from loom_servicekit.process.server import server
from tests.fixtures.bus.cluster import READ, KafkaCluster, park_parent_on_child
from tests.fixtures.bus.ground import open_topics, read_group, read_lag, running_bus
from tests.fixtures.kafka import Kafka
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import LOOK_S, until

GROUP = "loom-supervisor"
PARENTS = 60
SESSION_MS = 3_000
NEVER_MS = 3_600_000


@asynccontextmanager
async def serve_store(cluster: KafkaCluster) -> AsyncIterator[str]:
    """Serve the cluster's store over HTTP, without a relay."""
    service = build_service(EventStoreSettings(dev=True), store=cluster.body, bus=cluster.bus)
    serving = server(create_app([replace(service, background=())]), host="127.0.0.1", port=0)
    task = asyncio.create_task(serving.serve())
    await until(lambda: asyncio.sleep(0, serving.started))
    try:
        yield f"http://127.0.0.1:{serving.servers[0].sockets[0].getsockname()[1]}"
    finally:
        serving.should_exit = True
        await task


@asynccontextmanager
async def run_supervisors(url: str, settings: KafkaSettings, folder: Path) -> AsyncIterator[list[Process]]:
    """Start two supervisors and wait until both are in their group.

    Their sweeps run only at startup, when there is nothing to find.
    """
    processes = [await start_supervisor(url, settings, folder, port) for port in keepable_ports(2)]
    try:
        await until(lambda: is_shared(settings, len(processes)))
        yield processes
    finally:
        for process in processes:
            if process.returncode is None:
                process.kill()
            await process.wait()


async def start_supervisor(url: str, settings: KafkaSettings, folder: Path, port: int) -> Process:
    """Start `python -m loom_supervisor` as an operator would."""
    environ = {
        **os.environ,
        "LOOM_DEV": "1",
        "LOOM_PORT": str(port),
        "LOOM_EVENT_STORE_URL": url,
        "LOOM_SWEEP_MS": str(NEVER_MS),
        "LOOM_KAFKA_BOOTSTRAP": ",".join(settings.bootstrap),
        "LOOM_KAFKA_TOPIC_PREFIX": settings.topic_prefix,
        "LOOM_KAFKA_SESSION_MS": str(settings.session_ms),
    }
    with (folder / f"supervisor-{port}.log").open("wb") as log:
        return await asyncio.create_subprocess_exec(
            sys.executable, "-m", "loom_supervisor", env=environ, stdout=log, stderr=log
        )


async def is_shared(settings: KafkaSettings, members: int) -> bool:
    """Does the group have this many members, each with its share?"""
    return await read_group(settings, GROUP) == ("Stable", members)


async def list_resumed(cluster: KafkaCluster, ids: list[str]) -> list[str]:
    """Return those of the parents that were resumed."""
    return [id for id in ids if await cluster.status(id) == "runnable"]


async def publish_until_all_are_resumed(cluster: KafkaCluster, ids: list[str]) -> None:
    """Run the relay until all parents are resumed."""
    while len(await list_resumed(cluster, ids)) < len(ids):
        await cluster.relay.step()
        await asyncio.sleep(LOOK_S)


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM])
async def test_other_supervisor_resumes_every_parent_once_after_a_stop_or_kill(
    kafka: Kafka, tmp_path: Path, how: signal.Signals
) -> None:
    """I9, I38: it gets the unacknowledged hints. No sweep helps in this test."""
    ids = [f"parent-{number}" for number in range(PARENTS)]
    async with open_topics(kafka, session_ms=SESSION_MS) as settings, running_bus(settings) as bus:
        cluster = KafkaCluster(settings, bus)
        children = [(await park_parent_on_child(cluster, id))[1] for id in ids]
        async with serve_store(cluster) as url, run_supervisors(url, settings, tmp_path) as processes:
            for child in children[: PARENTS // 2]:
                await cluster.finish_child(child)
            relaying = asyncio.create_task(publish_until_all_are_resumed(cluster, ids))
            await until(lambda: list_resumed(cluster, ids))

            processes[0].send_signal(how)
            for child in children[PARENTS // 2 :]:  # the first half may all have been handled by now
                await cluster.finish_child(child)
            status = await processes[0].wait()

            async with asyncio.timeout(60):
                await relaying
            await until(lambda: has_committed_all(settings))
            assert status == (0 if how is signal.SIGTERM else -signal.SIGKILL)
            assert {(await cluster.kinds(id)).count("RESUMED") for id in ids} == {1}


async def has_committed_all(settings: KafkaSettings) -> bool:
    """Has the group committed every hint?"""
    return await read_lag(settings, GROUP, *READ[GROUP]) == 0
