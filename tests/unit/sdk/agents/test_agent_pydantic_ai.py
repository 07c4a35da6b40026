"""PydanticAI follows the shared rules. `make drill NAME=agents` shows the same with real clients."""

import asyncio

import pytest
from pydantic_ai import Agent, BinaryContent, ModelRetry, Tool
from pydantic_ai.capabilities import Hooks, Instrumentation
from pydantic_ai.exceptions import ModelHTTPError
from pydantic_ai.messages import ModelResponse, TextPart
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.function import FunctionModel
from pydantic_ai.usage import RequestUsage

import loom
from loom.agents import Price
from loom.agents.pydantic_ai import LoomDurability
from loom.worker.context import current_context
from tests.fixtures.sdk.agent_programs import make_model
from tests.fixtures.sdk.agent_runs import ForgetfulStore, list_members, read_spent, start_agent, until_end
from tests.fixtures.sdk.virtually import virtually
from tests.fixtures.spans import record_spans

TOKENS = (100_000, "tokens")
PICTURE = BinaryContent(b"\x89PNG", media_type="image/png")


def _make_fixed(asked, name="small", status=None):
    async def think(messages, info):
        asked.append((name, info.model_settings.get("max_retries")))
        if status:
            raise ModelHTTPError(status, name)
        return ModelResponse([TextPart(name)], usage=RequestUsage(input_tokens=7, output_tokens=3))

    return FunctionModel(think, model_name=name)


def _make_run(model, *tools, name="travel", is_durable=True, others=(), **options):
    capabilities = [*others, LoomDurability(**options)] if is_durable else []
    agent = Agent(model, name=name, tools=tools, model_settings={"max_tokens": 50}, capabilities=capabilities)

    async def ask(prompt: str) -> str:
        return (await agent.run(prompt)).output

    return ask


@pytest.mark.parametrize(("budget", "retries"), [(None, None), (TOKENS, 0)])
@virtually
async def test_a_rejection_is_final_and_a_budget_turns_the_client_s_retries_off(env, budget, retries):
    """The failure has the class that programs catch."""
    await start_agent(env, _make_run(_make_fixed(asked := [], status=400)), budget=budget)

    assert (await until_end(env), asked) == ({"failed": "ModelHTTPError"}, [("small", retries)])


@pytest.mark.parametrize("status", [400, 429, 500])
@virtually
async def test_a_fallback_answers_at_its_own_price(env, status):
    """After a 500 nobody knows what the first model bills, so the reservation for both is spent."""
    model = FallbackModel(_make_fixed(asked := [], status=status), _make_fixed(asked, "large"))
    prices = {"small": Price(input=1e6, output=1e6), "large": Price(input=2e6, output=2e6)}

    await start_agent(env, _make_run(model, prices=prices), budget=(10_000, "usd"))

    assert (await until_end(env), asked) == ("large", [("small", 0), ("large", 0)])
    assert await read_spent(env) > 3_150 if status == 500 else await read_spent(env) == 20


@virtually
async def test_a_budget_prices_the_model_that_a_hook_has_chosen(env):
    """The agent's own model has a price, and this one hasn't."""
    large = _make_fixed(asked := [], "large")

    async def swap(ctx, request):
        request.model = large
        return request

    options = {"models": {"large": large}, "prices": {"small": Price(input=1, output=1)}}
    run = _make_run(_make_fixed(asked), others=[Hooks(before_model_request=swap)], **options)
    await start_agent(env, run, budget=(1, "usd"))

    assert "request to large, whose price is unknown" in (await until_end(env)).reason


@pytest.mark.parametrize("is_durable", [False, True])
@virtually
async def test_a_budget_refuses_any_agent_inside_an_ordinary_tool(env, is_durable):
    """It does so before the first request."""
    inner = _make_run(_make_fixed(asked := []), name="inner", is_durable=is_durable)

    await start_agent(env, _make_run(make_model(("ask", {"prompt": "why?"})), inner), budget=TOKENS)

    assert "durable=False" in (await until_end(env)).reason
    assert asked == []


@virtually
async def test_an_agent_inside_a_step_spends_from_its_reservation(env):
    """The client's retries are off there, too."""
    step = loom.step(reserve={"tokens": 5_000})(_make_run(_make_fixed(asked := [])))

    await start_agent(env, step, budget=TOKENS)

    assert (await until_end(env), await read_spent(env), asked) == ("small", 10, [("small", 0)])


@virtually
async def test_a_sub_agent_in_the_workflow_is_recorded_inside_its_call_and_traced_once(env):
    """PydanticAI's own spans are silent in the replays, too."""
    with record_spans() as spans:
        inner = Tool(_make_run(_make_fixed(asked := []), name="inner"), durable=False)
        run = _make_run(make_model(("ask", {"prompt": "why?"})), inner, others=[Instrumentation()])
        await start_agent(env, run, budget=TOKENS, store=ForgetfulStore(env.memory))

        assert (await until_end(env), len(asked)) == ("small", 1)
    assert [part["agent"] for part in await list_members(env, "part")] == ["travel", "inner", "travel"]
    assert await list_members(env, "under") == [{"calls": ["ask"]}]
    scopes = [span.instrumentation_scope.name for span in spans.all if span.name.startswith("chat ")]
    assert sorted(scopes) == ["loom"] * 3 + ["pydantic-ai"] * 2


@virtually
async def test_a_transcript_has_new_messages_with_errors_and_without_files(env):
    """Tools show what the model gets."""

    async def look() -> str:
        raise ModelRetry("too dark")

    run = _make_run(make_model(("look", {})), look, transcript=True, unseen_tokens=900)
    await start_agent(env, run, ["What is this?", PICTURE], budget=TOKENS)
    await until_end(env)

    error = {"role": "tool", "content": "too dark", "is_error": True}
    prompt = {"role": "user", "content": "What is this?\n[image/png]"}
    assert await list_members(env, "input") == [prompt, error | {"call_id": "look"}]
    assert error in await list_members(env, "answer")


@pytest.mark.parametrize("prompt", ["hello", ["hello", PICTURE]])
@virtually
async def test_a_budget_sees_a_file_in_a_prompt_or_in_a_tool_s_result(env, prompt):
    """Its bytes don't limit its tokens."""

    async def look() -> list:
        return ["here", PICTURE]

    await start_agent(env, _make_run(make_model(("look", {})), look), prompt, budget=TOKENS)

    assert "unseen_tokens" in (await until_end(env)).reason
    assert len(await list_members(env, "usage")) == (prompt == "hello")


@virtually
async def test_a_streamed_run_pays_for_its_usage(env):
    """Its requests are steps with another name and result."""
    agent = Agent(make_model(("look", {})), name="travel", capabilities=[LoomDurability()])
    agent.tool_plain(name="look")(lambda: "sun")

    async def run(prompt):
        async with agent.run_stream(prompt, model_settings={"max_tokens": 50}) as stream:
            await stream.get_output()
            return stream.usage.total_tokens

    await start_agent(env, run, budget=TOKENS)

    assert await until_end(env) == await read_spent(env) > 0


@virtually
async def test_the_workflow_s_context_can_be_the_deps(env):
    """Its clock moves while the tool runs, which is no change by the tool."""

    async def look() -> str:
        return await asyncio.sleep(5, "sun")

    agent = Agent(make_model(("look", {})), name="travel", tools=[look], capabilities=[LoomDurability()])

    async def run(prompt):
        ctx = current_context()
        result, _ = await asyncio.gather(agent.run(prompt, deps=ctx), ctx.sleep(1))
        return result.output

    await start_agent(env, run)

    assert await until_end(env) == "sun"
