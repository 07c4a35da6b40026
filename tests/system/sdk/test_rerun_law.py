"""The law of reruns, on the random programs of the laws of replay. `make drill NAME=laws` checks 500 of them."""

import asyncio
from collections import defaultdict
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

import loom
from loom.kernel.model.questions import locate_question
from loom.reruns import DryReplay
from loom.testing import Loom, run_virtually
from loom.worker.event_loop.callbacks import in_callback
from loom.worker.replay import child_waits
from loom.worker.warm import Warm
from tests.fixtures.audits import assert_consistent
from tests.fixtures.sdk.programs import (
    LAWS,
    Effects,
    Recording,
    check_same_replay,
    count_messages,
    make_workflows,
    programs,
)
from tests.fixtures.sdk.unanswered import without_answers


@pytest.fixture(autouse=True)
def _name_only_one_child(monkeypatch):
    monkeypatch.setattr(child_waits, "NAMED_MAX", 1)


class Outage(Effects):
    """Effects of which the one with the tag `down` fails. `calls`: the execution, tag and key of each attempt."""

    def __init__(self, seed, down=None):
        super().__init__(seed)
        self.down, self.calls = down, []

    @loom.step(retry=None)
    async def work(self, tag: str, notes=frozenset()) -> str:
        self.calls.append((loom.this_step().execution_id, tag, loom.this_step().idempotency_key))
        await asyncio.sleep(self.rng.randrange(40) / 1000)
        if tag == self.down:
            raise OSError(tag)
        if tag.endswith("!"):
            raise ValueError(tag)
        return tag


async def run_to_end(env, program, effects):
    """Start the program with all its messages, and return its workflows and its outcome."""
    workflows = make_workflows(program, effects)
    env.work(*workflows, warm=Warm(events_min=0, age_ms=None))
    await env.client.start(
        workflows[0].options(id="drawn"),
    )
    for name, count in sorted(count_messages(program).items()):
        for nth in range(count):
            await env.client.send("drawn", name, f"{name}{nth}")
    outcome = await env.client.outcome("drawn", timeout=60)
    await asyncio.sleep(1)  # for its children to end
    return workflows, outcome


async def read_log(env, execution_id):
    """Return the head and the stored events of a run."""
    head = await env.client.get(execution_id)
    return head, list(env.memory.rows.log[head.row_id])


def list_steps(log, kind):
    """Return the payloads of the steps' events of this kind, by the ids of the steps."""
    forms = (event.payload.parse() for event in log if event.kind == kind)
    return {form["command"]: form for form in forms if form["type"] == "step"}


async def play_without_failure(program):
    """Return the program's values, and the tags of the steps that succeed."""
    async with Loom() as env:
        effects = Outage(1)
        _, outcome = await run_to_end(env, program, effects)
        return outcome.payload["values"], sorted(tag for _, tag, _ in effects.calls if not tag.endswith("!"))


async def check_rerun(program, values, down, how):
    """Fail the step with the tag `down`, rerun or fork the program, and check the law."""
    async with Loom() as env:
        effects = Outage(2, down)
        workflows, outcome = await run_to_end(env, program, effects)
        if outcome.status == "completed" and locate_op(program, down)[0] == "timed child":
            return  # the timeout has cancelled the child before its step could fail the program
        assert outcome.status == "failed"
        _, old_log = await read_log(env, "drawn")
        effects.down, before = None, len(effects.calls)
        done = list_results(env)

        options = {"new_id": "fork"} if "fork" in how else {"with_children": "children" in how}
        with without_answers():
            rerun = await env.client.rerun("drawn", code=DryReplay(*workflows) if "code" in how else None, **options)
        asked = await answer_all(env, rerun.execution.execution_id)
        result = await env.client.result(rerun.execution.execution_id, timeout=60)

        head, log = await read_log(env, rerun.execution.execution_id)
        assert result["values"] == values
        assert (await read_log(env, rerun.of.execution_id))[1] == old_log
        await in_callback(lambda: check_same_replay(workflows[0], Recording(head, result, log)))
        check_steps(rerun.preview, old_log, log)
        check_keys(effects.calls, before, down, is_fork="fork" in how)
        assert asked <= {effect.name for effect in rerun.preview.asks}
        assert done.isdisjoint(tag for _, tag, _ in effects.calls[before:])
        await assert_consistent(env.memory)


def locate_op(program, tag):
    """Return the innermost part of the program that runs the step with this tag."""
    _, place, *path = map(int, tag.split("."))
    op = program[place]
    while len(path) >= 2 and isinstance(op[1], list):
        branch, place, *path = path
        op = op[1][branch][place]
    return op


def list_results(env):
    """Return the recorded results of the steps of all executions, which are their tags."""
    logs = env.memory.rows.log.values()
    return {form["result"] for log in logs for form in list_steps(log, "STEP_COMPLETED").values()}


async def answer_all(env, execution_id):
    """Keep whatever the run and its children ask about, until it has ended. Return the names that the run asked."""
    asked = set()
    for _ in range(600):
        if (await env.client.get(execution_id)).ended:
            break
        for head in [head async for head in env.client.list(statuses=["parked"]) if head.display_status == "blocked"]:
            name = locate_question(head.waits)
            assert name is not None, head.waits
            asked.update([name] if head.execution_id == execution_id else [])
            await env.client.resume(head.execution_id, keep=[name])
        await asyncio.sleep(0.1)
    return asked


def check_steps(preview, old_log, log):
    """Kept results are unchanged, and of the old steps exactly the previewed ones run again."""
    kept, again, behind = (
        {effect.id for effect in effects if effect.type == "step"}
        for effects in (preview.kept, preview.again, preview.behind)
    )
    place = next(event.seq for event in log if event.kind == "EXECUTION_RERUN")
    ends = [list_steps(each, "STEP_COMPLETED") | list_steps(each, "STEP_FAILED") for each in (old_log, log)]
    began = list_steps(old_log, "STEP_STARTED").keys()
    assert began == kept | again | behind
    assert all(ends[0][step].get("result") == ends[1][step].get("result") for step in kept)
    ran = {step for step, form in list_steps(log[place:], "STEP_STARTED").items() if "kept" not in form}
    assert began & ran == (again | behind) - {effect.id for effect in preview.asks}
    assert preview.twice == tuple(effect for effect in (*preview.again, *preview.behind) if effect.type == "emit")


def check_keys(calls, before, down, *, is_fork):
    """No key belongs to two effects. The failed step keeps its key, unless it is in a fork."""
    tags = defaultdict(set)
    for _, tag, key in calls:
        tags[key].add(tag)
    assert all(len(each) == 1 for each in tags.values())
    if is_fork:
        assert {key for _, _, key in calls[:before]}.isdisjoint(key for _, _, key in calls[before:])
    elif ("drawn", down) in {call[:2] for call in calls}:
        assert len({key for _, tag, key in calls if tag == down}) == 1


@LAWS
@given(programs, st.integers(0, 1 << 30))
def test_rerun_after_any_failure_returns_what_the_program_would_have(program, seed):
    """I67: each way to rerun gets a failure of its own, drawn from all steps of the program and of its children."""
    values, tags = run_virtually(lambda: play_without_failure(program))
    rng = Random(seed)
    for how in ("plain", rng.choice(["code children", "code", "children", "fork", "fork code"])):
        run_virtually(lambda how=how: check_rerun(program, values, rng.choice(tags), how))
