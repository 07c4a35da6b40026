"""A worker keeps its other jobs while a session of the database locks some of its executions."""

import asyncio
import subprocess

import asyncpg
import pytest

import loom
from tests.fixtures.cli.processes import LOOM, PATIENCE_S, environ
from tests.fixtures.postgres import fetch
from tests.fixtures.waiting import until

PROGRAM = """
import asyncio, pathlib
import loom

@loom.job
async def hold(name: str) -> None:
    with open("ledger", "a") as ledger:
        ledger.write(name + "\\n")
    while not pathlib.Path("end " + name.partition("-")[0]).exists():
        await asyncio.sleep(0.05)
"""
LOCKED = [f"locked-{number}" for number in range(8)]
OTHERS = [f"other-{number}" for number in range(10)]
ARE_OVERDUE = """
SELECT bool_and(lease_until - 5000 < event_store.instant()) FROM event_store.heads WHERE execution_id LIKE 'locked-%'
"""


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize(("connections", "do_locked_end"), [("5", True), ("1", False)])
async def test_other_jobs_run_once_beside_eight_locked_executions(postgres, tmp_path, connections, do_locked_end):
    """The other jobs end while the worker keeps repeating the renewals. A locked job that ends waits, too."""
    url = postgres.database_url(await postgres.create_database())
    ledger = tmp_path / "ledger"
    ledger.touch()
    (tmp_path / "jobs.py").write_text(PROGRAM)
    words = [*LOOM, "run", "jobs.py", "--url", url, "--lease", "10", "--concurrency", "40"]
    variables = environ(LOOM_DB_CONNECTIONS=connections)

    async def start(names):
        for name in names:
            await client.start(loom.workflow_ref("hold").options(id=name), name)
        await until(lambda: set(names) <= set(ledger.read_text().split()), within_s=PATIENCE_S)

    with subprocess.Popen(words, cwd=tmp_path, env=variables, stderr=subprocess.PIPE, text=True) as worker:  # noqa: ASYNC220
        rival = await asyncpg.connect(url)
        try:
            await asyncio.to_thread(worker.stderr.readline)  # it has made the tables
            async with loom.Client(url) as client:
                await start(LOCKED + OTHERS)
                await rival.execute("BEGIN")
                await rival.execute("SELECT FROM event_store.heads WHERE execution_id = ANY($1) FOR UPDATE", LOCKED)
                if do_locked_end:
                    (tmp_path / "end locked").touch()
                await until(lambda: fetch(url, ARE_OVERDUE), [(True,)].__eq__, within_s=PATIENCE_S, every_s=0.5)

                (tmp_path / "end other").touch()
                for name in OTHERS:
                    await client.result(name, timeout=PATIENCE_S)
        finally:
            worker.kill()
            await rival.close()

    assert sorted(name for name in ledger.read_text().split() if name in OTHERS) == OTHERS
