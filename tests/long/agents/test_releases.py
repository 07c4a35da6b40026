"""Today's adapters finish the agents that a release has left open. `open_logs.py` has staged them."""

import tarfile
from contextlib import ExitStack
from functools import cache

import pytest

import loom
from tests.compatibility.manuals.running import unpack_manual, why_failing
from tests.compatibility.records import RECORDS
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.doubles.mock_provider import MockProvider
from tests.long.agents.mcp_server import serve_mcp
from tests.long.agents.open_logs import RECORDED, close_ticket
from tests.long.agents.scenarios import follow_instructions, make_workflow, open_ticket, run_to_end
from tools.drills.upgrade.releases import extract_all


def list_logs():
    """Yield each archive with the id of each of its executions, which is the name of a ledger."""
    for archive in (path for record in RECORDS for path in record.glob("agents.tar.xz")):
        with tarfile.open(archive) as packed:
            ids = [name for name in packed.getnames() if not name.startswith(".loom")]
        yield from (pytest.param(archive, id, id=f"{archive.parent.name}-{id}") for id in ids)


@pytest.fixture(scope="module")
def serve(tmp_path_factory):
    """Yield a function that returns an archive's folder, and the URLs of today's Loom on it and two MCP servers."""
    with serve_mcp(open_ticket) as mcp_url, serve_mcp(close_ticket) as asking_url, ExitStack() as stack:

        @cache
        def serve(archive):
            with tarfile.open(archive) as packed:
                extract_all(packed, folder := tmp_path_factory.mktemp("agents"))
            return folder, stack.enter_context(loom_dev(folder))[1]["url"], mcp_url, asking_url

        yield serve


@pytest.mark.parametrize(("archive", "id"), list(list_logs()))
async def test_an_open_agent_finishes_without_repeating_a_request_or_an_effect(serve, archive, id, monkeypatch):
    """I53: only the last request, and a tool that has waited for its approval, are left to do."""
    (folder, url, mcp_url, asking_url), (adapter, name) = serve(archive), id.split(".")
    scenario, ledger = RECORDED[name], folder / id
    recorded = ledger.read_text().split()
    monkeypatch.chdir(folder)

    with MockProvider(follow_instructions) as provider:
        async with loom.Client(url) as client:
            approvals = [approval async for approval in client.approvals(id)]
            for approval in approvals:
                await client.decide(id, approval.key, True)
            workflow = make_workflow(adapter, scenario, provider.url, asking_url if scenario.asks else mcp_url)
            answer = await run_to_end(client, workflow, id)

    effects = ledger.read_text().split()
    assert answer == scenario.answer
    assert len(effects) == len(set(effects)) == scenario.effects
    assert len(approvals) == len(scenario.spec.approved) + scenario.asks
    assert len(recorded) == scenario.effects - len(approvals) - 1
    assert len(provider.requests) == 1


def test_agents_of_a_released_manual_run(tmp_path):
    """Releases from 0.3.0 on have tested these programs with the providers' clients."""
    unpack_manual(tmp_path)

    if output := why_failing(tmp_path, "tests/long/agents"):
        pytest.fail(output, pytrace=False)
