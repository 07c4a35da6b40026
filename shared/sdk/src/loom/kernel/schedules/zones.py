"""Time zones. They come from the package `tzdata`, so that all replicas agree, whatever their hosts have."""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from datetime import UTC, tzinfo
from difflib import get_close_matches
from functools import cache, lru_cache
from importlib.resources import files
from io import BytesIO
from typing import Any
from zoneinfo import ZoneInfo

from loom.errors import Invalid

_WITHOUT_SUMMER = {"EST": "America/New_York", "MST": "America/Denver"}
_OFFSET = re.compile(r"(?i)(?:GMT|UTC)? ?([+-])0?([0-9]{1,2})(?::?00)?")


def read_zone(name: str | None) -> tzinfo:
    """Return the time zone with this IANA name, or UTC for None. Raises Invalid."""
    if name is None:
        return UTC
    if name not in _list_zones():
        raise Invalid(f"there is no time zone {name!r}: use an IANA name, such as {_suggest_zone(name)}")
    rules = encode_rules(name)
    return UTC if rules == encode_rules("UTC") else decode_rules(name, rules)


def _suggest_zone(name: str) -> str:
    """Return the zone that was surely meant, or else an example."""
    if (offset := _OFFSET.fullmatch(name)) is not None:
        fixed = f"Etc/GMT{'-' if offset[1] == '+' else '+'}{offset[2]}"
        if fixed in _list_zones():
            return f"Europe/Berlin, or {fixed} for UTC{offset[1]}{offset[2]} all year (its sign is reversed)"
    region, _, city = name.lower().replace(" ", "_").rpartition("/")
    zones = sorted(zone for zone in _list_zones() if "/" in zone and not re.search("[0-9]", zone))  # no abbreviations
    nearby = [zone for zone in zones if zone.lower().startswith(f"{region}/")] or zones
    cities = {zone.rpartition("/")[2].lower(): zone for zone in nearby}
    return next((cities[each] for each in get_close_matches(city, cities, 1, 0.82)), "Europe/Berlin")


def doubt_zone(name: str | None) -> str | None:
    """Return a warning if the zone probably isn't what its name suggests, otherwise None."""
    if name in _WITHOUT_SUMMER:
        return (
            f"the zone {name} has no daylight saving time, so the schedule fires an hour late in summer: "
            f"use the name of a place, such as {_WITHOUT_SUMMER[name]}"
        )
    if offset := re.fullmatch("Etc/GMT([+-])([1-9][0-9]?)", name or ""):
        real = f"UTC{'-' if offset[1] == '+' else '+'}{offset[2]}"
        return f"the zone {name} is {real} all year, because its sign is reversed: check that, or name a place"
    return None


@cache
def _list_zones() -> frozenset[str]:
    return frozenset(files("tzdata").joinpath("zones").read_text("utf-8").split())


@cache
def encode_rules(name: str) -> str:
    """Return today's rules of a known zone: its file in the format TZif, in base64."""
    return b64encode(files("tzdata").joinpath("zoneinfo", *name.split("/")).read_bytes()).decode()


@lru_cache(maxsize=1024)
def decode_rules(name: str, rules: str) -> ZoneInfo:
    """Return the zone with exactly these rules, whichever version of `tzdata` is installed."""
    return _Zone.from_file(BytesIO(b64decode(rules)), key=name)


class _Zone(ZoneInfo):
    """A zone that can be pickled although it was read from a stream."""

    def __reduce__(self) -> tuple[Any, ...]:
        return ZoneInfo, (self.key,)
