"""Bridges from the schemas of a release whose migrations were later replaced."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from importlib.resources import files

LEADS_TO = 1
"""The migration whose schema every bridge makes. The ordinary migrations continue from there."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bridge:
    """The signs of an old schema, and the `script` that changes it into that of migration LEADS_TO.

    Postgres has the old schema if it has applied exactly the migrations with these `checksums`. A SQLite file has it
    if it has this `user_version` and these `columns`, which are by table and separated by spaces.
    """

    release: str
    script: str
    checksums: Sequence[str] | None = None
    user_version: int | None = None
    columns: Mapping[str, str] = field(default_factory=dict)


def read_bridge(package: str) -> Bridge | None:
    """Return the bridge in the package's `bridge.toml` and `bridge.sql`, or None if it has none."""
    signs, script = files(package) / "bridge.toml", files(package) / "bridge.sql"
    if not signs.is_file():
        return None
    return Bridge(script=script.read_text("utf-8"), **tomllib.loads(signs.read_text("utf-8")))
