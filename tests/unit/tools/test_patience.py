"""The wait for a server that a test has started."""

import os
import subprocess

import pytest

from tests.fixtures import patience
from tests.fixtures.patience import await_start, read_queued_s


@pytest.fixture
def process():
    """Yield a process that does nothing."""
    with subprocess.Popen(["sleep", "600"]) as started:
        yield started
        started.kill()


@pytest.mark.parametrize(("queued_s", "is_started"), [(0, False), (600, True)])
def test_only_a_process_that_waited_for_a_core_gets_more_time(process, monkeypatch, queued_s, is_started):
    """It is ready at the second look, when its time is over."""
    readings, answers = iter([5, 5 + queued_s]), iter([False, True])
    monkeypatch.setattr(patience, "read_queued_s", lambda _: next(readings))

    assert await_start(process, answers.__next__, within_s=0) is is_started


def test_a_process_that_has_ended_is_not_awaited(process):
    """Its times can no longer be read, which is no error."""
    process.kill()
    process.wait()

    assert not await_start(process, lambda: True, within_s=600)
    assert read_queued_s(process.pid) == 0 <= read_queued_s(os.getpid())
