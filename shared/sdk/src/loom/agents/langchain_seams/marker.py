"""The base of `LoomMiddleware`."""

from __future__ import annotations

from typing import Any

from langchain.agents.middleware import AgentMiddleware

from loom.agents.options import Options


class Marker(AgentMiddleware[Any, Any, Any]):
    """A middleware that only adds a node, by which the seams know its graph."""

    _approvals: bool
    _options: Options

    def before_agent(self, state: Any, runtime: Any) -> None:
        """Do nothing, for LangChain."""
