"""`client.steps` and its route give each step's state, attempts, times and outcome."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress
from dataclasses import asdict

import pytest

import loom
from loom.client import timelines
from loom.errors import NotFound
from loom.kernel.explain.timeline import present
from loom_event_store.clients import steps as route
from tests.fixtures.console_forms import browse, make_app
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom
from tests.fixtures.sdk.codecs import Reversed

STEPS = "/v1/namespaces/default/executions/w/steps"
HOURLY = loom.Retry(3, initial=3600, cap=3600)


@loom.step(label=lambda fails: f"{fails} failures")
async def charge(fails):
    await asyncio.sleep(2)
    if loom.this_step().attempt <= fails:
        raise OSError(f"no answer to attempt {loom.this_step().attempt}")
    return {"cents": 1194, "receipt": "x" * 300}


@loom.step(queue="carrier")
async def ship():
    return "parcel"


@loom.workflow
async def order(ctx):
    await charge(1)
    with suppress(loom.StepFailed):
        await charge.options(retry=loom.Retry(2))(9)
    await ship()
    await ctx.sleep(1)
    with suppress(TimeoutError):
        async with ctx.timeout(60):
            await charge.options(retry=HOURLY)(9)
    await charge.options(retry=HOURLY)(9)


@loom.workflow
async def blocked(ctx):
    await charge.options(retry=loom.Retry(2, then="block"))(9)


@loom.workflow
async def thrifty(ctx):
    ctx.budget(1, "usd", then="raise")
    await charge.options(reserve={"usd": 1})(0)
    await charge.options(reserve={"usd": 1})(0)


@loom.workflow
async def renewed(ctx, again=True):
    await charge(0)
    await charge(0)
    await ctx.receive("go")
    if again:
        ctx.continue_as_new(False)


async def read_after(env, seconds, workflow=order):
    env.work(workflow, ship)
    await env.client.start(workflow.options(id="w"))
    await asyncio.sleep(seconds)
    return [step async for step in env.client.steps("w")]


@on_loom
async def test_each_step_has_its_state_attempts_and_outcome(env):
    steps = await read_after(env, 300)

    assert [step.id for step in steps] == ["0/charge/0", "0/charge/1", "0/ship/0", "0/charge/2", "0/charge/3"]
    assert [step.state for step in steps] == ["completed", "failed", "completed", "unfinished", "retrying"]
    assert [step.attempts for step in steps] == [2, 2, None, 1, 1]
    paid, failed, shipped, _, retrying = steps
    assert paid.label == "1 failures"
    assert paid.result == {"cents": 1194, "receipt": "x" * 300}
    assert paid.error is None
    assert paid.ended_at - paid.began_at >= 4000
    assert failed.error == "OSError: no answer to attempt 2"
    assert shipped.result == "parcel"
    assert (await env.client.get(shipped.child)).queue == "carrier"
    assert retrying.error == "OSError: no answer to attempt 1"
    assert retrying.ended_at is None
    assert retrying.retry_at > retrying.began_at + 1_000_000


@pytest.mark.parametrize(("seconds", "state", "attempts"), [(1, "running", 1), (60, "blocked", 2)])
@on_loom
async def test_open_step_counts_the_attempts_that_have_begun(env, seconds, state, attempts):
    [step] = await read_after(env, seconds, blocked)

    assert step.state == state
    assert step.attempts == attempts
    assert step.retry_at is None


@on_loom
async def test_step_that_a_budget_refuses_has_no_attempt(env):
    _, refused = await read_after(env, 300, thrifty)

    assert refused.error.startswith("BudgetUsedUp")
    assert refused.attempts == 0


@on_loom
async def test_client_decodes_the_results_and_the_route_leaves_them(env):
    env.client = loom.Client(env.memory, codec=Reversed())

    steps = await read_after(env, 60, renewed)

    assert steps[0].result["cents"] == 1194
    async with browse(make_app(env.memory)) as http:
        assert list((await http.get(STEPS)).json()["items"][0]["result"]) == ["loom.coded"]


@on_loom
async def test_unknown_id_is_not_found(env):
    with pytest.raises(NotFound):
        await anext(env.client.steps("w"))
    async with browse(make_app(env.memory)) as http:
        assert (await http.get(STEPS)).status_code == 404


@on_loom
async def test_route_has_the_same_steps_in_pages(env):
    steps = await read_after(env, 300)

    async with browse(make_app(env.memory)) as http:
        first = (await http.get(STEPS, params={"limit": 3})).json()
        second = (await http.get(STEPS, params={"cursor": first["cursor"]})).json()
        assert (await http.get(STEPS, params={"cursor": "3"})).status_code == 400

    assert len(first["items"]) == 3
    assert first["items"] + second["items"] == [asdict(step) for step in steps]
    assert second["cursor"] is None


@on_loom
async def test_page_ends_early_after_large_results(env):
    await read_after(env, 60, renewed)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(route, "PAGE_CHARS", 300)
        async with browse(make_app(env.memory)) as http:
            page = (await http.get(STEPS)).json()

    assert len(page["items"]) == 1
    assert page["cursor"] is not None


@on_loom
async def test_cursor_of_an_earlier_run_is_refused(env):
    await read_after(env, 60, renewed)
    async with browse(make_app(env.memory)) as http:
        cursor = (await http.get(STEPS, params={"limit": 1})).json()["cursor"]

        await env.client.send("w", "go")
        await asyncio.sleep(60)

        assert (await http.get(STEPS, params={"cursor": cursor})).json().get("code") == "gone"


MUTANTS = {
    "a step that a timeout has left behind seems to retry": (
        (present._end_given_up, "row.command not in needed", "False"),
        test_each_step_has_its_state_attempts_and_outcome,
    ),
    "a refusal is an attempt": (
        (timelines._count_attempts, "if has_run else", "if True else"),
        test_step_that_a_budget_refuses_has_no_attempt,
    ),
    "a page mixes two runs": (
        (route.list_steps, "run != head.incarnation", "False"),
        test_cursor_of_an_earlier_run_is_refused,
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    change, test = MUTANTS[name]

    with rewrite_in_place(*change), pytest.raises(AssertionError):
        test()
