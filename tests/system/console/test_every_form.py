"""A second operator changes what a form has shown, before the first one confirms it."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio
import secrets
from collections.abc import Callable
from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

import loom
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually
from loom_event_store.console.actions.routes import ALL
from tests.fixtures.console_forms import browse, make_app, open_sheet
from tests.fixtures.console_replicas import await_next_moment, open_replicas
from tests.fixtures.waiting import until

ACTIONS = "/console/actions/default"
OF_PAUSE = {"scope": "workflow", "name": "order"}
OF_RUN = {"id": "w"}
OF_STEP = {"id": "w", "step": "0/ship/0"}
OF_ALL = {"group": "workflow=order"}
CHANGED = "Not done: somebody has changed this after you were asked"
DAY_S = 86_400


@loom.step
async def refund() -> None:
    pass


@loom.step
async def charge() -> None:
    pass


@loom.step
async def quote() -> int:
    return 1


@loom.step(retry=loom.Retry(1_000, initial=DAY_S, cap=DAY_S))
async def ship() -> None:
    raise RuntimeError("the carrier is down")


@loom.workflow
async def order(ctx: loom.Context, way: str = "wait") -> None:
    match way:
        case "approve":
            await ctx.approval("pay")
        case "spend":
            ctx.budget(5, "usd")
        case "owe":
            await charge.options(undo=refund)()
        case "retry":
            await ship()
        case "sleep":
            await ctx.sleep(DAY_S)
        case "block":
            raise KeyError(way)
        case "fail":
            raise loom.Fatal(f"{await quote()} is too much")
    await ctx.receive("go")


async def settle(site):
    """Wait until the worker has nothing to do."""
    return await until(lambda: site.client.get("w"), lambda head: head.ended or head.park_seq is not None)


def start(way="wait"):
    async def act(site):
        await site.client.start(order.options(id="w", if_exists="replace"), way)
        await settle(site)

    return act


def use_client(method, *arguments, **options):
    async def act(site):
        await getattr(site.client, method)("w", *arguments, **options)
        await settle(site)

    return act


def ask_store(call, **members):
    async def act(site):
        await await_next_moment(site.store)  # or a new pause might have the time of the old one
        return await site.store.ask(call(namespace="default", **members))

    return act


async def await_workflow(site):
    await until(lambda: ask_store(c.ListWorkflows)(site), lambda found: found.items)


async def start_delayed(site):
    await site.client.start(order.options(id="w", if_exists="replace", delay=DAY_S))


async def start_quarantined(site):
    """Lose the execution's owners, in a queue that has no worker."""

    async def lose_owner():
        grant = {"grant_secret": secrets.token_hex(16), "owner": secrets.token_hex(4), "ttl_ms": 250}
        await ask_store(c.ClaimRunnable, queue="lost", workflows=("order@0",), max=1, **grant)(site)
        return (await site.client.get("w")).awaits_trial

    await site.client.start(order.options(id="w", queue="lost"))
    await until(lose_owner)


async def set_schedule(site):
    await site.client.schedule("daily", loom.Every(DAY_S), order)


async def name_budget(site):
    (budget,) = (await ask_store(c.ListBudgets, execution_id="w")(site)).items
    return {"id": "w", "key": budget.id}


async def change_budget(site):
    await ask_store(c.SetBudget, budget_id=(await name_budget(site))["key"], amount="9")(site)


@dataclass
class Story:
    """What happens `before` a form is opened and `meanwhile`, its `query`, and what the page then `says`."""

    before: list[Callable]
    query: dict | Callable
    meanwhile: list[Callable]
    says: str = "Not done: "
    typed: dict = field(default_factory=dict)


pause_queue, resume_queue = ask_store(c.PauseQueue, queue="mail"), ask_store(c.ResumeQueue, queue="mail")
pause_schedule, resume_schedule = ask_store(c.PauseSchedule, name="daily"), ask_store(c.ResumeSchedule, name="daily")
terminate, rerun, resume = use_client("terminate"), use_client("rerun"), use_client("resume")
complete = use_client("send", "go")
give_result = use_client("resume", results={"0/ship/0": None})
set_pause = ask_store(c.SetPause, **OF_PAUSE)
DAILY, MAIL = {"name": "daily"}, {"name": "mail"}

