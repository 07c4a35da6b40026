"""The usage that a provider bills: the framework's counts, completed from the provider's own JSON."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from loom.agents.providers import Provider
from loom.agents.requests import Tokens, Variant

_CONDITIONS = ("service_tier", "speed", "processing", "route", "search_type")
_TRAFFIC = {"on_demand_priority": "priority", "on_demand_flex": "flex", "on_demand": "standard"}  # of Vertex AI


def count_tokens(counted: Tokens, body: Mapping[str, Any], provider: Provider) -> Tokens:
    """Return the highest count of each kind that any reader finds.

    The rest of the provider's total counts as output. It is reasoning, which some providers leave out of their output.
    """
    readings = (counted, read_tokens(body), _extract(body, provider))
    tokens = Tokens({kind: max(each[kind] for each in readings) for reading in readings for kind in reading})
    tokens["output_tokens"] = tokens.total - tokens["input_tokens"]
    return tokens


def read_tokens(body: Mapping[str, Any]) -> Tokens:
    """Return what budgets in tokens and the user's own prices need. Only Anthropic's input lacks the cached tokens."""
    if of_gemini := body.get("usageMetadata"):
        sent = (of_gemini.get("promptTokenCount") or 0) + (of_gemini.get("toolUsePromptTokenCount") or 0)
        return Tokens(input_tokens=sent, total_tokens=of_gemini.get("totalTokenCount") or 0)
    usage = body.get("usage") or {}
    of_input = usage.get("input_tokens_details") or usage.get("prompt_tokens_details") or {}
    read = usage.get("cache_read_input_tokens") or 0
    written = usage.get("cache_creation_input_tokens") or 0
    # OpenAI's chat completions have names of their own.
    input_tokens = usage.get("prompt_tokens") or (usage.get("input_tokens") or 0) + read + written
    output_tokens = usage.get("output_tokens") or usage.get("completion_tokens") or 0
    return Tokens(
        input_tokens=input_tokens,
        output_tokens=output_tokens,
        total_tokens=usage.get("total_tokens") or 0,
        cache_read_tokens=of_input.get("cached_tokens") or read,
        cache_write_tokens=of_input.get("cache_write_tokens") or written,
    )


def read_variant(body: Mapping[str, Any]) -> Variant:
    """Return the conditions in a request, a response or settings. Frameworks put a provider's name before some."""
    members = {**body, **(body.get("usage") or body.get("usageMetadata") or {})}
    words = {name: str.lower(value) for name, value in members.items() if value and isinstance(value, str)}
    variant = {each: word for each in _CONDITIONS for name, word in words.items() if name.endswith(each)}
    tier = _TRAFFIC.get(words.get("trafficType", "")) or words.get("serviceTier") or variant.get("service_tier")
    return variant | ({"service_tier": "priority" if "priority" in tier else tier} if tier else {})


def _extract(body: Mapping[str, Any], provider: Provider) -> Tokens:
    """Use the provider's extractor in genai-prices, or else that of the provider whose format the usage has."""
    if not (usage := {name: body[name] for name in ("usage", "usageMetadata") if body.get(name)}):
        return Tokens()
    owner, flavor = _name_format(usage)
    sources: list[Any] = [{"provider_api_url": provider.url}, {"provider_id": provider.name}, {"provider_id": owner}]
    with suppress(ImportError):
        from genai_prices import extract_usage  # optional, and slow to import

        for source in sources:
            for each in (flavor, "default"):
                with suppress(LookupError, ValueError):
                    return Tokens(vars(extract_usage(usage, api_flavor=each, **source).usage))
    return Tokens()


def _name_format(body: Mapping[str, Any]) -> tuple[str, str]:
    match body:
        case {"usageMetadata": _}:
            return "google", "default"
        case {"usage": {"prompt_tokens": _}}:
            return "openai", "chat"
        case {"usage": {"input_tokens_details": _}}:
            return "openai", "responses"
    return "anthropic", "anthropic"
