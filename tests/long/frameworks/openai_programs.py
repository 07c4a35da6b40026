"""An agent of the OpenAI Agents SDK, and a program that asks it."""

from agents import Agent, Runner

from loom.agents.openai import LoomRunner
from loom.worker.context import current_context
from tests.long.agents.table import OPENAI_MODEL


def make(name="clerk", **options):
    """Return an agent whose instructions are its name."""
    return Agent(name=name, **{"instructions": name, "model": OPENAI_MODEL, **options})


async def run(agent, prompt="hello", *, streamed=False, options=None, **arguments):
    """Use `LoomRunner` in a workflow. Elsewhere use the SDK alone, and approve every call."""
    runner = LoomRunner(**options or {}) if current_context() else Runner
    if streamed:
        result = runner.run_streamed(agent, prompt, **arguments)
        async for _ in result.stream_events():
            pass
    else:
        result = await runner.run(agent, prompt, **arguments)
    if not result.interruptions:
        return result
    state = result.to_state()
    for call in result.interruptions:
        state.approve(call)
    return await run(agent, state, streamed=streamed, options=options, **arguments)


def ask(agent, **arguments):
    """Return a program that returns the agent's answer."""

    async def program():
        return (await run(agent, **arguments)).final_output

    return program
