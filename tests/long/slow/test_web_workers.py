"""Sixteen workers of gunicorn start 400 jobs on one Postgres, with one connection each."""

import asyncio
import subprocess
import sys
from collections import Counter
from contextlib import contextmanager

import httpx
import pytest

import loom
from tests.fixtures.cli.processes import environ, run_worker
from tests.fixtures.embedded import empty_database, query
from tests.fixtures.postgres import free_port
from tests.fixtures.waiting import until

WORKERS, JOBS = 16, 400

JOB = """
import loom

@loom.job
def send_mail(number: int) -> None:
    with open("sent", "a") as file:
        file.write(f"{number}\\n")
"""

FLASK = """
import os
from flask import Flask
from jobs import send_mail

app = Flask(__name__)

@app.post("/<int:number>")
def mail(number):
    return {"id": send_mail.enqueue(number), "pid": os.getpid()}
"""

DJANGO = """
import os
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.http import JsonResponse
from django.urls import path
from jobs import send_mail

settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], SECRET_KEY="test", INSTALLED_APPS=["loom.django"])
app = get_wsgi_application()

def mail(request, number):
    return JsonResponse({"id": send_mail.enqueue(number), "pid": os.getpid()})

urlpatterns = [path("<int:number>", mail)]
"""

CONNECTIONS = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'web'"


@contextmanager
def run_gunicorn(folder, url):
    """Yield the address of the application. Its workers are forks of a process that has imported it."""
    address = f"127.0.0.1:{free_port()}"
    words = [sys.executable, "-m", "gunicorn", "--preload", f"-w{WORKERS}", "-t300", f"-b{address}", "web:app"]
    variables = environ(LOOM_URL=f"{url}?application_name=web", HOME=str(folder))
    with subprocess.Popen(words, cwd=folder, env=variables) as server:
        try:
            yield f"http://{address}"
        finally:
            server.terminate()


async def is_up(http):
    """Return whether the application responds."""
    try:
        return (await http.get("/")).status_code == 404
    except httpx.ConnectError:
        return False


@pytest.mark.parametrize("application", [FLASK, DJANGO], ids=["flask", "django"])
async def test_each_web_worker_has_one_connection_and_each_job_runs_once(postgres, tmp_path, application):
    """The connections are counted all the time."""
    (tmp_path / "jobs.py").write_text(JOB)
    (tmp_path / "web.py").write_text(application)
    counts = []

    async def count_connections():
        counts.append(len(await query(url, CONNECTIONS)))
        return starting.done()

    async with empty_database(postgres) as url, loom.Client(url) as client:
        with run_worker(tmp_path, "jobs.py", LOOM_URL=url) as worker, run_gunicorn(tmp_path, url) as address:
            await asyncio.to_thread(worker.stderr.readline)  # the worker has created the tables
            limits = httpx.Limits(max_connections=4 * WORKERS)
            async with httpx.AsyncClient(base_url=address, timeout=300, limits=limits, trust_env=False) as http:
                await until(lambda: is_up(http))
                starting = asyncio.gather(*(http.post(f"/{number}") for number in range(JOBS)))
                await until(count_connections, within_s=300)
            started = [response.raise_for_status().json() for response in await starting]
            await asyncio.gather(*(client.result(each["id"], timeout=300) for each in started))
            await count_connections()

    assert len({each["pid"] for each in started}) == WORKERS
    assert counts[-1] == WORKERS
    assert max(counts) == WORKERS
    assert Counter((tmp_path / "sent").read_text().split()) == {str(number): 1 for number in range(JOBS)}
