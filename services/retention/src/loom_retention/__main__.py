"""Retention as a process of its own, against an event store's REST API."""

from __future__ import annotations

import logging

from loom.client.event_store import HttpEventStore
from loom_retention.app import build_service
from loom_retention.policy import show_times
from loom_retention.schema import SCHEMA
from loom_retention.settings import RetentionSettings
from loom_retention.store import SqlCatalogue
from loom_servicekit.database.storage import open_tables
from loom_servicekit.process.standalone import run_service, serve_until_stopped
from loom_servicekit.replicas.leadership import new_owner

log = logging.getLogger(__name__)


def main() -> None:
    """Serve until SIGINT or SIGTERM, then finish the sweep's current page and resign the leader lease."""
    run_service(RetentionSettings, serve)


async def serve(settings: RetentionSettings) -> None:
    """Open the catalogue and the event store's client, and serve until SIGINT or SIGTERM."""
    log.info("retention keeps executions for these times, unless a policy has others: %s", show_times(settings.keep))
    async with (
        open_tables(settings, SCHEMA) as (tables, checks),
        HttpEventStore(settings.event_store_url, own_shard=settings.shard) as store,
    ):
        service = build_service(settings, store=store, catalogue=SqlCatalogue(tables), owner=new_owner())
        await serve_until_stopped([*checks, service], settings, title="Loom retention")


if __name__ == "__main__":
    main()
