"""PydanticAI agents as its manual writes them: they behave as without Loom, also after a replay, or Loom refuses."""

import asyncio
import sqlite3
import threading
from contextlib import closing
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest
from pydantic import BaseModel, ConfigDict, Field, RootModel
from pydantic.alias_generators import to_camel
from pydantic_ai import (
    Agent,
    BinaryContent,
    CustomEvent,
    ModelRetry,
    RunContext,
    ToolReturn,
    UsageLimitExceeded,
    UsageLimits,
)
from pydantic_ai.capabilities import Hooks, PrepareTools, ProcessHistory
from pydantic_ai.messages import ModelResponse, TextPart, ToolCallPart, ToolReturnPart
from pydantic_ai.models.function import FunctionModel
from pydantic_ai.models.test import TestModel
from pydantic_ai.usage import RequestUsage

import loom
from loom.agents.pydantic_ai import LoomDurability
from tests.fixtures.sdk.agent_runs import check_same_as_without_loom, run_in_loom


@pytest.fixture(autouse=True)
def forbid_warnings_about_values(caplog):
    """The adapters' steps return plain JSON, so users get no warning that they can't act on."""
    yield
    assert [record.message for record in caplog.get_records("call") if record.name.startswith("loom.client")] == []


def list_returns(messages):
    """Return the results of tools in a conversation."""
    return [part for message in messages for part in message.parts if isinstance(part, ToolReturnPart)]


def quote_results(messages, info):
    """Answer with the texts that the model got from tools."""
    return "; ".join(part.model_response_str() for part in list_returns(messages)) or "done"


def make_agent(*turns, answer=quote_results, tokens=1, capabilities=(), **options):
    """Return an agent whose model calls these tools, each turn's in parallel, and then answers."""

    async def think(messages, info):
        turn = sum(isinstance(message, ModelResponse) for message in messages)
        calls = turns[turn] if turn < len(turns) else []
        parts = [ToolCallPart(name, args, f"{name}-{turn}-{nth}") for nth, (name, args) in enumerate(calls)]
        return ModelResponse(parts or [TextPart(answer(messages, info))], usage=RequestUsage(output_tokens=tokens))

    return Agent(FunctionModel(think), name="shop", capabilities=[*capabilities, LoomDurability()], **options)


def ask(agent, **options):
    """Return a program that runs the agent."""

    async def program():
        return (await agent.run("hello", **options)).output

    return program


# Functions that aren't async.


def test_instructions_prompts_validators_and_history_processors_may_be_sync():
    """PydanticAI would run them in threads, which a workflow function doesn't have."""

    def shorten(messages):
        return messages[-3:]

    def describe(messages, info):
        return f"{info.instructions} {[part.content for part in messages[0].parts]} {len(messages)}"

    agent = make_agent(answer=describe, capabilities=[ProcessHistory(shorten)], deps_type=str)

    @agent.instructions
    def name_user(ctx: RunContext[str]) -> str:
        return f"The user is {ctx.deps}."

    @agent.system_prompt
    def be_brief() -> str:
        return "Be brief."

    @agent.output_validator
    def insist(ctx: RunContext[str], output: str) -> str:
        if not ctx.retry:
            raise ModelRetry("once more")
        return output.upper()

    assert check_same_as_without_loom(ask(agent, deps="Ada")) == "THE USER IS ADA. ['BE BRIEF.', 'HELLO'] 3"


def test_prepare_functions_hooks_and_output_functions_may_be_sync():
    """Hooks are part of the workflow, so they may change `deps`."""
    hooks = Hooks()

    @hooks.on.before_run
    def begin(ctx):
        ctx.deps.append("begin")

    @hooks.on.after_tool_execute
    def note(ctx, *, call, tool_def, args, result):
        ctx.deps.append(f"{tool_def.description} {result}")
        return result

    @hooks.on.after_run
    def end(ctx, *, result):
        ctx.deps.append("end")
        return result

    def describe(ctx, tool):
        return replace(tool, description="counts")

    def shout(ctx, tools):
        return [replace(tool, description=tool.description.upper()) for tool in tools]

    def check(ctx: RunContext[list], text: str) -> None:
        assert text == "tea"

    def finish(ctx: RunContext[list], total: int) -> int:
        return total * 2

    turns = [("count", {"text": "tea"})], [("final_result", {"total": 3})]
    agent = make_agent(*turns, capabilities=[hooks, PrepareTools(shout)], output_type=finish)

    @agent.tool_plain(prepare=describe, args_validator=check)
    def count(text: str) -> int:
        return len(text)

    async def program():
        seen = []
        return [(await agent.run("hello", deps=seen)).output, seen]

    assert check_same_as_without_loom(program) == [6, ["begin", "COUNTS 3", "end"]]


