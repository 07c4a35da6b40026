"""The scenarios in which workers are killed.

The prompt is the path of a ledger. The provider and the tools write a line there for each effect, and their results
contain that line. So the event log shows which effects are recorded.

Releases have recorded open logs of these scenarios, so add a scenario instead of changing one.
"""

import asyncio
from dataclasses import dataclass, replace
from pathlib import Path

import loom
from tests.fixtures.doubles.mock_provider import Call, Say, in_turn
from tests.long.agents.table import AgentSpec, build


def note(ledger, effect):
    """Write an effect to the ledger, and return it."""
    with Path(ledger).open("a") as file:
        file.write(f"{effect}\n")
    return effect


def send_mail(input: str) -> str:
    """Send a mail, in a thread."""
    return note(input, "mail-sent")


async def book_train(input: str) -> str:
    """Book a train."""
    return note(input, "train-booked")


async def pay(input: str) -> str:
    """Pay, which needs approval."""
    return note(input, "bill-paid")


async def open_ticket(input: str) -> str:
    """Open a ticket, on the MCP server."""
    return note(input, "ticket-opened")


@dataclass(frozen=True)
class Scenario:
    """An agent whose instructions list the tools of each turn, with its answer and the number of its effects."""

    spec: AgentSpec
    answer: str
    effects: int
    uses_mcp: bool = False
    stream: bool = False
    budget: int | None = None
    asks: bool = False  # its MCP server asks a question before it acts


SCENARIOS = {
    "parallel-tools-and-approval": Scenario(
        AgentSpec("travel", "send_mail+book_train pay", tools=(send_mail, book_train), approved=(pay,)),
        answer="after-pay mail-sent; train-booked; bill-paid",
        effects=6,
    ),
    "sub-agent-under-a-budget": Scenario(
        AgentSpec("travel", "clerk", helpers=(AgentSpec("clerk", "book_train", tools=(book_train,)),)),
        answer="after-clerk after-book_train train-booked",
        effects=5,
        budget=100_000,
    ),
    "mcp-and-streaming": Scenario(
        AgentSpec("travel", "open_ticket"),
        answer="after-open_ticket ticket-opened",
        effects=3,
        uses_mcp=True,
        stream=True,
    ),
}


def follow_instructions(asked):
    """Play the model of all scenarios."""
    ledger, turns = asked.prompts[0], asked.instructions.split()
    chosen = in_turn(*([Call(name, {"input": ledger}) for name in turn.split("+")] for turn in turns))(asked)
    if isinstance(chosen, Say):
        return Say(f"{note(ledger, f'after-{turns[-1]}')} {chosen.text}")
    note(ledger, f"call_{chosen[0].name}")
    return chosen


def make_workflow(adapter, scenario, provider_url, mcp_url):
    """Return the workflow `agent`."""
    spec = replace(scenario.spec, mcp_url=mcp_url if scenario.uses_mcp else None)
    run = build(adapter, spec, provider_url, stream=scenario.stream, transcript=True)

    @loom.workflow(strict=True)
    async def agent(ctx: loom.Context, ledger: str) -> str:
        if scenario.budget:
            ctx.budget(scenario.budget, "tokens")
        return await run(ledger)

    return agent


async def run_to_end(client, workflow, execution_id):
    """Run a worker on the queue that has the execution's name, and return the result."""
    worker = loom.Worker(client, [workflow], queue=execution_id, poll_wait_ms=50)
    working = asyncio.create_task(worker.run())
    try:
        return await client.result(execution_id, timeout=60)
    finally:
        worker.stop()
        await working
