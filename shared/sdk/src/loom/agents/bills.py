"""Overhears the usage in the responses of three clients, because frameworks drop parts that change the bill.

The OpenAI Agents SDK drops the service tier, PydanticAI the total, and LangChain Gemini's modalities and Anthropic's
iterations. If a version of a client lacks the seam, the framework's counts remain. The same seam finds the
errors that gateways send with status 200.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import cache
from typing import Any

from loom.agents.gateways import check_body, check_stream
from loom.agents.seams import around, setting

_ANTHROPIC = "anthropic._base_client"
_PARSERS = {
    # the module: a class, its method that gets each response or chunk, and the argument with the JSON
    "openai._base_client": ("BaseClient", "_process_response_data", "data"),
    _ANTHROPIC: ("BaseClient", "_process_response_data", "data"),
    "google.genai.types": ("GenerateContentResponse", "_from_response", "response"),
}

_bill: ContextVar[dict[str, Any] | None] = ContextVar("loom_bill", default=None)


@contextmanager
def overhear() -> Iterator[Mapping[str, Any]]:
    """Yield a mapping that gets the usage and the tier of the block's last response, as the provider has sent them."""
    for module in _PARSERS:
        if module in sys.modules:
            _install(module)
    bill: dict[str, Any] = {}
    with setting(_bill, bill):
        yield bill


@cache
def _install(module: str) -> None:
    owner, method, argument = _PARSERS[module]

    def parse(original: Any, *args: Any, **others: Any) -> Any:
        if (bill := _bill.get()) is not None:
            pick = _pick_iterations if module == _ANTHROPIC else _pick
            bill.update(pick(others.get(argument)))
            if argument == "data" and "response" in others:  # only now, because half an answer is billed too
                check_body(args[0], others["response"], others.get(argument))
        return original(*args, **others)

    with suppress(AttributeError):
        around(getattr(sys.modules[module], owner), method, when=_is_overheard)(parse)
        if argument == "data":
            around(sys.modules[module].AsyncAPIClient, "_process_response", when=_is_overheard)(check_stream)


def _is_overheard() -> bool:
    return _bill.get() is not None


def _pick(body: object) -> dict[str, Any]:
    match body:
        case {"response": response}:  # an event of a stream
            return _pick(response)
        case {"usage_metadata": dict(usage)}:
            return {"usageMetadata": dict(usage), "usage": None}
        case {"usage": dict(usage), **others}:
            return {"usageMetadata": None, "usage": dict(usage), "service_tier": others.get("service_tier")}
    return {}


def _pick_iterations(body: object) -> dict[str, Any]:
    """The frameworks read the rest of Anthropic's usage rightly."""
    match body:
        case {"usage": {"iterations": list(iterations)}}:
            return {"iterations": iterations}
    return {}
