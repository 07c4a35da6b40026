"""The timers' schema, for `migrate`."""

from __future__ import annotations

from loom_servicekit.database.migrations import Schema

SCHEMA = Schema(name="timers", package="loom_timers", is_derived=True)  # I32
