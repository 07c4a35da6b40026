"""The options that all adapters have."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TypedDict

from loom.agents.prices import Price
from loom.clock import Duration
from loom.misuse import misuse
from loom.worker.rates import Rate, read_rate
from loom.worker.retry import Retry, read_retry


class ToolOptions(TypedDict, total=False):
    """The options of @loom.step that a tool can have."""

    retry: Retry | None
    once: bool


class AgentOptions(TypedDict, total=False):
    """The keyword arguments of every adapter: `LoomDurability(stream=True, transcript=True)`.

    - `stream`: report the model's text piece by piece, for readers with `client.follow`
    - `transcript`: record the prompts, too, for the console and `loom show`
    - `approvers`, `approval_timeout`: the `by` and `timeout` of a tool's approval. A timeout denies the call
    - `prices`: a `Price` for each name of a model. Other models have the prices of genai-prices
    - `unseen_tokens`: the tokens that a budget reserves for input that Loom can't measure, such as a request's images
    - `rate`: a `loom.Rate` for the requests to models
    - `tool_options`: the `retry` or `once` of tools, by their names: `{"refund": {"once": True}}`
    """

    stream: bool
    transcript: bool
    approvers: Sequence[str] | None
    approval_timeout: Duration | None
    prices: Mapping[str, Price] | None
    unseen_tokens: int | None
    rate: Rate | None
    tool_options: Mapping[str, ToolOptions] | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """The same options, checked and with their defaults."""

    stream: bool = False
    transcript: bool = False
    approvers: Sequence[str] | None = None
    approval_timeout: Duration | None = None
    prices: Mapping[str, Price] | None = None
    unseen_tokens: int | None = None
    rate: Rate | None = None
    tool_options: Mapping[str, ToolOptions] | None = None

    def __post_init__(self) -> None:
        prices: object = self.prices or {}
        most: object = self.unseen_tokens
        if not isinstance(prices, Mapping) or not all(isinstance(price, Price) for price in prices.values()):
            raise TypeError(f'prices must be like {{"my-model": loom.agents.Price(input=1, output=4)}}, not {prices!r}')
        if most is not None and (type(most) is not int or most < 1):
            raise misuse(f"unseen_tokens must be a whole number of 1 or more, not {most!r}")
        read_rate(self.rate)
        _check_tools(self.tool_options or {})


def _check_tools(tools: object) -> None:
    for name, own in tools.items() if isinstance(tools, Mapping) else [(None, None)]:
        if not isinstance(name, str) or not isinstance(own, Mapping) or own.keys() - ToolOptions.__optional_keys__:
            example = '{"refund": {"once": True}, "search": {"retry": loom.Retry(3)}}'
            raise TypeError(f"tool_options must be like {example}, not {tools!r}")
        read_retry(own.get("retry"))
