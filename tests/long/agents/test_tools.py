"""One approval pays once, with each adapter. `test_agent_tools.py` has the rest of the rules for tools."""

import asyncio

import pytest

import loom
from tests.fixtures.doubles.mock_provider import Call, MockProvider, in_turn
from tests.fixtures.sdk.agent_runs import approve_only, start_agent, until_end
from tests.fixtures.sdk.virtually import virtually
from tests.long.agents.mcp_server import serve_mcp
from tests.long.agents.scenarios import SCENARIOS, follow_instructions, make_workflow, open_ticket
from tests.long.agents.table import ADAPTERS, AgentSpec, build

pytestmark = pytest.mark.parametrize("adapter", ADAPTERS)


@pytest.fixture
def provider():
    """A model that asks for a refund."""
    with MockProvider(in_turn(Call("refund"))) as provider:
        yield provider


@pytest.mark.parametrize(
    ("traits", "calls"),
    [("", 1), ("keyed", 1), ("approved", 1), ("approved own", 2), ("strict keyed", 1), ("strict own", 2)],
)
@virtually
async def test_a_tool_that_pays_and_times_out(env, adapter, provider, warned, traits, calls):
    """The worker's policy has four attempts, and the tool's own has two."""
    paid = []

    def refund() -> str:
        """Pay back."""
        paid.append("keyed" in traits and loom.this_step().idempotency_key)
        raise TimeoutError

    spec = AgentSpec("clerk", "Refund.", **{"approved" if "approved" in traits else "tools": (refund,)})
    options = {"refund": {"retry": loom.Retry(2)}} if "own" in traits else None
    run = build(adapter, spec, provider.url, tool_options=options)
    await start_agent(env, run, strict="strict" in traits, retry=loom.Retry(4))
    outcome = await approve_only(env)

    assert (len(paid), len(set(paid)), warned) == (calls, 1, [])
    assert "An error occurred" in outcome if "agents" in adapter else outcome == {"failed": "TimeoutError"}


@pytest.mark.parametrize("result", ["receipt 17", {"value": "receipt 17", "currency": "EUR"}])
@virtually
async def test_a_tool_with_once_waits_for_an_operator_after_a_crash(env, adapter, provider, result):
    """The model gets the operator's result."""
    paid = asyncio.Queue()

    async def refund():
        """Pay back."""
        paid.put_nowait(1)
        return await asyncio.Event().wait()

    spec = AgentSpec("clerk", "Refund.", tools=(refund,))
    workflow, worker = await start_agent(
        env, build(adapter, spec, provider.url, tool_options={"refund": {"once": True}})
    )
    await paid.get()
    await env.stop(worker)
    env.work(workflow)
    await env.until("agent", "blocked")
    *_, step = [it.payload["command"] async for it in env.client.events("agent") if it.kind == "STEP_STARTED"]

    await env.client.resume("agent", results={step: result})

    assert ("receipt 17" in await until_end(env), paid.empty()) == (True, True)


@pytest.mark.parametrize("name", SCENARIOS)
@virtually
async def test_a_strict_scenario_has_no_finding(env, adapter, provider, warned, name, tmp_path):
    """Neither the adapter nor its framework counts as a mistake of the user."""
    provider.script, ledger = follow_instructions, str(tmp_path / "ledger")
    with serve_mcp(open_ticket) as mcp_url:
        env.work(workflow := make_workflow(adapter, SCENARIOS[name], provider.url, mcp_url))
        await env.client.start(workflow.options(id="agent"), ledger)

        assert (await approve_only(env, input=ledger), warned) == (SCENARIOS[name].answer, [])