def test_a_sync_function_that_runs_before_loom_can_keep_it_from_a_thread_is_named():
    """A hook around the whole run begins before `LoomDurability` does."""
    hooks = Hooks()

    @hooks.on.run
    def surround(ctx, *, handler):
        return handler()

    [blocked] = run_in_loom(ask(make_agent(capabilities=[hooks])))

    assert f"surround ({__file__}:" in blocked.reason
    assert "write `async def`" in blocked.reason


def test_sync_tools_run_in_threads_and_never_block_the_workers_loop():
    """Each call returns only when all three are running: the agent's own, a delegate's, and one in a user's step."""
    together = threading.Barrier(3, timeout=20)
    agent = make_agent([("meet", {}), ("delegate", {}), ("delegate_in_step", {})])
    helper = make_agent([("meet", {})])

    def meet() -> bool:
        together.wait()
        return asyncio._get_running_loop() is None

    agent.tool_plain(meet)
    helper.tool_plain(meet)

    @agent.tool_plain
    async def delegate() -> str:
        return await ask(helper)()

    @agent.tool_plain(durable=False)
    async def delegate_in_step() -> str:
        return await loom.step(retry=None)(delegate)()

    assert run_in_loom(ask(agent)) == ["true; true; true"]


# What a tool changes.


@dataclass
class Shop:
    cart: list[str] = field(default_factory=list)
    database: Any = None


def make_shop(locate_cart=lambda deps: deps.cart, **options):
    """Return a program that fills a cart while it looks up a price, and then checks out with an approval."""
    turns = [("add", {"item": "tea"}), ("add", {"item": "milk"}), ("price", {})], [("check_out", {})]
    agent = make_agent(*turns, deps_type=Shop)

    @agent.tool(**options)
    async def add(ctx: RunContext[Shop], item: str) -> str:
        locate_cart(ctx.deps).append(item)
        return item

    @agent.tool
    async def price(ctx: RunContext[Shop]) -> int:
        await asyncio.sleep(0.01)
        return 3

    @agent.tool(requires_approval=True)
    async def check_out(ctx: RunContext[Shop]) -> list[str]:
        return locate_cart(ctx.deps)

    return lambda: ask(agent, deps=Shop())()


FULL_CART = 'tea; milk; 3; ["tea","milk"]'


def test_a_tool_that_changes_deps_blocks_the_execution_until_it_keeps_its_data_elsewhere():
    """The cart would be empty after the approval."""
    database = []

    blocked, fixed = run_in_loom(make_shop(), make_shop(lambda deps: database))

    assert "the change of deps.cart by the tool add" in blocked.reason
    assert "`durable=False`" in blocked.reason
    assert fixed == FULL_CART


@pytest.mark.parametrize("crashes", [False, True])
def test_a_tool_that_is_part_of_the_workflow_may_change_deps_while_other_tools_run(crashes):
    """The step `price` is running while the cart changes, and must not get the blame."""
    assert run_in_loom(make_shop(durable=False), crashes=crashes) == [FULL_CART]


@pytest.mark.parametrize("error", [None, ModelRetry("try again"), OSError("no network")])
@pytest.mark.parametrize("name", ["deps", "metadata"])
def test_a_change_is_refused_at_once_however_the_tool_ends(name, error):
    """Another attempt would repeat the tool's effects, and be refused again."""
    agent, calls = make_agent([("remember", {})]), []

    @agent.tool
    def remember(ctx: RunContext[dict]) -> None:
        calls.append(1)
        getattr(ctx, name)["seen"] = True
        if error:
            raise error

    [blocked] = run_in_loom(ask(agent, deps={}, metadata={"seen": False}))

    assert f"the change of {name} by the tool remember" in blocked.reason
    assert len(calls) == 1


def test_parallel_tools_share_the_clients_in_deps():
    """A connection can't be copied or serialized, and what it counts isn't the run's data."""

    class Database:
        def __init__(self, connection):
            self.connection, self.lock, self.queries = connection, threading.Lock(), 0

    agent = make_agent([("double", {"number": number}) for number in range(3)], deps_type=Shop)

    @agent.tool
    def double(ctx: RunContext[Shop], number: int) -> int:
        with ctx.deps.database.lock:
            ctx.deps.database.queries += 1
            return ctx.deps.database.connection.execute("select 2 * ?", [number]).fetchone()[0]

    with closing(sqlite3.connect(":memory:", check_same_thread=False)) as connection:
        database = Database(connection)
        assert check_same_as_without_loom(ask(agent, deps=Shop(database=database))) == "0; 2; 4"
    assert database.queries >= 9


def make_delegating(*turns):
    """Return an agent whose tool `research` uses 1,000 tokens of the run."""
    agent, helper = make_agent(*turns), make_agent(tokens=1000)

    @agent.tool
    async def research(ctx: RunContext[None], doubts: bool = False) -> str:
        await helper.run("look it up", usage=ctx.usage)
        ctx.usage.incr(RequestUsage(details={"searches": 1}, cost=Decimal("0.1")))
        if doubts:
            raise ModelRetry("ask something else")
        return "found"

    return agent


