"""The hooks of the manual, with the real libraries, on a worker that has one thread or one process."""

import json
import sys

import pytest

from tests.fixtures import forking
from tests.fixtures.cli.processes import PATIENCE_S, environ
from tests.fixtures.documents import list_blocks

SESSIONS = """
import sqlalchemy
from sqlalchemy.orm import scoped_session, sessionmaker

engine = sqlalchemy.create_engine("sqlite:///shop.db")
Session = scoped_session(sessionmaker(engine))

def act(name):
    Session.execute(sqlalchemy.text("CREATE TABLE IF NOT EXISTS orders (name text)"))
    Session.execute(sqlalchemy.text("INSERT INTO orders VALUES (:name)"), {"name": name})
    if name == "second":
        Session.commit()
    return list(Session.scalars(sqlalchemy.text("SELECT name FROM orders")))
"""
SETUPS = {
    "SQLAlchemy": SESSIONS,
    "Flask": f"""{SESSIONS}
import flask

app = flask.Flask("shop")
app.teardown_appcontext(lambda error: Session.remove())
""",
    "Sentry": """
import sentry_sdk

def act(name):
    sentry_sdk.set_tag(name, "customer")
    return list(sentry_sdk.get_isolation_scope()._tags)

sentry_sdk.get_isolation_scope()
""",
    "Log the request id in a job": """
def act(name):
    logging.warning("sent")
    return [name]
""",
}
JOBS = """
import json, sys
import loom
from loom.testing import Loom, run_virtually

@loom.job(process=True, retry=None)
def order(name: str, request_id: str = "none") -> list:
    found = act(name)
    if name == "first":
        raise ConnectionError
    return found

async def main():
    async with Loom() as env:
        env.work(order, concurrency=1, processes=int(sys.argv[1]))
        await env.until((await env.client.start(order, "first", request_id="r-17")).id, "failed")
        print(json.dumps(await (await env.client.start(order, "second")).result()))

if __name__ == "__main__":
    run_virtually(main)
"""
NEIGHBOURS = """
import asyncio
from loom.testing import Loom, run_virtually

@loom.job
async def slow() -> int:
    act("first")
    await asyncio.sleep(2)
    Session.commit()
    return Session.scalar(sqlalchemy.text("SELECT count(*) FROM orders"))

@loom.job
async def idle() -> None: ...

async def main():
    async with Loom() as env:
        env.work(slow, idle)
        idle.options(delay=1).enqueue()
        print(await env.client.result(slow.enqueue()))

run_virtually(main)
"""


def run_jobs(folder, section, processes, *, has_hook=True):
    """Run a job that fails, and then one that returns what it finds."""
    (hook,) = list_blocks("docs/jobs/hooks.md", section)
    (folder / "shop.py").write_text(SETUPS[section] + (hook if has_hook else "") + JOBS)
    command = [sys.executable, "shop.py", str(processes)]
    return forking.run(command, cwd=folder, env=environ(), capture_output=True, text=True, timeout=PATIENCE_S)


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("processes", [0, 1])
@pytest.mark.parametrize("section", ["Flask", "SQLAlchemy", "Sentry"])
def test_nothing_of_a_failed_job_reaches_the_next_job(tmp_path, section, processes):
    """Neither its rows nor its customer."""
    done = run_jobs(tmp_path, section, processes)

    assert json.loads(done.stdout) == ["second"], done.stderr


@pytest.mark.parametrize("section", ["SQLAlchemy", "Sentry"])
def test_without_a_hook_the_next_job_finds_what_the_failed_job_has_left(tmp_path, section):
    """Negative control."""
    assert json.loads(run_jobs(tmp_path, section, 0, has_hook=False).stdout) == ["first", "second"]


@pytest.mark.parametrize(("scope", "rows"), [("attempt", 1), ("thread", 0)])
def test_the_end_of_an_async_job_leaves_the_session_of_another(tmp_path, scope, rows):
    """The second case is a negative control, with a session for each thread."""
    (hook,) = list_blocks("docs/jobs/hooks.md", "SQLAlchemy")
    if scope == "thread":
        hook = hook.replace("ATTEMPT.get() or ", "")
    (tmp_path / "shop.py").write_text(SESSIONS + hook + NEIGHBOURS)

    command = [sys.executable, "shop.py"]
    done = forking.run(command, cwd=tmp_path, env=environ(), capture_output=True, timeout=PATIENCE_S)

    assert int(done.stdout) == rows, done.stderr


@pytest.mark.parametrize("processes", [0, 1])
def test_each_log_line_has_the_id_of_its_own_request(tmp_path, processes):
    """The second job has the default of its parameter."""
    done = run_jobs(tmp_path, "Log the request id in a job", processes)

    assert [line for line in done.stderr.splitlines() if line.endswith(" sent")] == ["r-17 sent", "none sent"]
