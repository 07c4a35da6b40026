"""The tables of docs/reference/settings.md, from the services' classes of settings.

The docstring of a field describes its variable. If several services read a variable, exactly one class describes it.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import Field, dataclass, fields, is_dataclass
from typing import Any

from loom.kernel.model.store_limits import Limits
from loom.kernel.model.times import UNITS_MS
from loom.retention.policies import OwnPolicy, RetentionPolicy, show_time
from loom_servicekit.api.descriptions import read_descriptions
from loom_servicekit.settings import unit_of
from tests.fixtures.variables import SETTINGS
from tools.generate.reference.sources import list_own_bases, read_own_members
from tools.generate.sections import format_table

SECTIONS = {
    "access": "DEV|ACCESS_.*|WEBHOOKS",
    "databases": "DB_.*|DATA",
    "observing": "LOG|LOG_URL|METRICS_.*|TRACING_.*|TRACE_URL",
    "retention": "KEEP_.*|RETENTION_EVERY_MS|ARCHIVE|S3_.*",
    "kafka": "KAFKA_.*",
    "limits": "LIMITS_.*",
    "services": ".*",
}
"""A variable is in the first section that matches its name after `LOOM_`."""

IN_OPENAPI = {Limits: Limits, RetentionPolicy: OwnPolicy}
"""Classes whose fields are members of the REST API, too, with the class that describes them for people."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """A variable as one service reads it."""

    variable: str
    service: str
    default: str
    description: str | None


def render_sections() -> dict[str, str]:
    """Return the table of each section."""
    sections: dict[str, dict[str, list[Reading]]] = {name: defaultdict(list) for name in SECTIONS}
    for service, cls in SETTINGS.items():
        for reading in list_readings(service, cls(dev=True)):
            section = next(name for name, form in SECTIONS.items() if re.fullmatch(f"LOOM_({form})", reading.variable))
            sections[section][reading.variable].append(reading)
    return {name: _render_table(variables) for name, variables in sections.items()}


def list_readings(service: str, settings: Any, prefix: str = "LOOM_") -> Iterator[Reading]:
    """Yield a reading for each field of these settings and of their nested ones."""
    cls = type(settings)
    texts = read_descriptions(IN_OPENAPI[cls]) if cls in IN_OPENAPI else _read_docstrings(cls)
    for field in fields(cls):
        variable, value = prefix + field.name.upper(), getattr(settings, field.name)
        if is_dataclass(value):
            yield from list_readings(service, value, f"{variable}_")
        else:
            yield Reading(variable=variable, service=service, default=_show(field), description=texts.get(field.name))


def choose_description(readings: Sequence[Reading]) -> str:
    """Return the description of a variable as a cell. Raises ValueError if it has none, or several."""
    texts = {reading.description for reading in readings if reading.description}
    if len(texts) != 1:
        raise ValueError(f"{readings[0].variable} has {len(texts)} descriptions: give one of its fields a docstring")
    return " ".join(texts.pop().split()).removesuffix(".")


def _read_docstrings(cls: type) -> dict[str, str]:
    members = (member for base in reversed(list_own_bases(cls)) for member in read_own_members(base).items())
    return {name: each.docstring for name, each in members if each.docstring}


def _render_table(variables: Mapping[str, Sequence[Reading]]) -> str:
    rows = (
        [f"`{variable}`", _list_defaults(readings), _list_services(readings), choose_description(readings)]
        for variable, readings in variables.items()
    )
    return format_table(("setting", "default", "read by", "description"), rows)


def _list_defaults(readings: Sequence[Reading]) -> str:
    if len({reading.default for reading in readings}) == 1:
        return readings[0].default
    return ", ".join(f"{reading.default} ({reading.service})" for reading in readings)


def _list_services(readings: Sequence[Reading]) -> str:
    return "all" if len(readings) == len(SETTINGS) else ", ".join(reading.service for reading in readings)


def _show(field: Field[Any]) -> str:
    """Return the default as one would write it into the variable."""
    if field.default in (None, (), ""):
        return "none"
    if (unit := unit_of(field)) and not field.name.endswith("_per_s"):
        return f"`{show_time(field.default * UNITS_MS[unit])}`"
    return f"`{int(field.default) if isinstance(field.default, bool) else field.default}`"
