"""Each adapter in each scenario, with a SIGKILL of its worker before and after each write."""

import asyncio
import itertools
import json
import signal
from collections import Counter

import pytest

import loom
from loom.kernel import calls as c
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.doubles.mock_provider import MockProvider
from tests.long.agents.mcp_server import serve_mcp
from tests.long.agents.scenarios import SCENARIOS, follow_instructions, make_workflow, open_ticket, run_to_end
from tests.long.agents.table import ADAPTERS
from tests.long.agents.victims import breed_victims


@pytest.fixture(scope="module")
def stage(tmp_path_factory):
    """The URLs of Loom and of an MCP server, and the function that runs a victim."""
    with loom_dev(tmp_path_factory.mktemp("dev")) as (_, dev), serve_mcp(open_ticket) as mcp, breed_victims() as run:
        yield dev["url"], mcp, run


@pytest.mark.parametrize("name", SCENARIOS)
@pytest.mark.parametrize("adapter", ADAPTERS)
async def test_a_killed_worker_repeats_no_recorded_request_or_effect(stage, adapter, name, tmp_path, record_property):
    """I53: only the steps under way may run again, once. The next worker is a process with another hash seed."""
    (url, mcp_url, run_victim), scenario, repeated = stage, SCENARIOS[name], Counter()
    (visited := tmp_path / "visited").touch()
    with MockProvider(follow_instructions) as provider:
        workflow = make_workflow(adapter, scenario, provider.url, mcp_url)
        async with loom.Client(url) as client, asyncio.TaskGroup() as tasks:
            for kills in itertools.count():
                point, bill = f"{adapter}-{name}-{kills}", provider.tokens
                ledger = tmp_path / point
                await client.start(workflow.options(id=point, queue=point), str(ledger))
                approving = tasks.create_task(_approve(client, point, scenario))

                program = (adapter, name, provider.url, mcp_url)
                code = await asyncio.to_thread(run_victim, program, url, point, str(visited))
                recorded, under_way = await _read_log(client, point)
                answer = await _rescue(client, workflow, point)

                effects = Counter(ledger.read_text().split())
                twice = effects - Counter(effects.keys())
                assert (answer, len(effects)) == (scenario.answer, scenario.effects), point
                assert twice.total() == len(twice) <= under_way, point
                assert [effect for effect in twice if effect in recorded] == [], point
                await approving
                if scenario.budget:
                    await _check_budget(client, point, provider.tokens - bill, is_exact=not under_way)
                if code != -signal.SIGKILL:
                    break
                repeated += twice

    record_property("kills", kills)
    assert code == 0
    assert repeated.keys() == effects.keys(), "some kill must fall between each effect and its record"


async def _approve(client, execution_id, scenario):
    left = len(scenario.spec.approved)
    while left:
        await asyncio.sleep(0.05)
        async for approval in client.approvals(execution_id):
            await client.decide(execution_id, approval.key, True)
            left -= 1


async def _read_log(client, execution_id):
    """Return the text of all results, and the number of steps without one."""
    steps = [each async for each in client.events(execution_id) if each.kind in ("STEP_STARTED", "STEP_COMPLETED")]
    steps = [each for each in steps if each.payload["type"] == "step"]
    results = [each.payload["result"] for each in steps if each.kind == "STEP_COMPLETED"]
    return json.dumps(results), len({each.payload["command"] for each in steps}) - len(results)


async def _rescue(client, workflow, execution_id):
    """Finish the execution here, without a wait for the end of the victim's lease."""
    if (head := await client.get(execution_id)).display_status == "running":
        seen = {name: getattr(head, name) for name in ("namespace", "execution_id", "incarnation", "token")}
        await client.store.ask(c.Evict(**seen))
    return await run_to_end(client, workflow, execution_id)


async def _check_budget(client, execution_id, billed, *, is_exact):
    [budget] = (await client.store.ask(c.ListBudgets(namespace=client.namespace, execution_id=execution_id))).items
    assert int(budget.reserved) == 0, execution_id
    assert int(budget.spent) == billed if is_exact else int(budget.spent) >= billed, execution_id
