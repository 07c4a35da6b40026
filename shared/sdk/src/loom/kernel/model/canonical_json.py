"""One text for all spellings of a JSON value, by which a repeated call is recognised."""

from __future__ import annotations

import json
from operator import itemgetter
from typing import Any

from loom.kernel.model.raw_json import RawJson, encode

PARTS_MAX = 250_000  # commas and brackets; a value with more would keep a server busy for seconds
_EXPONENT_DIGITS_MAX = 18


def make_canonical(value: RawJson, types: RawJson | None = None) -> RawJson:
    """Return the same text for values that only differ in spaces, escapes, the order of members or the form of numbers.

    No digit is lost. Members with the same name keep their order, and so do all if `types` has an OrderedDict. A value
    that has too many parts, is nested too deeply or is no JSON is returned unchanged.
    """
    if len(value) > PARTS_MAX and sum(map(value.count, ",[{")) > PARTS_MAX:
        return value
    join = _join_members if types is not None and "OrderedDict" in types else _sort_members
    try:
        return encode(
            json.loads(value, parse_int=_number, parse_float=_number, parse_constant=RawJson, object_pairs_hook=join)
        )
    except (ValueError, RecursionError):
        return value


def _sort_members(members: list[tuple[str, Any]]) -> RawJson:
    return _join_members(sorted(members, key=itemgetter(0)))


def _join_members(members: list[tuple[str, Any]]) -> RawJson:
    return RawJson("{" + ",".join(f"{encode(name)}:{encode(item)}" for name, item in members) + "}")


def _number(text: str) -> RawJson:
    """Return the digits without zeros at either end, and an exponent: 1500, 1500.0 and 1.5e3 are all `15e2`."""
    mantissa, _, exponent = text.lower().partition("e")
    if len(exponent) > _EXPONENT_DIGITS_MAX:
        return RawJson(text)
    whole, _, fraction = mantissa.partition(".")
    padded = (whole + fraction).lstrip("-0")
    digits = padded.rstrip("0")
    power = int(exponent or 0) - len(fraction) + len(padded) - len(digits)
    return RawJson(f"{'-' if text[0] == '-' else ''}{digits}e{power}" if digits else "0")
