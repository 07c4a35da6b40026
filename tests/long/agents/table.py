"""The adapters that all scenarios run against, and the description of an agent from which each builds its own."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pkgutil import resolve_name
from typing import Any

OPENAI_MODEL = "gpt-5.5"
ANTHROPIC_MODEL = "claude-sonnet-5"

ADAPTERS = {
    "pydantic-ai-openai": "pydantic_ai:build_openai",
    "pydantic-ai-anthropic": "pydantic_ai:build_anthropic",
    "openai-agents-responses": "openai_agents:build_responses",
    "openai-agents-chat": "openai_agents:build_chat",
    "langchain-openai": "langchain_agents:build_openai",
    "langchain-anthropic": "langchain_agents:build_anthropic",
    "plain-chat": "plain:build_chat",
    "plain-responses": "plain:build_responses",
    "plain-anthropic": "plain:build_anthropic",
}
"""Functions in `adapters/`, which take an AgentSpec, the mock provider's URL and the options of all adapters."""


@dataclass(frozen=True)
class AgentSpec:
    """An agent. Tools are sync or async functions with a docstring, whose parameters and results are texts."""

    name: str
    instructions: str
    tools: tuple[Callable[..., Any], ...] = ()
    approved: tuple[Callable[..., Any], ...] = ()  # further tools, which need approval
    helpers: tuple["AgentSpec", ...] = ()  # tools with the parameter `input`, whose calls are recorded one by one
    mcp_url: str | None = None
    max_tokens: int | None = 200


def build(adapter: str, spec: AgentSpec, url: str, **options: Any) -> Callable[[str], Awaitable[str]]:
    """Return a function that runs the agent with a prompt, and returns its answer. The client keeps its own retries."""
    return resolve_name(f"tests.long.agents.adapters.{ADAPTERS[adapter]}")(spec, url, **options)
