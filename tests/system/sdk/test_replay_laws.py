"""The laws of replay on the whole runner: random programs, with a fault or a foreign write at every write.

`make drill NAME=laws` checks 500 programs instead of a few.
"""

import math
import os
import pickle
import subprocess
import sys
from dataclasses import replace
from functools import partial

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from loom.kernel.model.events import Event
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import run_virtually
from loom.worker.replay import child_waits
from tests.fixtures.sdk.programs import (
    LAWS,
    PROGRAMS,
    Effects,
    Op,
    Recording,
    check_paid_once,
    check_same_replay,
    make_workflows,
    play,
    programs,
)

PARTS = max(2, math.ceil(PROGRAMS / 25))
LAWS_OF_PART = settings(LAWS, max_examples=math.ceil(PROGRAMS / PARTS))
each_part = pytest.mark.parametrize("part", range(PARTS))
"""Splits a law that plays a program again for each write, so that processes share it. Each part has other programs."""


@pytest.fixture(autouse=True)
def _name_only_one_child(monkeypatch):
    """Programs have few children. Let their parks change between naming them and marking them (ADR 19)."""
    monkeypatch.setattr(child_waits, "NAMED_MAX", 1)


def check_replay(program: list[Op], played: Recording) -> None:
    """Assert that the log replays to the same result and leaves nothing to start.

    The result includes what the branches saw of each other.
    """
    check_same_replay(make_workflows(program, Effects(0))[0], played)


@LAWS
@given(programs)
def test_worker_replay_gives_the_same_result_and_starts_nothing(program: list[Op]):
    """Loop rule 2: a replay can't be distinguished from the first run."""
    check_replay(program, run_virtually(lambda: play(program, seed=1)))


def _without_key(event: Event) -> Event:
    return replace(event, batch_id=None, batch_digest=None)  # each call has a random one


def check_cache_changes_nothing(program: list[Op]) -> None:
    """Play the program with the cache off, on and evicted at random, and compare logs and results."""
    off, *others = (run_virtually(partial(play, program, seed=1, evicted=share)) for share in (None, 0, 0.5))

    for other in others:
        assert list(map(_without_key, other.log)) == list(map(_without_key, off.log))


@LAWS
@given(programs)
def test_warm_executions_write_the_same_log(program: list[Op]):
    """ADR 17: nobody can see from a log which wakes were warm. All other laws evict at random."""
    check_cache_changes_nothing(program)


def check_replay_elsewhere(drawn: list[list[Op]]) -> None:
    """Play the programs here, then replay their logs in processes whose sets of strings have another order."""
    played = [(program, run_virtually(lambda program=program: play(program, seed=1))) for program in drawn]
    logs = pickle.dumps([(program, Recording(each.head, each.result, each.log)) for program, each in played])
    for seed in ("1", "2"):
        environ = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path), "PYTHONHASHSEED": seed}
        words = [sys.executable, "-c", f"import {__name__} as it; it.replay_standard_input()"]
        child = subprocess.run(words, input=logs, env=environ, capture_output=True, check=False)
        assert child.returncode == 0, child.stderr.decode()


def replay_standard_input() -> None:
    """Replay the logs that another process has written."""
    for program, played in pickle.load(sys.stdin.buffer):
        check_replay(program, played)


@settings(LAWS, max_examples=1)
@given(st.lists(programs, min_size=20, max_size=20))
def test_logs_replay_under_other_hash_seeds(drawn: list[list[Op]]):
    """Loop rule 7: the next owner is another process."""
    check_replay_elsewhere(drawn)


@pytest.mark.exhaustive
@each_part
@LAWS_OF_PART
@given(program=programs)
def test_workflow_has_the_same_result_after_a_crash_at_any_write(part: int, program: list[Op]):
    """I53: the write may be done or lost. No completed step runs again."""
    first = run_virtually(lambda: play(program, seed=1))

    for at in range(1, first.store.writes + 1):
        for act in ("fail", "fail-done"):
            played = run_virtually(lambda at=at, act=act: play(program, seed=2, at=at, act=act))

            assert played.result["values"] == first.result["values"]
            check_replay(program, played)
            check_paid_once(played)


OLD = 2
LATE_RACE = [  # after a cancel, the last branch begins a race in the turn in which the function returns
    [("timed child", 3), ("child", "b"), ("call", "b")],
    [("call", "a"), ("failing",)],
    [("gather", 4), ("wait", 2), ("wait", 3)],
]


def check_others_at_every_write(program: list[Op], rules: int) -> None:
    """Write a cancel request or an audit event before each of the owner's writes, and check every replay."""
    writes = run_virtually(lambda: play(program, seed=1, rules=rules)).store.writes

    for at in range(1, writes + 1):
        for act in ("cancel", "annotate"):
            played = run_virtually(lambda at=at, act=act: play(program, seed=2, at=at, act=act, rules=rules))
            check_replay(program, played)


@pytest.mark.exhaustive(every=2)
@each_part
@LAWS_OF_PART
@given(program=programs)
def test_foreign_events_at_any_position_do_not_change_the_replay(part: int, program: list[Op]):
    """Loop rule 2: a workflow sees a cancel request where its owner recorded having seen it."""
    check_others_at_every_write(program, REPLAY)


def test_a_race_that_begins_as_the_function_returns_replays():
    """Loop rule 2: random programs rarely have this shape."""
    check_others_at_every_write([("as_completed", LATE_RACE), ("ours", 4), ("sleep", 46)], REPLAY)


@settings(LAWS, max_examples=2)
@given(programs)
def test_logs_of_replay_version_2_keep_foreign_events_at_their_position(program: list[Op]):
    """I56: a log that began under the second replay rules is continued by them."""
    check_others_at_every_write(program, OLD)
