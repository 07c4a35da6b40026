"""An MCP tool that asks its user a question before it acts, on a real server and through each framework."""
# ruff: noqa: D103 - tests are named by what they check

import asyncio
from typing import Annotated, Literal

import pytest
from mcp import MCPError, types
from mcp.server.mcpserver import Context, Elicit, Resolve
from pydantic import BaseModel, Field
from pydantic_ai import Agent
from pydantic_ai.mcp import MCPToolset

from loom.agents import mcp_forms, mcp_questions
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


class Backups(BaseModel):
    """A checkbox that asks a second question."""

    backups: bool = Field(False, description="Also delete all backups")


class Noted(BaseModel):
    """A confirmation that is off unless it is ticked."""

    confirm: bool = False
    note: str = ""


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
        asked = {"question": "Refund 900?", "server": "remote", "fields": {"confirm": "Confirm"}}
        assert question.show == {"tool": "refund", "args": {"cents": "900"}, **asked}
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
        for wrong in (True, {}, {"account": "cash"}, {"account": "bank", "days": 0}, {"account": "bank", "day": 2}):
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


@virtually
async def test_a_yes_ticks_no_box_that_asks_something_else(env):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [], Backups)) as url:
        await start(env, FRAMEWORKS[0], provider, url)
        question = await read_question(env)
        assert question.show["fields"] == {"backups": "Also delete all backups"}
        with pytest.raises(Invalid):
            await env.client.decide("agent", question.key, True)

        await env.client.decide("agent", question.key, {"backups": False})
        await until_end(env)

    assert paid == [("900", {"backups": False})]


@virtually
async def test_a_yes_ticks_the_confirmation_beside_a_note(env):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_refund(paid := [], Noted)) as url:
        await start(env, FRAMEWORKS[0], provider, url)
        await env.client.decide("agent", (await read_question(env)).key, True)
        await until_end(env)

    assert paid == [("900", {"confirm": True, "note": ""})]


def make_checkout(ledger, expired=()):
    """Return a tool that creates a payment, sends its link, and ships once the link was visited."""

    def refund(cents: str, ctx: Context) -> str | types.InputRequiredResult:
        """Take a payment."""
        if ctx.request_state in expired:
            raise MCPError(code=types.INVALID_PARAMS, message="expired")
        if ctx.request_state is not None:
            ledger.append(f"ship {ctx.request_state}: {ctx.input_responses['pay'].action}")
            return "shipped"
        ledger.append(payment := f"payment-{len(ledger) + 1}")
        link = types.ElicitRequestURLParams(message="Pay here", url=f"https://pay.example/{payment}")
        return types.InputRequiredResult(
            input_requests={"pay": types.ElicitRequest(params=link)}, request_state=payment
        )

    return refund


@pytest.mark.parametrize("adapter", FRAMEWORKS)
@virtually
async def test_a_tool_continues_with_its_state_and_creates_one_payment(env, adapter):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_checkout(ledger := [])) as url:
        await start(env, adapter, provider, url)
        question = await read_question(env)
        assert question.show["url"] == "https://pay.example/payment-1"

        await env.client.decide("agent", question.key, True)
        await env.until("agent", "parked", "completed")

    assert ledger == ["payment-1", "ship payment-1: accept"]


@virtually
async def test_after_an_expired_state_a_person_gets_the_new_link(env):
    with MockProvider(SCRIPT) as provider, serve_mcp(make_checkout(ledger := [], ["payment-1"])) as url:
        await start(env, FRAMEWORKS[0], provider, url)
        await env.client.decide("agent", (await read_question(env)).key, True)
        second = await read_question(env)
        assert second.show["url"] == "https://pay.example/payment-2"

        await env.client.decide("agent", second.key, True)
        await until_end(env)

    assert ledger == ["payment-1", "payment-2", "ship payment-2: accept"]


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
            "== question",
            "",
            test_after_an_expired_state_a_person_gets_the_new_link,
            (),
        ),
        (
            mcp_questions._call_tool,
            "result.request_state,",
            "None,",
            test_a_tool_continues_with_its_state_and_creates_one_payment,
            FRAMEWORKS[:1],
        ),
        (
            mcp_forms._fill_consent,
            "elif boxes and",
            "elif False and",
            test_a_yes_ticks_no_box_that_asks_something_else,
            (),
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
    with rewrite_in_place(function, old, new), pytest.raises((AssertionError, TimeoutError, pytest.fail.Exception)):
        test(*arguments)
