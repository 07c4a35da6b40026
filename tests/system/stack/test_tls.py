"""An order passes through all four services over TLS, across the switch from plain HTTP and across a renewal."""

import asyncio
import shutil
import ssl

import pytest

import loom
from loom.retention.sweeps import SweepNow
from tests.fixtures.certificates import issue_certificate, make_authority
from tests.fixtures.cli import processes
from tests.fixtures.served_store import run_worker
from tests.fixtures.stack import running_stack
from tests.fixtures.waiting import until


@loom.workflow
async def parcel(ctx: loom.Context) -> str:
    """Need the timers service."""
    await ctx.sleep(1)
    return "shipped"


@loom.workflow
async def order(ctx: loom.Context) -> list[str]:
    """Need the supervisor, once before and once after the renewal."""
    parcels = []
    for _ in range(2):
        await ctx.receive("packed")
        parcels.append(await ctx.run_child(parcel))
    return parcels


@pytest.fixture
def stack():
    """All four services in plain HTTP. Retention deletes each execution as soon as it has completed."""
    with running_stack(with_kafka=False, environ={"LOOM_SWEEP_MS": "300", "LOOM_KEEP_COMPLETED": "0s"}) as running:
        yield running


def switch_over(stack, files):
    """Restart the services as the manual says."""
    # Retention gives up its leadership through the event store. Otherwise its successor couldn't sweep for a minute.
    stack["retention-1"].stop()
    stack.stop()
    for replica in stack.replicas.values():
        urls = {name: value.replace("http://", "https://") for name, value in replica.environ.items()}
        replica.environ = urls | files
        replica.start()
    stack.await_ready()


async def test_an_order_survives_the_switch_and_a_renewal(stack, tmp_path, monkeypatch):
    """No service restarts for the renewal, although it even has another authority."""
    old, new = make_authority(tmp_path, "old"), make_authority(tmp_path, "new")
    (tmp_path / "ca.crt").write_text(old.read_text())
    issue_certificate(old, "tls")
    names = {"CERT": "tls.crt", "KEY": "tls.key", "CA": "ca.crt"}
    files = {f"LOOM_TLS_{kind}_FILE": str(tmp_path / name) for kind, name in names.items()}
    monkeypatch.setenv("LOOM_TLS_CA_FILE", files["LOOM_TLS_CA_FILE"])
    async with loom.Client(stack.url) as client:
        await client.start(order.options(id="order"))
    await asyncio.to_thread(switch_over, stack, files)
    url, pids = stack.url.replace("http://", "https://"), [each.pid for each in stack.replicas.values()]

    async def count_parcels():
        return len([head async for head in client.list(workflow="parcel", statuses=["completed"])])

    async def read_certificates():
        addresses = (("127.0.0.1", each.port) for each in stack.replicas.values())
        return {await asyncio.to_thread(ssl.get_server_certificate, each) for each in addresses}

    async with loom.Client(url) as client, run_worker(url, [order, parcel]):
        await client.send("order", "packed")
        await until(count_parcels, within_s=60)

        (tmp_path / "ca.crt").write_text(old.read_text() + new.read_text())
        for source, name in zip(issue_certificate(new, "renewed"), ("tls.crt", "tls.key"), strict=True):
            shutil.copy(source, tmp_path / name)
        await until(read_certificates, lambda served: served == {(tmp_path / "renewed.crt").read_text()})
        shutil.copy(new, tmp_path / "ca.crt")
        await client.send("order", "packed")

        assert await client.result("order", timeout=60) == ["shipped", "shipped"]
        await client.store.ask(SweepNow(dry_run=False))  # the event store passes this on to retention
        await until(lambda: client.get("order"), lambda head: head.status == "deleted", within_s=60)

    store = stack["event-store-1"]
    assert (
        processes.loom("healthcheck", "event-store", cwd=tmp_path, LOOM_PORT=str(store.port), **files).returncode == 0
    )
    assert [each.pid for each in stack.replicas.values() if each.runs] == pids
