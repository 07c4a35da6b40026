"""`loom result` while the store is away."""

import pytest

import loom
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_cli.commands.result import await_end


async def wait_through_outage(timeout_ms):
    """Wait for an execution that ends while a long poll fails."""

    class Store(MemoryEventStore):
        async def ask(self, call):
            if isinstance(call, c.ReadEvents) and call.wait_ms and outages:
                await client.terminate(order.id)
                raise outages.pop()
            return await super().ask(call)

    client, outages = loom.Client(Store()), [StoreUnavailable("the database is down")]
    order = await client.start("checkout")
    return await await_end(client.store, client.namespace, order.id, timeout_ms=timeout_ms, show=lambda _: None)


async def test_a_wait_with_a_timeout_goes_on():
    """It gets the end that came meanwhile."""
    assert (await wait_through_outage(60_000)).head.status == "cancelled"


async def test_a_wait_without_one_reports_the_outage():
    """Otherwise it could wait for ever."""
    with pytest.raises(StoreUnavailable):
        await wait_through_outage(None)
