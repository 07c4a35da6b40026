"""An MCP tool that asks its user a question before it acts, on a real server and through each framework."""
# ruff: noqa: D103 - tests are named by what they check

import asyncio
from typing import Annotated, Literal

import pytest
from mcp.server.mcpserver import Elicit, Resolve
from pydantic import BaseModel, Field
from pydantic_ai import Agent
from pydantic_ai.mcp import MCPToolset

from loom.agents import mcp_questions
from loom.agents.pydantic_ai import LoomDurability
from loom.errors import Invalid
from tests.fixtures.doubles.mock_provider import Call, MockProvider, in_turn
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.agent_runs import start_agent, until_end
from tests.fixtures.sdk.virtually import virtually
from tests.long.agents.adapters.pydantic_ai import connect_openai
from tests.long.agents.mcp_server import serve_mcp
from tests.long.agents.table import AgentSpec, build

FRAMEWORKS = ["pydantic-ai-openai", "openai-agents-chat", "langchain-openai"]
SCRIPT = in_turn(Call("refund", {"cents": "900"}))


class Confirm(BaseModel):
    """The usual form."""

    confirm: bool


class Payout(BaseModel):
    """A form that a yes can't fill."""

    account: Literal["card", "bank"]
    days: int = Field(1, ge=1)


def make_refund(paid, form=Confirm, fees=None):
    """Return a tool that asks before it pays. `fees`: one for each call, which its question names."""

    def ask(cents: str):
        return Elicit(f"Refund {cents}{f' less {fees[0]}' if fees else ''}?", form)

    ask.__annotations__["return"] = Elicit[form]

    def refund(cents: str, answer: Annotated[form, Resolve(ask)]) -> str:
        """Refund an order."""
        paid.append((cents, answer.model_dump()))
        return f"refunded {cents}"

    return refund


async def start(env, adapter, provider, url, **options):
    """Start an agent on a worker that replays it after each park."""
    spec = AgentSpec("support", "Help.", mcp_url=url)
    await start_agent(env, build(adapter, spec, provider.url, **options), strict=True, warm=None)


async def read_question(env):
    await env.until("agent", "parked", "blocked", "completed", "failed")
    approvals = [each async for each in env.client.approvals("agent")]
    assert len(approvals) == 1
    return approvals[0]


@pytest.mark.parametrize("decision", [True, False])
@pytest.mark.parametrize("adapter", FRAMEWORKS)
@virtually
async def test_the_question_is_an_approval_and_the_tool_acts_once_after_a_yes(env, adapter, decision):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [])) as url:
        await start(env, adapter, provider, url)
        question = await read_question(env)
        assert question.show == {"tool": "refund", "args": {"cents": "900"}, "question": "Refund 900?"}
        assert paid == []

        await env.client.decide("agent", question.key, decision)
        answer = await until_end(env)

    assert paid == [("900", {"confirm": True})] * decision
    assert ("refunded 900" in answer) == decision
    assert len(provider.requests) == 2


@pytest.mark.parametrize("adapter", FRAMEWORKS)
@virtually
async def test_the_store_refuses_an_answer_that_does_not_fill_the_form(env, adapter):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [], Payout)) as url:
        await start(env, adapter, provider, url)
        key = (await read_question(env)).key
        for wrong in (True, {}, {"account": "cash"}, {"account": "bank", "days": 0}):
            with pytest.raises(Invalid):
                await env.client.decide("agent", key, wrong)

        await env.client.decide("agent", key, {"account": "bank"})
        await until_end(env)

    assert paid == [("900", {"account": "bank", "days": 1})]


@pytest.mark.parametrize("adapter", FRAMEWORKS)
@virtually
async def test_a_yes_does_not_answer_a_changed_question(env, adapter):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [], fees=(fees := [1]))) as url:
        await start(env, adapter, provider, url)
        first = await read_question(env)
        fees[0] = 500

        await env.client.decide("agent", first.key, True)
        second = await read_question(env)

        assert second.show["question"] == "Refund 900 less 500?"
        assert paid == []
        await env.client.terminate("agent")


@pytest.mark.parametrize("adapter", FRAMEWORKS)
@virtually
async def test_without_an_answer_in_time_the_tool_does_not_act(env, adapter):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [], fees=(fees := [1]))) as url:
        await start(env, adapter, provider, url, approval_timeout=60)
        await read_question(env)
        fees[0] = 2
        await asyncio.sleep(61)

        assert "refunded" not in await until_end(env)
    assert paid == []
    assert (await env.kinds("agent")).count("APPROVAL_REQUESTED") == 1


def make_agent(provider, url, **options):
    toolset = MCPToolset(url, id="remote", **options)
    return Agent(connect_openai(provider.url), name="support", toolsets=[toolset], capabilities=[LoomDurability()])


@virtually
async def test_a_handler_of_the_application_still_answers(env):
    async def agree(*_):
        return {"confirm": True}

    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [])) as url:
        agent = make_agent(provider, url, elicitation_handler=agree)

        async def run(prompt):
            return (await agent.run(prompt)).output

        await start_agent(env, run)
        await env.until("agent", "parked", "completed")

    assert paid == [("900", {"confirm": True})]


@pytest.mark.parametrize(
    ("function", "old", "new", "test", "arguments"),
    [
        (
            mcp_questions._Interview.take_answer,
            "asked == question",
            "True",
            test_a_yes_does_not_answer_a_changed_question,
            FRAMEWORKS[:1],
        ),
        (
            mcp_questions._Interview.take_answer,
            "self.is_declined",
            "False",
            test_without_an_answer_in_time_the_tool_does_not_act,
            FRAMEWORKS[:1],
        ),
        (
            mcp_questions._send_first,
            "interview.is_required = True",
            "",
            test_a_yes_does_not_answer_a_changed_question,
            FRAMEWORKS[:1],
        ),
        (
            mcp_questions._has_own_handler,
            "handler is None",
            "True",
            test_a_handler_of_the_application_still_answers,
            (),
        ),
    ],
)
def test_each_guard_is_needed(function, old, new, test, arguments):
    with rewrite_in_place(function, old, new), pytest.raises((AssertionError, TimeoutError)):
        test(*arguments)
