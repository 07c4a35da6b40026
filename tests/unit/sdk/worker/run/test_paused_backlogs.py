"""A backlog that delays other work: `loom why` names it, and a pause lets the other work pass."""
# ruff: noqa: D103 - jobs and tests are named by what they do

import asyncio
import re
from dataclasses import replace
from functools import partial

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.explain import full_workers
from loom.kernel.store.pauses import name_paused_workflows
from loom.worker.run.pause_list import PauseList
from tests.fixtures.cli.in_process import run_command
from tests.fixtures.cli.shell import Shell
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import list_statuses, now, on_loom, start_many

BACKLOG = 30
CALL_S = 0.1


@loom.job
async def newsletter() -> None:
    await asyncio.sleep(100)


@loom.job
async def mail() -> None:
    pass


def slow_down(env):
    """Let each call of the store take some time, and no poll wait for work. Return the polls from now on."""

    async def ask(call):
        if isinstance(call, c.ClaimRunnable):
            polls.append(call)
            call = replace(call, wait_ms=0)
        await asyncio.sleep(CALL_S)
        return await working(call)

    polls, working, env.memory.ask = [], env.memory.ask, ask
    return polls


# A pause.


@pytest.mark.parametrize("has_conveyor", [False, True])
@pytest.mark.parametrize("scope", ["workflow", "step"])
@on_loom
async def test_a_mail_passes_a_paused_backlog_that_still_gets_its_holds(env, scope, has_conveyor):
    """I78: only a claim stops a timeout, so the worker must go on claiming the backlog."""
    await env.client.pause(**{scope: "newsletter"})
    backlog = await start_many(env, BACKLOG, newsletter.options(timeout=30))
    urgent = await env.client.start(mail)
    slow_down(env)
    env.work(newsletter, mail, concurrency=1, idle_ms=1_000)._has_conveyor = has_conveyor
    began_at = now()

    await urgent.result()

    assert now() - began_at < 30 * CALL_S
    await asyncio.sleep(60)
    assert await list_statuses(env, backlog) == {"parked"}


@pytest.mark.parametrize("end", ["unpause", "duration", "cancel after unpause"])
@on_loom
async def test_live_jobs_wait_for_no_turn_of_a_cancelled_backlog(env, end):
    """The first job is live, so the cancelled ones aren't at the front. Their turns would take 30 s."""
    count = 300 if end == "duration" else 30  # a pause that ends by itself wakes ten each second
    env.work(mail)
    await env.client.pause(step="mail", duration=100 if end == "duration" else None)
    ends_at = now() + 100
    first, *backlog = await start_many(env, 1 + count, mail)
    await asyncio.sleep(10)
    later = await start_many(env, 2, mail)
    await asyncio.sleep(10)

    if end == "cancel after unpause":
        await env.client.unpause(step="mail", rate=1)
        ends_at = now()
    for each in backlog:
        await each.cancel()
    await asyncio.sleep(1)
    if end == "unpause":
        assert re.search(r"^step mail .* 3\b *$", await run_command(env.client.store, "pause"), re.MULTILINE)
        assert "has held 3 executions" in await run_command(env.client.store, "needs")
        assert "wake 3 executions" in await run_command(env.client.store, "unpause", "--step", "mail", "--rate", "1")
        ends_at = now()
    for each in (first, *later):
        await each.result()

    assert now() - ends_at < 20


@on_loom
async def test_an_idle_worker_polls_for_all_its_workflows_during_a_pause(env):
    await env.client.pause(workflow="newsletter")
    await env.client.start(newsletter)
    polls = slow_down(env)
    env.work(newsletter, mail, idle_ms=1_000)
    await asyncio.sleep(10)
    polls.clear()

    await asyncio.sleep(10)

    assert {len(each.workflows) for each in polls} == {2}


@on_loom
async def test_a_worker_does_not_rest_after_a_poll_that_has_left_work_out(env):
    await env.client.pause(workflow="newsletter")
    env.work(newsletter, mail, idle_ms=60_000)

    for _ in range(3):
        execution = await env.client.start(newsletter)
        await asyncio.sleep(0.2)

        assert await list_statuses(env, [execution]) == {"parked"}


