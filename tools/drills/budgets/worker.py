"""A worker whose agents ask a provider on loopback with Anthropic's client. Each request names the worker's process."""

import asyncio
import os
import sys

import loom
from loom.agents.plain import PlainAgent

LEASE_MS = 5_000
POLL_WAIT_MS = 500  # less than a lease, or the poll of a frozen worker would claim its own executions again
TURNS = 3
MAX_TOKENS = 4_000

_agent: PlainAgent


@loom.workflow
async def write_report(ctx: loom.Context, topic: str, tokens: int) -> int:
    """Return the tokens of the recorded responses."""
    ctx.budget(tokens, "tokens", name="tenant", key="acme")
    messages, used = [], 0
    for turn in range(TURNS):
        messages.append({"role": "user", "content": f"Write part {turn} about {topic}."})
        sender = {"user_id": str(os.getpid())}
        response = await _agent.ask(model="writer", messages=messages, max_tokens=MAX_TOKENS, metadata=sender)
        messages.append({"role": "assistant", "content": response.content[0].text})
        used += response.usage.input_tokens + response.usage.output_tokens
    return used


async def main(url: str, provider_url: str) -> None:
    """Work until the process is killed."""
    from anthropic import AsyncAnthropic

    global _agent
    _agent = PlainAgent(AsyncAnthropic(base_url=provider_url, api_key="unused"), name="writer")
    await loom.Worker(url, [write_report], ttl_ms=LEASE_MS, concurrency=34, poll_wait_ms=POLL_WAIT_MS).run()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
