"""The event store's schema, for `migrate`."""

from __future__ import annotations

from loom_event_store.postgres.upgrades import check_upgrade
from loom_servicekit.database.migrations import Schema

SCHEMA = Schema(
    name="event_store", package="loom_event_store.postgres", lasting_function="epoch", check_upgrade=check_upgrade
)
