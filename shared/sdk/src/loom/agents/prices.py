"""The prices of tokens: the user's own, or else those of the package genai-prices, if it is installed."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime
from decimal import Decimal
from functools import partial

from loom.agents.requests import Tokens
from loom.misuse import misuse


@dataclass(frozen=True, slots=True, kw_only=True)
class Price:
    """The price of a million tokens: `prices={"my-model": Price(input=0.5, output=2)}`.

    `cache_read` and `cache_write` are for input that the provider reads from its cache or writes to it. Both default to
    `input`. Raises ValueError for a price that is negative or isn't a number.
    """

    input: float | Decimal
    output: float | Decimal
    cache_read: float | Decimal | None = None
    cache_write: float | Decimal | None = None
    currency: str = "USD"

    def __post_init__(self) -> None:
        amounts: list[object] = [self.input, self.output, self.cache_read or 0, self.cache_write or 0]
        for amount in amounts:
            if not isinstance(amount, int | float | Decimal) or not math.isfinite(amount) or amount < 0:
                raise misuse(f"a price must be a number of 0 or more, not {amount!r}")


@dataclass(frozen=True, slots=True)
class Tariff:
    """The way in which one model's tokens are billed."""

    charge: Callable[[Tokens], Decimal]
    currency: str

    def charge_most(self, tokens: Tokens) -> Decimal:
        """Return the cost of these tokens if all are of the dearest kind."""
        written = replace(tokens, cache_write_tokens=tokens.input_tokens)
        spoken = replace(tokens, input_audio_tokens=tokens.input_tokens, output_audio_tokens=tokens.output_tokens)
        kept = replace(written, cache_write_1h_tokens=tokens.input_tokens)
        return max(map(self.charge, (tokens, written, kept, spoken)))


def locate_tariff(
    prices: Mapping[str, Price], names: Sequence[str], provider: str | None, service_tier: str | None
) -> Tariff | None:
    """Return the tariff for the first of a model's names that has one, or None. The user's prices come first."""
    for name in names:
        if price := prices.get(name) or prices.get(f"{provider}:{name}"):
            return Tariff(partial(_charge, price), price.currency)
    return next(filter(None, (_look_up(name, provider, service_tier) for name in names)), None)


def _charge(price: Price, tokens: Tokens) -> Decimal:
    counts = (
        (price.input, tokens.input_tokens - tokens.cache_read_tokens - tokens.cache_write_tokens),
        (price.cache_read, tokens.cache_read_tokens),
        (price.cache_write, tokens.cache_write_tokens),
        (price.output, tokens.output_tokens),
    )
    return sum(Decimal(str(price.input if each is None else each)) * count for each, count in counts) / Decimal(10**6)


def _look_up(model: str, provider: str | None, service_tier: str | None) -> Tariff | None:
    """The library also lists models without their prices, which it would count as zero."""
    try:
        from genai_prices import Usage, calc_price  # optional, and slow to import

        listed = calc_price(Usage(), model, provider_id=provider).model
    except (ImportError, LookupError):
        return None
    price = listed.get_prices(datetime.now(UTC), {"service_tier": service_tier} if service_tier else None)
    if price.input_mtok is None or price.output_mtok is None:
        return None

    def charge(tokens: Tokens) -> Decimal:
        return price.calc_price(Usage(**asdict(tokens), cache_audio_read_tokens=0))["total_price"]

    return Tariff(charge, "USD")
