"""Rates of steps, with their keys and costs."""

from __future__ import annotations

import hashlib
import json
import math
from collections.abc import Callable
from contextlib import suppress
from dataclasses import KW_ONLY, dataclass
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from inspect import iscoroutinefunction, ismethod
from numbers import Real
from typing import Any
from uuid import UUID

from loom.client.values.annotations import read_signature
from loom.clock import Duration
from loom.errors import Fatal
from loom.kernel.store.rates import INTERVAL_MAX_US
from loom.misuse import as_misuse, misuse

NAME_CHARS_MAX = 200


class CostTooHigh(Fatal, ValueError):
    """A cost is above the count of its rate. No further attempt could begin either."""


@dataclass(frozen=True, slots=True)
class Rate:
    """A limit on how often steps begin, across all workers: `@loom.step(rate=loom.Rate("stripe", 100))`.

        @loom.step(rate=loom.Rate("mail", 20, per=60, key=lambda user: user.domain))
        async def send_mail(user: User, text: str) -> None: ...

    - `name`: all steps of a namespace with this name share the rate
    - `count`: how many attempts may begin within `per`. The attempts are evenly spaced, so there are no bursts
    - `per`: the period, in seconds or as a timedelta
    - `key`: a function that gives each shop, user or domain a separate rate. `lambda shop: shop` gets the step's
      argument `shop`, and each shop may then begin `count` attempts. If the names don't match the step's parameters,
      the function gets all arguments. Only a digest of the key leaves the worker
    - `cost`: how much of `count` an attempt uses, for example in tokens. Pass a number, or a function that gets
      arguments as `key` does. A cost below 1 counts as 1. A cost above `count` fails the step at once, as a bug

    Raises ValueError for an unprintable `name`, a `count` below 1, a `per` that isn't positive or a `cost` outside 0 to
    `count`, and TypeError if `key` or `cost` has the wrong type. Both accept a sync function, and `cost` also accepts a
    number.
    """

    name: str
    count: int
    per: Duration = 1
    _: KW_ONLY
    key: Callable[..., object] | None = None
    cost: float | Callable[..., float] = 1

    def __post_init__(self) -> None:
        _check_options(self.name, self.count, self.per, self.key)
        if not callable(self.cost) or iscoroutinefunction(self.cost):
            _check_cost(self, self.cost)


def _check_options(name: object, count: object, per: object, key: object) -> None:
    if not isinstance(name, str) or not 0 < len(name) <= NAME_CHARS_MAX or not name.isprintable():
        raise misuse(
            f"a rate needs a name of 1 to {NAME_CHARS_MAX} printable characters, not {name!r}: "
            'write, for example, loom.Rate("stripe", 100)'
        )
    if not isinstance(count, int) or count < 1:
        raise misuse(
            f"the count of the rate {name} must be a whole number from 1, not {count!r}: "
            f"for one attempt in two seconds, write loom.Rate({name!r}, 1, per=2)"
        )
    if not isinstance(per, int | float | timedelta) or not 1 <= _us_of(per) <= INTERVAL_MAX_US:
        raise misuse(f"per must be positive seconds or a timedelta, of 30 years at most, not {per!r}")
    if key is not None and (not callable(key) or iscoroutinefunction(key)):
        raise TypeError(
            f"the key of the rate {name} must be a function that isn't async, not {key!r}: "
            "write, for example, key=lambda order: order.account"
        )


def _check_cost(rate: Rate, cost: object) -> float:
    if not isinstance(cost, Real | Decimal):
        raise TypeError(
            f"the cost of the rate {rate.name} must be a number, or a function that isn't async and returns one, "
            f"not {type(cost).__name__}: write, for example, cost=lambda prompt: len(prompt) / 4"
        )
    if not (number := float(cost)) >= 0:
        raise misuse(f"the cost of the rate {rate.name} must be 0 or more, not {cost}")
    if number > rate.count:
        excess = f"a cost of {cost} is more than the rate {rate.name} allows in a whole period, which is {rate.count}"
        raise as_misuse(CostTooHigh(f"{excess}: split the work into smaller steps, or raise the count"))
    return number


def _us_of(per: Duration) -> float:
    return 1e6 * (per.total_seconds() if isinstance(per, timedelta) else per)


def read_rate(option: object) -> Rate | None:
    """Return the option `rate`. Raises TypeError for anything but a Rate or None."""
    if option is not None and not isinstance(option, Rate):
        raise TypeError(f'rate must be a loom.Rate or None, not {option!r}: write, for example, loom.Rate("api", 100)')
    return option


def interval_us_of(rate: Rate) -> int:
    """Return the time between two permits. It is rounded up, so that no period has one too many."""
    return math.ceil(round(_us_of(rate.per)) / rate.count)


def count_extra_us(rate: Rate, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]) -> int:
    """Return by how much the cost of this call lengthens the interval after its permit.

    Raises the exception of the cost function, and TypeError or ValueError if its result is no cost within the limit.
    """
    try:
        cost = call_as_step(rate.cost, function, args, kwargs) if callable(rate.cost) else rate.cost
    except TypeError as error:
        raise TypeError(f"the cost of the rate {rate.name} failed: {error}") from error
    span_us = math.ceil(Fraction(_check_cost(rate, cost)) * round(_us_of(rate.per)) / rate.count)
    return max(0, span_us - interval_us_of(rate))


def digest_key(rate: Rate, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]) -> str | None:
    """Return the digest of the key for this call of a step's function, or None if the rate has no keys.

    Raises the exception of the key function, and TypeError if its result can't be a key.
    """
    if rate.key is None:
        return None
    try:
        form = _describe_key(call_as_step(rate.key, function, args, kwargs))
    except TypeError as error:
        raise TypeError(f"the key of the rate {rate.name} failed: {error}") from error
    return hashlib.sha256(json.dumps([rate.name, form]).encode()).hexdigest()


def call_as_step(key: Callable[..., object], function: Callable[..., Any], args: Any, kwargs: Any) -> object:
    """Call `key` in the same way, whether the step got its arguments by position, by keyword or from defaults."""
    bound = read_signature(function).bind(*args, **kwargs)
    bound.apply_defaults()
    names = _list_names(key)
    named = bound.arguments | ({"self": function.__self__} if ismethod(function) else {})
    if names is not None and named.keys() >= names:
        return key(**{name: named[name] for name in names})
    if names is not None:
        try:
            read_signature(key).bind(*bound.args, **bound.kwargs)
        except TypeError:
            unknown = min(names - named.keys())
            raise TypeError(f"the step has no parameter {unknown}: name one of ({', '.join(named)})") from None
    return key(*bound.args, **bound.kwargs)


def _list_names(key: Callable[..., object]) -> set[str] | None:
    """Return the names of the function's parameters, or None if it doesn't take them all as keywords."""
    with suppress(TypeError, ValueError):  # it has no signature, as `operator.attrgetter`
        parameters = read_signature(key).parameters.values()
        if all(each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY) for each in parameters):
            return {each.name for each in parameters}
    return None


def _describe_key(key: object) -> object:
    """Return a form that is the same in every process. The text of other objects may contain their address."""
    match key:
        case None:
            return None
        case Enum():
            return _describe_key(key.value)
        case str() | int() | float() | Decimal() | UUID() | date():
            return str(key)
        case bytes():
            return key.hex()
        case tuple() | list():
            return [_describe_key(part) for part in key]
    raise TypeError(f"{type(key).__name__} can't be a key: return a string, a number, a UUID, or a tuple of them")
