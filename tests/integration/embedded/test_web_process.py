"""A client on Postgres in a web process, which has a time limit, is frozen after a response, or forks."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
import sys
from pathlib import Path

import pytest

import loom
from loom.client import database_store
from loom.errors import NotFound, StoreUnavailable
from loom.kernel import calls as c
from loom_embedded import light
from loom_servicekit.bus.postgres import PostgresBus
from loom_servicekit.database import guest
from tests.fixtures.embedded import PATIENCE_S, hello, query
from tests.fixtures.proxy import running_proxy
from tests.fixtures.waiting import until

BACKENDS = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'loom'"
LATE = "no response from the database within 0.2 s: check the database, and the network"

FORKING_IN_C = """
import ctypes, os, signal, sys, loom

@loom.job
def greet(name): ...

greet.enqueue("parent")
print("ready", flush=True)
input()
if not (child := ctypes.PyDLL(None).fork()):
    signal.alarm(int(sys.argv[1]))
    greet.enqueue("child")
    os._exit(0)
_, status = os.waitpid(child, 0)
greet.enqueue("parent")
sys.exit(status != 0)
"""


@pytest.fixture
async def proxy(url):
    async with running_proxy() as proxy:
        proxy.url = proxy.lead(url)
        yield proxy


@pytest.mark.parametrize("has_connected", [False, True])
async def test_a_call_ends_at_its_deadline_and_the_next_one_works(proxy, monkeypatch, has_connected):
    async with loom.Client(proxy.url) as client:
        if has_connected:
            await client.store.ask(c.ReadStore())
        proxy.stall()

        with monkeypatch.context() as patch:
            patch.setattr(database_store, "WITHIN_S", 0.2)
            with pytest.raises(StoreUnavailable) as late:
                await client.start(hello, "Ada")
        proxy.flow()

        assert late.value.detail == (f"{LATE}; the call may or may not have taken effect" if has_connected else LATE)
        await client.start(hello, "Bob")


async def test_the_deadline_of_one_call_spares_another_that_waits_for_the_same_heartbeat(proxy, monkeypatch):
    async with loom.Client(proxy.url) as client:
        await client.store.ask(c.ReadStore())
        proxy.stall()
        start = c.Start(namespace="default", execution_id="patient", batch_id="b", workflow="w", queue="q")
        patient = asyncio.create_task(client.store.ask(start))
        await asyncio.sleep(0)  # it takes its deadline

        monkeypatch.setattr(database_store, "WITHIN_S", 0.2)
        with pytest.raises(StoreUnavailable, match=LATE):
            await client.start(hello, "Ada")
        proxy.flow()

        assert (await patient).created


async def test_the_first_query_has_a_time_limit(proxy, monkeypatch):
    """Otherwise all later calls would wait for the same opening."""
    log_in = guest.log_in

    async def go_silent_afterwards(*arguments, **options):
        connection = await log_in(*arguments, **options)
        proxy.stall()
        return connection

    monkeypatch.setattr(guest, "log_in", go_silent_afterwards)
    monkeypatch.setattr(guest, "CALL_S", 0.05)

    with pytest.raises(StoreUnavailable, match="TimeoutError"):
        await asyncio.wait_for(guest.is_direct(proxy.url), PATIENCE_S)


async def test_a_rerun_keeps_its_time(url, monkeypatch):
    async with loom.Client(url) as client:
        await client.store.ask(c.ReadStore())
        monkeypatch.setattr(database_store, "WITHIN_S", 0)

        with pytest.raises(StoreUnavailable, match="within 0 s"):
            await client.store.ask(c.ReadStore())
        with pytest.raises(NotFound):
            await client.store.ask(c.Rerun(namespace="default", execution_id="missing", incarnation=1, batch_id="b"))


async def test_an_idle_connection_closes(url, monkeypatch):
    monkeypatch.setattr(light, "IDLE_S", 0.05)
    async with loom.Client(url) as client:
        await client.start(hello, "Ada")

        await until(lambda: query(url, BACKENDS), lambda found: not found)

        await client.start(hello, "Bob")


async def test_a_write_returns_after_its_hint(url, monkeypatch):
    sent, notify = [], PostgresBus._notify

    async def note(bus, payloads):
        for _ in range(3):  # so that the hint would lose the race with the response
            await notify(bus, payloads)
        sent.append(payloads)

    monkeypatch.setattr(PostgresBus, "_notify", note)
    monkeypatch.setattr(light, "HINT_S", PATIENCE_S)
    async with loom.Client(url) as client:
        await client.start(hello, "Ada")

        assert len(sent) == 1


async def test_a_hint_that_hangs_does_not_fail_its_write(url, monkeypatch):
    is_over = []
    monkeypatch.setattr(PostgresBus, "_notify", lambda *_: until(lambda: is_over))
    monkeypatch.setattr(light, "HINT_S", 0.01)
    async with loom.Client(url) as client:
        execution = await client.start(hello, "Ada")
        await execution.send("guest")
        is_over.append(True)


def is_asleep(pid):
    """Return whether all threads of the process sleep. They are read twice, because one may wake in the meantime."""

    def read():
        threads = Path(f"/proc/{pid}/task").iterdir()
        lines = [line for thread in threads for line in (thread / "status").read_text().splitlines()]
        return [line for line in lines if line.startswith("State:") or "ctxt_switches:" in line]

    first = read()
    return all("sleeping" in line for line in first if line.startswith("State:")) and read() == first


@pytest.mark.exhaustive
async def test_a_fork_without_the_hooks_of_python_gets_its_own_loop_and_connection(url, monkeypatch):
    """UWSGI forks like this."""
    monkeypatch.setenv("LOOM_URL", url)
    monkeypatch.delenv("PYTEST_CURRENT_TEST")
    pipes = {"stdin": asyncio.subprocess.PIPE, "stdout": asyncio.subprocess.PIPE}
    program = await asyncio.create_subprocess_exec(sys.executable, "-c", FORKING_IN_C, str(int(PATIENCE_S)), **pipes)
    assert await program.stdout.readline() == b"ready\n"
    assert await query(url, "SELECT count(*) FROM event_store.heads") == [(1,)]
    # After such a fork, Python itself hangs if another thread was waiting for the GIL.
    await until(lambda: is_asleep(program.pid))

    await program.communicate(b"\n")

    assert program.returncode == 0
    assert await query(url, "SELECT count(*) FROM event_store.heads") == [(3,)]