WITH_FACTS = {
    "pause": Story([], OF_PAUSE, [ask_store(c.SetPause, **OF_PAUSE, duration_ms=60_000)], CHANGED, {"minutes": "120"}),
    "unpause": Story([set_pause], OF_PAUSE, [ask_store(c.SetPause, **OF_PAUSE, reason="fraud")], CHANGED),
    "pause-queue": Story([], MAIL, [pause_queue], CHANGED),
    "resume-queue": Story([pause_queue], MAIL, [resume_queue, pause_queue], CHANGED),
    "pause-schedule": Story([set_schedule], DAILY, [ask_store(c.PauseSchedule, **DAILY, reason="audit")], CHANGED),
    "resume-schedule": Story([set_schedule, pause_schedule], DAILY, [resume_schedule, pause_schedule], CHANGED),
    "run-schedule": Story([set_schedule], DAILY, [pause_schedule], CHANGED),
    "set-budget": Story([start("spend")], name_budget, [change_budget], CHANGED, {"amount": "7"}),
}
STORIES = WITH_FACTS | {
    "start": Story([await_workflow], {"workflow": "order"}, [start()], "Execution ID is taken", OF_RUN),
    "decide": Story([start("approve")], {**OF_RUN, "key": "pay"}, [use_client("decide", "pay", False)], "too late"),
    "dismiss": Story(
        [start("owe"), terminate], OF_RUN, [use_client("dismiss", reason="paid back")], typed={"reason": "void"}
    ),
    "send": Story([start()], OF_RUN, [terminate, start()], typed={"name": "go"}),
    "cancel": Story([start()], OF_RUN, [terminate, start()]),
    "terminate": Story([start()], OF_RUN, [terminate, start()]),
    "lift": Story([start_quarantined], OF_RUN, [terminate, start()]),
    "run-now": Story([start_delayed], OF_RUN, [terminate, start_delayed]),
    "resume": Story([start("block")], OF_RUN, [resume]),
    "rerun": Story([start("fail")], OF_RUN, [rerun]),
    "replace-result": Story([start("fail")], {**OF_RUN, "step": "0/quote/0"}, [rerun], typed={"result": "2"}),
    "undo": Story([start("owe"), terminate], OF_RUN, [use_client("dismiss", reason="paid back")]),
    "repeat": Story([start("retry")], OF_STEP, [give_result]),
    "give-result": Story([start("retry")], OF_STEP, [give_result]),
    "wake": Story([start("sleep")], {**OF_RUN, "timer": "0/sleep/0"}, [use_client("resume", wake="sleep")]),
    "send all": Story([start()], OF_ALL, [terminate, start()], "Sent the message to 0 executions", {"name": "go"}),
    "cancel all": Story([start()], OF_ALL, [complete, start()], "cancellation of 0 executions"),
    "terminate all": Story([start()], OF_ALL, [complete, start()], "Terminated 0 executions"),
    "resume all": Story([start("block")], OF_ALL, [resume], "Resumed 0 executions"),
    "rerun all": Story([start("fail")], OF_ALL, [rerun], "Reran 0 executions"),
}


async def open_form(site, name):
    story = STORIES[name]
    for act in story.before:
        await act(site)
    query = await story.query(site) if callable(story.query) else story.query
    return await open_sheet(site.http, f"{ACTIONS}/{name.removesuffix(' all')}", **query)


async def read_runs(site):
    heads = (await ask_store(c.ListExecutions)(site)).items
    return [(head.incarnation, head.last_seq, head.token, head.not_before) for head in heads]


async def check_refusal(site, name):
    story = STORIES[name]
    form = await open_form(site, name)
    for act in story.meanwhile:
        await act(site)
    runs = await read_runs(site)

    refusal = await form.press(typed=story.typed)

    assert story.says in refusal.text
    assert await read_runs(site) == runs
    if name in WITH_FACTS:
        assert "Not done" not in (await refusal.press(typed=story.typed)).text


def play(scene, name):
    async def main():
        async with Loom() as env, browse(make_app(env.memory)) as http:
            env.work(order)
            await scene(SimpleNamespace(client=env.client, store=env.memory, http=http), name)
            env.memory.noticed.update(head.execution_id for head in env.memory.rows.heads.values())

    run_virtually(main)


def test_each_form_has_a_story():
    assert {each.verb.name for each in ALL} == {name.removesuffix(" all") for name in STORIES}
    assert {each.verb.name for each in ALL if each.has_facts} == WITH_FACTS.keys()


@pytest.mark.parametrize("name", STORIES)
def test_a_form_changes_nothing_after_a_colleague_s_change(name):
    play(check_refusal, name)


@pytest.mark.exhaustive(every=29)
@pytest.mark.parametrize("name", STORIES)
async def test_that_holds_with_two_replicas(postgres, name):
    async with open_replicas(postgres) as site, loom.embedded(site.database.owner, [order]) as site.client:
        await check_refusal(site, name)


@pytest.mark.parametrize("name", STORIES)
def test_neither_time_nor_a_double_click_refuses_a_form(name):
    async def scene(site, name):
        story = STORIES[name]
        form = await open_form(site, name)
        await asyncio.sleep(3600)

        pages = [*await asyncio.gather(form.press(typed=story.typed), form.press(typed=story.typed))]
        pages.append(await form.press(typed=story.typed))

        assert [(page.status, page.url) for page in pages] == [(200, pages[0].url)] * 3
        assert story.says not in pages[0].text

    play(scene, name)
