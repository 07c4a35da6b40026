"""A request to a model and its reply, in one form for all frameworks and providers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from loom.kernel.model.conversations import Message


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """The facts of a request that a transcript and a budget need."""

    model: str
    provider: str | None = None
    messages: Sequence[Message]  # the whole conversation
    content: object  # all that the model reads, as JSON values: instructions, messages, and the schemas of tools
    max_tokens: int | None = None
    choices: int = 1  # answers, each of up to `max_tokens`
    unseen: str | None = None  # the name of some input that only the provider has, such as `previous_response_id`
    hosted_tools: Sequence[str] = ()  # which the provider runs, and bills
    service_tier: str | None = None
    fallbacks: Sequence[Request] = ()  # sent in the same attempt, until one succeeds


@dataclass(frozen=True, slots=True, kw_only=True)
class Tokens:
    """The tokens that a provider bills, under the names of genai-prices. The first two include the others."""

    input_tokens: int
    output_tokens: int
    cache_read_tokens: int = 0
    cache_write_tokens: int = 0
    cache_write_1h_tokens: int = 0  # <= cache_write_tokens
    input_audio_tokens: int = 0
    output_audio_tokens: int = 0

    @property
    def total(self) -> int:
        """The number of all tokens."""
        return self.input_tokens + self.output_tokens


@dataclass(frozen=True, slots=True, kw_only=True)
class Reply:
    """A model's response. Frameworks report missing usage as zeros, so `tokens` without any count as unknown."""

    message: Message
    tokens: Tokens
    model: str | None = None  # as the provider names it, often with a date
    asked_model: str | None = None  # with `provider`: only needed for the reply of a fallback
    provider: str | None = None
    id: str | None = None
    finish_reason: str | None = None
    service_tier: str | None = None
    discarded: Sequence[Reply] = ()  # of the models that were asked first, and may bill that
