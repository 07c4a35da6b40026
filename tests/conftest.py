"""Fixtures for tests of several packages, and the summary of conformance cases after each run."""

from __future__ import annotations

import gc
from collections import Counter
from collections.abc import Iterator

import hypothesis
import pytest

from loom_cli.__main__ import GC_THRESHOLDS
from tests.conformance.counting import closing_line, count_cases, list_short
from tests.fixtures import forking
from tests.fixtures.cli.shell import Shell
from tests.fixtures.event_stores import with_template
from tests.fixtures.kafka import Kafka, running_kafka, started_kafka
from tests.fixtures.postgres import Postgres, running_postgres

pytest_plugins = ["tests.fixtures.cpu_report", "tests.fixtures.exhaustive"]

# By default, hypothesis fails an example that takes 200 ms, as any example may on a busy machine.
hypothesis.settings.register_profile(
    "loom", deadline=None, derandomize=True, suppress_health_check=[hypothesis.HealthCheck.too_slow]
)
hypothesis.settings.load_profile("loom")


@pytest.fixture(scope="session", autouse=True)
def _own_worker_names(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Keep the locks of workers' names out of the home folder, where other tests and your own workers have theirs."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_STATE_HOME", str(tmp_path_factory.mktemp("state")))
        yield


@pytest.fixture(scope="session", autouse=True)
def _fork_server(_own_worker_names: None) -> Iterator[None]:
    with forking.forking():
        yield


@pytest.fixture
def cold_starts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Start each Python program of the test anew, instead of forking it from a process that has imported Loom."""
    monkeypatch.setattr(forking, "server", None)


@pytest.fixture(scope="session")
def postgres() -> Iterator[Postgres]:
    """Run one server for the session. Tests create databases of their own in it."""
    with running_postgres() as bare, with_template(bare) as server:
        yield server


@pytest.fixture(scope="session")
def kafka() -> Iterator[Kafka]:
    """Run one broker for the session, or one per worker process. Tests create topics of their own, with a prefix."""
    with running_kafka() as server:
        yield server


@pytest.fixture
def own_kafka() -> Iterator[Kafka]:
    """Run a broker for a test that stops, kills or suspends it."""
    with started_kafka() as server:
        yield server


@pytest.fixture
def shell() -> Shell:
    """Return the CLI over a new store in memory."""
    return Shell()


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    """Pause the garbage collector, which would look through the growing heap of tests again and again."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.enable()


def pytest_collection_finish() -> None:
    """Hide the collected tests from the garbage collector, which would pause for a second to look through them."""
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """After each file, collect its garbage, which shows what it left open. Hide the rest from later collections."""
    if nextitem is None or nextitem.path != item.path:
        gc.collect()
        gc.freeze()


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Fail the run if an implementation passed fewer conformance cases than another one."""
    if session.exitstatus == 0 and list_short(_counts(session.config)):
        session.exitstatus = 1


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Print the number of conformance cases by implementation, if any ran."""
    counts = _counts(terminalreporter.config)
    if counts:
        terminalreporter.write_line(closing_line(counts))


def _counts(config: pytest.Config) -> Counter[str]:
    """Return nothing for a run of some variants, which gives each implementation other cases."""
    reporter = config.pluginmanager.get_plugin("terminalreporter")
    passed = reporter.stats.get("passed", []) if reporter and config.option.variants == "all" else []
    return count_cases(report.nodeid for report in passed if report.when == "call")