def test_a_pause_names_the_children_of_a_step_on_another_queue_and_no_execution():
    pauses = [
        c.Pause(namespace="default", number=1, scope=scope, name=name, since=0)
        for scope, name in (("step", "send"), ("execution", "mail"))
    ]

    assert name_paused_workflows(pauses) == {"send", "step:send"}


# The advice.


async def ask_why(env, first=newsletter, waiting=mail, copies=BACKLOG):
    """Return why an execution waits behind so many copies of `first`, while a newsletter has the only place."""

    async def ask(call):
        if isinstance(call, c.ClaimRunnable) and call.cancelled:
            return c.Claims(items=())  # without such polls, a delayed execution also finds the worker full
        return await working(call)

    working, env.memory.ask = env.memory.ask, ask
    env.work(newsletter, mail, concurrency=1)
    await env.client.start(newsletter)
    await asyncio.sleep(2)
    await start_many(env, copies, first)
    await asyncio.sleep(0.1)
    execution = await env.client.start(waiting)
    await asyncio.sleep(70)
    return await env.client.why(execution.id)


def read_backlog(why):
    (reason,) = (each for each in why.reasons if each.code == "workers-full")
    return reason.key


@on_loom
async def test_why_names_the_backlog_and_advises_a_pause(env):
    why = await ask_why(env)

    assert why.sentence.endswith("is full on the queue default, where a backlog of newsletter comes first.")
    assert "a `group` or a lower `priority`" in why.next
    shell = Shell()
    shell.store = env.memory
    assert "loom pause --workflow newsletter" in (await shell("why", why.head.execution_id)).out


NO_BACKLOGS = {
    "few": {"copies": 3},
    "its own workflow": {"waiting": newsletter},
    "a lower priority": {"first": newsletter.options(priority=-1)},
    "another group": {"first": newsletter.options(group="bulk")},
    "a delay": {"waiting": mail.options(delay=600)},
    "no worker": {"first": loom.workflow_ref("removed")},
}


@pytest.mark.parametrize("case", NO_BACKLOGS)
@on_loom
async def test_why_advises_no_pause_that_would_not_help(env, case):
    why = await ask_why(env, **NO_BACKLOGS[case])

    assert read_backlog(why) is None


@on_loom
async def test_why_advises_no_second_pause(env):
    """The newsletter that has begun before the pause keeps the place."""
    id = (await ask_why(env)).head.execution_id

    await env.client.pause(step="newsletter")

    assert read_backlog(await env.client.why(id)) is None


PASSES = partial(test_a_mail_passes_a_paused_backlog_that_still_gets_its_holds, scope="step", has_conveyor=False)
USELESS = test_why_advises_no_pause_that_would_not_help
MUTANTS = (
    (loom.Worker._poll, "if pauses.may_hold", "if False", PASSES),
    (
        loom.Worker._poll,
        "if past_pauses and",
        "if False and",
        test_a_worker_does_not_rest_after_a_poll_that_has_left_work_out,
    ),
    (
        PauseList.narrow_poll,
        " or _time() >= self._fresh_until",
        "",
        test_an_idle_worker_polls_for_all_its_workflows_during_a_pause,
    ),
    (full_workers.add_cause, "(head.not_before or 0) > now", "False", partial(USELESS, case="a delay")),
    (full_workers._list_backlogs, "BACKLOG_MIN", "1", partial(USELESS, case="few")),
    (full_workers._locate_backlog, "not view.busy(first, now)", "False", partial(USELESS, case="no worker")),
    (full_workers._goes_before, ") > (", ") < (", partial(USELESS, case="a lower priority")),
    (full_workers._goes_before, "other.group != head.group", "False", partial(USELESS, case="another group")),
    (full_workers._locate_backlog, "list_lineage(view, head)", "()", partial(USELESS, case="its own workflow")),
    (full_workers._locate_backlog, "if first.workflow in", "if None in", test_why_advises_no_second_pause),
)


@pytest.mark.exhaustive(every=4)
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
