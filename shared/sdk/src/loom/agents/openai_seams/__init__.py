"""The seams in the OpenAI Agents SDK. Most only act while a `Run` of `LoomRunner` is set."""

from contextlib import suppress
from dataclasses import replace

from loom.agents.openai_seams.failures import unwrap_failures
from loom.agents.openai_seams.recorded_model import ProvidedModel
from loom.agents.openai_seams.runs import IN_WORKFLOW, Run
from loom.agents.seams import Seams

__all__ = ["IN_WORKFLOW", "SEAMS", "ProvidedModel", "Run", "unwrap_failures"]

SEAMS = Seams(
    package=__name__,
    modules=("mcp", "models", "sessions", "streams", "tools", "tracing"),
    tested={"openai-agents": "0.28"},
)

# These also act before a LoomRunner exists, as in `async with server`. LoomModelProvider works without them.
for _module in ("mcp", "repeats", "tracing"):
    with suppress(ImportError):
        replace(SEAMS, modules=(_module,)).install(allow_untested=True)