def test_the_usage_of_parallel_delegates_counts_once():
    """So does that of a tool which asks the model to try again."""
    agent = make_delegating([("research", {}), ("research", {})], [("research", {"doubts": True})])

    async def program():
        usage = (await agent.run("hello")).usage
        return [usage.output_tokens, usage.requests, usage.tool_calls, usage.details, str(usage.cost)]

    assert check_same_as_without_loom(program) == [3003, 6, 2, {"searches": 3}, "0.3"]


@pytest.mark.parametrize("turns", [[[("research", {})]] * 2, [[("research", {})] * 2]], ids=["in turn", "parallel"])
def test_a_run_of_2000_tokens_never_passes_a_limit_of_1500(turns):
    """A replay doesn't run the delegates."""
    agent = make_delegating(*turns)

    async def program():
        try:
            return await ask(agent, usage_limits=UsageLimits(total_tokens_limit=1500))()
        except UsageLimitExceeded:
            return "stopped"

    assert check_same_as_without_loom(program) == "stopped"


def test_usage_counts_only_the_attempt_that_is_recorded():
    """A replay knows nothing of the others."""
    agent = make_agent([("flaky", {})])

    @agent.tool
    async def flaky(ctx: RunContext[None]) -> None:
        ctx.usage.output_tokens += 100
        if loom.this_step().attempt == 1:
            raise ConnectionRefusedError("no network")

    async def program():
        return (await agent.run("hello")).usage.output_tokens

    assert run_in_loom(program) == run_in_loom(program, crashes=True) == [102]


@dataclass(kw_only=True)
class ProgressEvent(CustomEvent):
    """An event of a tool."""

    percent: int


def test_the_workflow_gets_the_events_of_a_tool_at_the_same_point_in_a_replay():
    """If it got them while the tool runs, the step that it calls for them would precede its cause in the log."""
    agent = Agent(TestModel(), name="shop", capabilities=[LoomDurability()])

    @agent.tool
    async def pack(ctx: RunContext[None]) -> None:
        await ctx.emit(ProgressEvent(percent=50))
        await asyncio.sleep(0.02)

    @agent.tool_plain
    async def weigh() -> None:
        await asyncio.sleep(0.01)

    @loom.step
    async def publish(percent: int) -> str:
        return f"{percent} %"

    async def program():
        published = []

        async def handle(ctx, events):
            published.extend([await publish(each.percent) async for each in events if isinstance(each, ProgressEvent)])

        await agent.run("hello", event_stream_handler=handle)
        return published

    assert check_same_as_without_loom(program) == ["50 %"]


# What the model sees.


class Refund(BaseModel):
    model_config = ConfigDict(alias_generator=to_camel)
    amount_cents: int
    note: str = Field("late", serialization_alias="Reason")
    secret: str = Field("hidden", exclude=True)


@dataclass
class Receipt:
    refund: Refund
    day: date


REFUND = Refund(amountCents=1900)
PICTURE = BinaryContent(b"\x89PNG\xff", media_type="image/png")
RESULTS = {
    "aliases": REFUND,
    "nested": {"z": [Receipt(REFUND, date(2027, 1, 2))], "a": {200: REFUND}},
    "list": [REFUND, "text", None],
    "tuple": (REFUND, 2),
    "set": {1},
    "root-model": RootModel[list[Refund]]([REFUND]),
    "bytes": {"data": b"\xff\x00", "text": b"tea"},
    "nan": float("nan"),
    "numbers": [float("inf"), 1e22, 10**30, Decimal("1.10"), -0.0],
    "duration": timedelta(hours=36),
    "none": None,
    "file": PICTURE,
    "files": (REFUND, PICTURE),
    "nested-file": {"picture": PICTURE},
    "tool-return": ToolReturn((REFUND,), content=["see", PICTURE], metadata={"id": 1}),
    "like-ours": {"loom": 1, "usage": 2, "kind": "tool-return"},
}


@pytest.mark.parametrize("kind", RESULTS)
def test_the_model_sees_the_result_of_a_tool_as_without_loom(kind):
    """Providers use one of these three forms."""

    def describe(messages, info):
        [part] = list_returns(messages)
        items = [getattr(item, "data", item) for item in part.content_items(mode="str")]
        return repr([part.model_response_str(), items, kind in ("nan", "numbers") or part.model_response_object()])

    agent = make_agent([("look", {})], answer=describe)
    agent.tool_plain(name="look")(lambda: RESULTS[kind])

    seen = check_same_as_without_loom(ask(agent))

    assert "amount_cents" not in seen
