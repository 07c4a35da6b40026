"""An agent without a framework. It needs the package `openai`, and OPENAI_API_KEY.

loom dev examples/agent_loop.py
loom start travel "Book me a train to the sea" --id trip
loom decide trip book_train true
"""

from typing import Any

from openai import AsyncOpenAI

import loom
from loom.agents import PlainAgent

CITY = {"type": "object", "properties": {"city": {"type": "string"}}, "required": ["city"]}
TOOLS = [{"type": "function", "name": "book_train", "description": "Book a train to a city", "parameters": CITY}]


async def book_train(city: str) -> str:
    """Run as a step, once somebody has approved the call."""
    return f"your train to {city} is booked"


agent = PlainAgent(AsyncOpenAI(), name="travel", needs_approval=[book_train], stream=True, transcript=True)


@loom.workflow
async def travel(ctx: loom.Context, wish: str) -> str:
    """Ask the model and run its tools, until it has an answer."""
    ctx.budget(50_000, "tokens")
    items: list[Any] = [{"role": "user", "content": wish}]
    while True:
        response = await agent.ask(model="gpt-5.5", input=items, tools=TOOLS, max_output_tokens=2_000)
        calls = [item for item in response.output if item.type == "function_call"]
        if not calls:
            return str(response.output_text)
        items += response.output
        for call in calls:
            items.append({"type": "function_call_output", "call_id": call.call_id, "output": await agent.call(call)})
