"""The scene of agents: an open execution of each adapter in each scenario. A release runs it with a URL and a folder.

An agent that needs an approval waits for it. The others wait for their last response when their worker dies. The id of
each execution is also its queue, and the name of its ledger in that folder.
"""

import asyncio
import os
import sys
import threading
from pathlib import Path
from typing import Annotated

from mcp.server.mcpserver import Elicit, Resolve
from pydantic import BaseModel

import loom
from tests.fixtures.doubles.mock_provider import MockProvider
from tests.long.agents.mcp_server import serve_mcp
from tests.long.agents.scenarios import SCENARIOS, Scenario, follow_instructions, make_workflow, note, open_ticket
from tests.long.agents.table import ADAPTERS, AgentSpec

LEASE_MS = 10_000
PATIENCE_S = 120


class Confirmation(BaseModel):
    """The form of the question that `close_ticket` asks."""

    confirm: bool


def _ask_before_closing() -> Elicit[Confirmation]:
    return Elicit("Close the ticket?", Confirmation)


async def close_ticket(input: str, answer: Annotated[Confirmation, Resolve(_ask_before_closing)]) -> str:
    """Close a ticket, on an MCP server that asks its user first."""
    return note(input, "ticket-closed")


RECORDED = SCENARIOS | {
    "mcp-question": Scenario(
        AgentSpec("travel", "close_ticket"),
        answer="after-close_ticket ticket-closed",
        effects=3,
        uses_mcp=True,
        asks=True,
    ),
}
"""The scenarios of a release's record. Only the frameworks turn a tool's question into an approval."""


async def stage(url, mcp_url, asking_url):
    """Leave the logs open, and exit without releasing a lease."""
    held, workers = set(), []

    def withhold_last_response(asked):
        ledger = Path(asked.prompts[0])
        scenario = RECORDED[ledger.name.partition(".")[2]]
        if len(ledger.read_text().split()) == scenario.effects - 1:
            held.add(ledger.name)
            threading.Event().wait()
        return follow_instructions(asked)

    with MockProvider(withhold_last_response) as provider:
        async with loom.Client(url) as client:
            for adapter in ADAPTERS:
                for name, scenario in RECORDED.items():
                    if scenario.asks and adapter.startswith("plain"):
                        continue
                    id = f"{adapter}.{name}"
                    workflow = make_workflow(adapter, scenario, provider.url, asking_url if scenario.asks else mcp_url)
                    Path(id).touch()  # noqa: ASYNC240
                    await client.start(workflow.options(id=id, queue=id), id)
                    workers.append(asyncio.create_task(loom.Worker(url, [workflow], queue=id, ttl_ms=LEASE_MS).run()))
                    async with asyncio.timeout(PATIENCE_S):
                        while id not in held and (await client.get(id)).display_status != "parked":  # noqa: ASYNC110
                            await asyncio.sleep(0.05)
            os._exit(0)


if __name__ == "__main__":
    # On a slow machine, LangChain would give up a withheld response, and record a traceback with the paths of .venv.
    os.environ["LANGCHAIN_OPENAI_STREAM_CHUNK_TIMEOUT_S"] = "0"
    os.chdir(sys.argv[2])
    with serve_mcp(open_ticket) as mcp, serve_mcp(close_ticket) as asking:
        asyncio.run(stage(sys.argv[1], mcp, asking))
