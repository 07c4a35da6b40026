"""A client's wait while Postgres is down."""

import asyncio
import signal

import pytest

import loom
from loom.errors import StoreUnavailable
from tests.fixtures.embedded import WORKFLOWS, hello
from tests.fixtures.stack import running_stack
from tests.fixtures.waiting import until


@pytest.fixture(scope="module")
def stack():
    """Yield an event store on a Postgres of its own."""
    with running_stack(replicas={"event-store": 1}, with_kafka=False) as stack:
        yield stack


@pytest.mark.parametrize("url", ["url", "owner_url"], ids=["service", "embedded"])
async def test_result_with_a_timeout_waits_through_an_outage(stack, url, caplog, monkeypatch):
    """The outage lasts until the retries of a call are used up."""

    async def has_noticed():
        return waiting.done() or "retrying until its timeout" in caplog.text

    monkeypatch.setattr("loom.client.outages.PatientStore._warn_at", 0)
    async with loom.embedded(getattr(stack, url)) as client:
        execution = await client.start(hello, "Ada")
        waiting = asyncio.create_task(execution.result(timeout=120))
        await asyncio.to_thread(stack.stop_postgres, signal.SIGINT)
        with pytest.raises(StoreUnavailable):
            await execution.result()
        await until(has_noticed)
        await asyncio.to_thread(stack.start_postgres)

        async with loom.embedded(stack.url, WORKFLOWS, poll_wait_ms=200):
            assert await waiting == "Hello, Ada!"
