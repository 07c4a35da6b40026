"""Retention's schema, for `migrate`."""

from __future__ import annotations

from loom_servicekit.database.migrations import Schema

SCHEMA = Schema(name="retention", package="loom_retention")
