"""The stories of docs/jobs/incidents.md in which a process is killed, for jobs of each origin."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
from collections import Counter
from contextlib import ExitStack

import pytest

from loom.errors import StoreUnavailable
from tests.fixtures.cli.processes import run_worker
from tests.fixtures.embedded import PATIENCE_S
from tests.fixtures.sdk.origins import ORIGINS, WORLD, flatten, once_each, open_shop, open_site
from tests.fixtures.stack import running_stack
from tests.fixtures.waiting import until

PROGRAM = """
import os, signal
from pathlib import Path
import loom

@loom.job
async def mail(text: str) -> None:
    if Path("poisoned").exists():
        os.kill(os.getpid(), signal.SIGKILL)
    with open("ledger", "a") as ledger:
        print(text, file=ledger)
"""


@pytest.fixture(params=["postgres", pytest.param("services", marks=pytest.mark.exhaustive)])
def stack(request):
    with running_stack(with_kafka=False, start=request.param == "services", environ={"LOOM_SWEEP_MS": "500"}) as stack:
        yield stack


@pytest.fixture
async def shop(stack, monkeypatch, tmp_path):
    (tmp_path / "mails.py").write_text(PROGRAM)
    has_services = any(replica.runs for replica in stack.replicas.values())
    with open_site(stack.owner_url, stack.url if has_services else stack.owner_url) as site:
        async with open_shop(site, monkeypatch) as shop:
            yield shop


def open_process(shop, folder, *words):
    return run_worker(folder, "mails.py", "--url", shop.site.url, "-n", shop.client.namespace, "--lease", "4s", *words)


def read_ledger(folder):
    return Counter((folder / "ledger").read_text().splitlines())


@pytest.mark.exhaustive
@pytest.mark.parametrize("workers", ["running", "stopped"])
async def test_poison_jobs_are_blocked_and_run_once_after_the_fix(shop, tmp_path, workers):
    (tmp_path / "poisoned").touch()

    with ExitStack() as processes:
        worker = processes.enter_context(open_process(shop, tmp_path)) if workers == "running" else None
        ids = await shop.enqueue_each(lambda origin: [(origin, {})])
        await shop.relay()

        async def list_blocked():
            nonlocal worker
            if worker is None or worker.poll() is not None:
                worker = processes.enter_context(open_process(shop, tmp_path))
            return await shop.list_ids(statuses=["blocked"])

        await until(list_blocked, lambda blocked: blocked == flatten(ids), within_s=4 * PATIENCE_S, every_s=0.5)
        (tmp_path / "poisoned").unlink()
        await shop.command("resume", "--blocked", "--workflow", "mail")
        await shop.await_states(ids, "completed")

    assert read_ledger(tmp_path) == once_each("{}")


@pytest.mark.parametrize("workers", [pytest.param("running", marks=pytest.mark.exhaustive), "stopped"])
async def test_a_crash_of_the_database_loses_no_accepted_job(stack, shop, workers):
    await shop.command("pause", "--workflow", "mail", exit=None)  # so that no job has run before the crash
    if workers == "running":
        await shop.start_workers()
    await shop.enqueue_each(lambda origin: [(origin, {})])

    await asyncio.to_thread(stack.stop_postgres)
    with pytest.raises(StoreUnavailable):
        await shop.enqueue("plain", [("meanwhile", {"key": "meanwhile"})])
    await asyncio.to_thread(stack.start_postgres)
    await shop.enqueue("plain", [("meanwhile", {"key": "meanwhile"})])
    if workers == "stopped":
        await shop.start_workers()
    await shop.relay()
    await shop.command("unpause", "--workflow", "mail", "--rate", "100")

    await until(lambda: shop.list_ids(workflow="mail", states=["completed"]), lambda ids: len(ids) == len(ORIGINS) + 1)
    assert Counter(WORLD.ledger) == once_each("{}") + Counter(["meanwhile"])


@pytest.mark.parametrize("stack", ["postgres"], indirect=True)
async def test_a_relay_that_is_killed_before_it_deletes_its_rows_repeats_no_job(shop, tmp_path):
    texts = [f"mail-{number}" for number in range(20)]
    ids = await shop.enqueue("connection", [(text, {}) for text in texts])

    async with shop.pool.acquire() as holder, holder.transaction():
        await holder.execute("SELECT FROM loom.outbox FOR UPDATE")
        with open_process(shop, tmp_path) as relay:
            done = "SELECT count(*) FROM event_store.heads WHERE status = 'completed'"
            await until(lambda: shop.pool.fetchval(done), lambda count: count == len(texts))
            relay.kill()
        # Postgres would otherwise carry out the dead relay's delete as soon as the lock is free.
        blocked = "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))"
        await shop.pool.execute(blocked, holder.get_server_pid())
    assert await shop.count_rows() == len(texts)

    with open_process(shop, tmp_path):
        await until(shop.count_rows, lambda rows: rows == 0)
        await shop.await_states({"connection": ids}, "completed")

    assert read_ledger(tmp_path) == Counter(texts)
