"""A project that only uses `django.tasks`. Django 6 needs Python 3.12, so `make test` can't run the project."""

from __future__ import annotations

import asyncio
import shutil
from pathlib import Path

from tests.fixtures.cli.processes import environ, loom_dev
from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import Postgres
from tools.drills.release.quick_start import run

PROJECT = ROOT / "tests/fixtures/sdk/django_tasks"
LIBRARIES = ("django>=6", "django-tasks", "psycopg[binary]", "pytest-django")
PATIENCE_S = 300


def check_django_tasks(python: Path, folder: Path, server: Postgres) -> str:
    """Run the project's tests, and its tasks while a worker is killed. Raises Broken."""
    shutil.copytree(PROJECT, folder)
    for name in ("manage.py", "conftest.py", "pytest.ini"):
        shutil.copy(ROOT / "examples/django_shop" / name, folder)
    database = {"PGHOST": "127.0.0.1", "PGPORT": str(server.port), "PGUSER": "postgres"}
    variables = environ(**database, PGDATABASE=asyncio.run(server.create_database()), XDG_STATE_HOME=str(folder))
    course = [str(python), "manage.py", "shell", "--no-imports", "-c", "import course"]

    tested = run([str(python), "-m", "pytest", "-q", "-pno:asyncio", "cases.py"], folder, variables, seconds=PATIENCE_S)
    run([str(python), "manage.py", "migrate"], folder, variables, seconds=PATIENCE_S)
    run(course, folder, variables, seconds=PATIENCE_S)

    # Another database has no outbox, so its tasks go straight to a server.
    (folder / "begun").unlink()
    with loom_dev(folder) as (_, announced):
        run(course, folder, variables | {"LOOM_TEST_SQLITE": "1", "LOOM_URL": announced["url"]}, seconds=PATIENCE_S)
    return f"Django's tasks outlast a kill, with Postgres and with SQLite, and {tested.splitlines()[-1]}"
