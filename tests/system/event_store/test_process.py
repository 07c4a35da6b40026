from __future__ import annotations

import asyncio
import os
import signal
import socket
import sys
from asyncio.subprocess import PIPE, Process
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path

from loom.client.event_store import HttpEventStore
from loom.errors import Contended
from loom.ids import ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c

SHOP, ORDER, LATER = Namespace("shop"), ExecutionId("ord-17"), ExecutionId("later")
ENDS_S = 20.0  # far below the 60 s that a poll is held


def free_port() -> int:
    """Return a port on which nobody listens."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


@asynccontextmanager
async def process(data: Path, port: int, **environ: str) -> AsyncIterator[Process]:
    """Run `python -m loom_event_store` and stop it at the latest when the test ends."""
    settings = {**os.environ, "LOOM_DEV": "1", "LOOM_DATA": str(data), "LOOM_PORT": str(port), **environ}
    running = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "loom_event_store", env=settings, stdout=PIPE, stderr=PIPE
    )
    try:
        yield running
    finally:
        if running.returncode is None:
            running.kill()
        await running.communicate()


async def wait_until_serving(store: HttpEventStore) -> None:
    """Wait until the store responds."""
    async with asyncio.timeout(30):
        while True:
            try:
                await store.ask(c.ReadStore())
            except Contended:
                await asyncio.sleep(0.05)
            else:
                return


async def wait_for_polls(store: HttpEventStore, execution_id: ExecutionId, *, workers: int) -> None:
    """Wait until the polls of this many workers have queried the store: `why` counts them."""
    async with asyncio.timeout(30):
        while True:
            why = await store.ask(c.ReadWhy(namespace=SHOP, execution_id=execution_id))
            if any(reason.code == "runnable" and reason.count == workers for reason in why.reasons):
                return


def poll(grant_secret: str = "n" * 22) -> c.ClaimRunnable:
    """Return a worker's poll that may wait for a minute."""
    return c.ClaimRunnable(
        namespace=SHOP,
        queue="q",
        workflows=("w@0",),
        max=1,
        grant_secret=GrantSecret(grant_secret),
        owner="worker",
        wait_ms=60_000,
    )


def start(execution_id: ExecutionId = ORDER) -> c.Start:
    """Return a call that starts an execution on the queue."""
    return c.Start(namespace=SHOP, execution_id=execution_id, batch_id="s", workflow="w", queue="q")


async def test_sigterm_ends_waiting_polls_and_keeps_acknowledged_writes(tmp_path: Path) -> None:
    """Long-polls end, accepted calls are finished, then the process exits. Acknowledged writes are durable."""
    port = free_port()
    async with HttpEventStore(f"http://127.0.0.1:{port}") as store:
        async with process(tmp_path / "data", port) as running:
            await wait_until_serving(store)
            started = await store.ask(start())
            claimed = await store.ask(poll())
            await store.ask(replace(start(LATER), delay_ms=3_600_000))
            held = asyncio.create_task(store.ask(replace(poll("m" * 22), owner="held")))
            await wait_for_polls(store, LATER, workers=2)

            running.send_signal(signal.SIGTERM)

            assert (await asyncio.wait_for(held, ENDS_S)).items == ()
            assert await asyncio.wait_for(running.wait(), ENDS_S) == 0

        async with process(tmp_path / "data", port):
            await wait_until_serving(store)
            head = await store.ask(c.ReadHead(namespace=SHOP, execution_id=ORDER))

    assert head.incarnation == started.execution.incarnation
    assert (head.owner, head.token) == ("worker", claimed.items[0].credential.token)


async def test_a_new_execution_reaches_a_waiting_poll(tmp_path: Path) -> None:
    """Hints through relay and bus only wake a poll, which then reads the store. A client that hung up
    claims nothing.
    """
    port = free_port()
    async with process(tmp_path, port), HttpEventStore(f"http://127.0.0.1:{port}") as store:
        await wait_until_serving(store)
        async with HttpEventStore(f"http://127.0.0.1:{port}") as leaver:
            left = asyncio.create_task(leaver.ask(poll("l" * 22)))
            stays = asyncio.create_task(store.ask(poll()))
            await store.ask(c.ReadStore())
            left.cancel()
            await asyncio.wait({left})

        await store.ask(start())

        (claimed,) = (await asyncio.wait_for(stays, ENDS_S)).items
        assert claimed.credential.grant_secret == "n" * 22


async def test_event_store_without_keys_refuses_a_public_address(tmp_path: Path) -> None:
    """Without keys it serves on loopback only, even with LOOM_DEV=1. It prints one line and exits with code 2."""
    async with process(tmp_path, free_port(), LOOM_HOST="0.0.0.0") as running:
        _, output = await asyncio.wait_for(running.communicate(), 30)

    assert running.returncode == 2
    assert "LOOM_ACCESS_KEYS" in output.decode()
    assert "Traceback" not in output.decode()
