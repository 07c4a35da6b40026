"""A pytest plugin for projects with pytest-django, with the fixture `loom_worker`. Load it in your `conftest.py`.

pytest_plugins = ["loom.django.testing"]
"""

from __future__ import annotations

import asyncio
from collections.abc import Generator
from contextlib import ExitStack
from functools import cache, partial
from typing import Any

import pytest
from django.db.backends.signals import connection_created

from loom.django import project
from loom.django.local_database import LocalDatabase, refuse_blocked_queries
from loom.django.local_looms import begin_test, borrow, find_test_loom
from loom.hooks import around_steps
from loom.testing.local_loom import Loom
from loom.testing.threaded_loom import ONLY_SYNC, LocalWorker, ThreadedLoom
from loom.worker.process.step_workflows import Work
from loom_cli.loading.django_apps import NO_WORKFLOWS, find_work

pytest_plugins = ["loom.testing.fixtures"]

_DATABASE = pytest.StashKey[LocalDatabase]()
_HAS_TEST_DATABASE = pytest.StashKey[bool]()


@pytest.fixture
def loom_worker(request: pytest.FixtureRequest) -> LocalWorker:
    """A worker with the workflows of all apps, on virtual time. Write the test as a sync function."""
    return _start_worker(request)


def _start_worker(request: pytest.FixtureRequest) -> LocalWorker:
    if "local_loom" in request.fixturenames:
        pytest.fail(ONLY_SYNC, pytrace=False)
    loom, work = find_test_loom(), _find_all_work()
    assert isinstance(loom, ThreadedLoom)
    worker = LocalWorker(loom)
    worker.work(*work)
    for queue in sorted(project.list_task_queues() - {"default"}):
        worker.work(*work, queue=queue)
    return worker


@cache
def _find_all_work() -> tuple[Work, ...]:
    found = find_work(lambda queue: True)
    if not found:
        pytest.fail(NO_WORKFLOWS, pytrace=False)
    return tuple(dict.fromkeys(each for work in found.values() for each in work))


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef: Any, request: pytest.FixtureRequest) -> Generator[None, Any, Any]:
    """Give the client the Loom of an async test. Remember the test database: another one's outbox isn't the test's."""
    value = yield
    if fixturedef.argname == "django_db_setup":
        request.config.stash[_HAS_TEST_DATABASE] = True
    elif fixturedef.argname == "local_loom" and isinstance(value, Loom):
        borrow(value)
    return value


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup(item: pytest.Item) -> Generator[None, Any, Any]:
    """Watch the connections of the test's steps. Its Loom only opens if it is used."""
    # pytest must import its plugin first. Otherwise pytest warns, which fails every run under `-Werror`.
    from loom.testing.fixtures import read_options

    database = item.stash[_DATABASE] = LocalDatabase()
    connection_created.connect(database.track_connection)
    around_steps(refuse_blocked_queries)
    begin_test(item.nodeid, partial(_relay_for, item, database), read_options(item))
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item: pytest.Item) -> Generator[None, Any, Any]:
    """Stop the workers before pytest-django empties or drops the database. That happens even if the stop fails."""
    database = item.stash[_DATABASE]
    try:
        with ExitStack() as stack:
            stack.callback(database.close, has_outbox=_has_test_database(item))
            stack.callback(connection_created.disconnect, database.track_connection)
            begin_test(item.nodeid)
    finally:
        yield


def _relay_for(item: pytest.Item, database: LocalDatabase, loom: ThreadedLoom) -> None:
    """Relay before each call of the test, and after each change, because steps write to the outbox, too."""

    async def relay() -> None:
        if _has_test_database(item):
            await database.relay(loom.env.memory)

    async def follow() -> None:
        while True:
            await loom.env.memory.wait_for_change()
            await relay()

    async def start() -> None:
        loom.stack.callback(asyncio.create_task(follow()).cancel)

    loom.before_call = relay
    loom.thread.submit(start()).result()


def _has_test_database(item: pytest.Item) -> bool:
    return item.config.stash.get(_HAS_TEST_DATABASE, False)
