"""`loom result` while the store is away."""

import pytest

import loom
from loom.client.http.transport import Unreachable
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_cli.commands.result import await_end
from loom_cli.exits import Exit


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


async def run_result(shell, failing, outages, *flags):
    """Ask for an ended execution's result, while the first calls of one class fail."""
    client = loom.Client(shell.store)
    order = await client.start("checkout")
    await client.terminate(order.id)
    working = shell.store.ask

    async def ask(call):
        if isinstance(call, failing) and outages:
            raise outages.pop()
        return await working(call)

    shell.store.ask = ask
    return await shell("result", order.id, *flags)


@pytest.mark.parametrize("failing", [c.ReadHead, c.ReadEvents])
async def test_a_timeout_also_covers_the_reads_before_and_after_the_wait(shell, failing):
    """One warning names the outage."""
    answer = await run_result(shell, failing, [StoreUnavailable("no response")] * 2, "--timeout", "3m")

    assert answer.exit == Exit.TERMINATED
    assert answer.err.count("no response; trying again") == 1


@pytest.mark.parametrize("flags", [(), ("--timeout", "0")])
async def test_a_command_without_time_reports_the_first_failed_read(shell, flags):
    """A second read would succeed."""
    assert (await run_result(shell, c.ReadHead, [StoreUnavailable("no response")], *flags)).exit == Exit.UNREACHABLE


async def test_a_refused_connection_ends_the_command_at_once(shell):
    """A script with a wrong URL would otherwise wait for its whole timeout."""
    refused = StoreUnavailable("the server can't be reached")
    refused.__cause__ = Unreachable("connection refused")

    assert (await run_result(shell, c.ReadHead, [refused], "--timeout", "3m")).exit == Exit.UNREACHABLE
