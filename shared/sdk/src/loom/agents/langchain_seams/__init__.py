"""The seams in LangChain and LangGraph. They act on graphs that have `LoomMiddleware`."""

from loom.agents.langchain_seams.marker import Marker
from loom.agents.seams import Seams

__all__ = ["SEAMS", "Marker"]

SEAMS = Seams(
    package=__name__,
    modules=("approvals", "checkpoints", "models", "runs", "threads", "tools"),
    tested={"langchain": "1.7", "langchain-core": "1.9", "langgraph": "1.3", "langgraph-prebuilt": "1.2"},
)
