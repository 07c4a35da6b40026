"""`make down` on a system without /proc, such as macOS."""

import json
import signal
import subprocess

import pytest

from tests.fixtures.mutants.rewriting import rewrite
from tools import stack_keeper


@pytest.fixture
def process(tmp_path, monkeypatch):
    """Hide /proc, and start a process."""
    monkeypatch.setattr(stack_keeper, "PROC", tmp_path / "missing")
    with subprocess.Popen(["sleep", "600"]) as started:
        yield started
        started.kill()


def is_killed(process, began, folder):
    """Return whether `make down` kills a process that was recorded with this start time."""
    state = {"keeper": process.pid, "began": "another time", "processes": {process.pid: began}}
    (folder / stack_keeper.STATE).write_text(json.dumps(state))
    stack_keeper.down(folder)
    process.terminate()
    return process.wait() == -signal.SIGKILL


def test_a_process_with_the_recorded_start_time_is_killed(process, tmp_path):
    """`ps` tells the time."""
    assert is_killed(process, stack_keeper.read_start_ticks(process.pid), tmp_path)


def test_a_process_with_another_start_time_is_spared(process, tmp_path):
    """After a reboot, the id belongs to a stranger."""
    assert not is_killed(process, "Thu Jan  1 00:00:00 1970", tmp_path)


def test_a_process_without_a_start_time_is_spared(process, tmp_path, monkeypatch):
    """Two unknown times aren't the same time."""
    monkeypatch.setenv("PATH", str(tmp_path))

    assert not is_killed(process, None, tmp_path)


def test_a_comparison_of_unknown_times_is_detected(process, tmp_path, monkeypatch):
    """Negative control for the test above."""
    monkeypatch.setenv("PATH", str(tmp_path))

    with rewrite(stack_keeper, "_is_same_process", "began is not None and ", ""):
        assert is_killed(process, None, tmp_path)
