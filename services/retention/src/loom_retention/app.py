"""Wiring of retention."""

from __future__ import annotations

import logging
from os.path import expanduser

from loom.buckets.opening import open_bucket
from loom.stores.event_store import EventStore
from loom_retention.archive import Archive
from loom_retention.archive.reading import ArchiveReader
from loom_retention.catalogue import Catalogue
from loom_retention.erasure.eraser import Eraser
from loom_retention.erasure.routes import ErasureRequests
from loom_retention.policy import Policies, list_warnings
from loom_retention.routes import describe_bodies, routes
from loom_retention.settings import RetentionSettings
from loom_retention.sweep import Sweeper
from loom_retention.sweep_loop import SweepLoop
from loom_servicekit.replicas.heartbeats import Heartbeats
from loom_servicekit.service import Service

log = logging.getLogger(__name__)


def build_service(
    settings: RetentionSettings, *, store: EventStore, catalogue: Catalogue, owner: str, keeps_lease: bool = True
) -> Service:
    """Build the service. The caller opens and closes `store` and `catalogue`.

    `owner` names this process in leader leases and in the fleet. `keeps_lease`: see `SweepLoop`.
    """
    for warning in list_warnings(Policies(settings=settings.keep)):
        log.warning(warning)
    bucket = open_bucket(str(settings.archive), settings.s3) if settings.archive else None
    archive = None if bucket is None else Archive(store, bucket, catalogue.archives)
    large_values = open_bucket(expanduser(settings.large_values), settings.s3) if settings.large_values else None
    sweeper = Sweeper(store, catalogue, archive, settings.keep, large_values)
    schedule = SweepLoop(
        store,
        sweeper,
        catalogue,
        owner,
        every_ms=settings.retention_every_ms,
        has_default_file=settings.has_default_file,
        keeps_lease=keeps_lease,
        eraser=Eraser(store, catalogue.erasures, catalogue.copies, bucket, large_values),
    )
    reader = ArchiveReader(bucket, catalogue.archives)
    erasures = ErasureRequests(store, catalogue.erasures, catalogue.copies, bucket, reader, schedule.wake)
    return Service(
        name="retention",
        routes=(*routes(store, catalogue, schedule, settings.keep), *reader.routes, *erasures.routes),
        background=(Heartbeats(store, "retention", owner, requires_store=True), schedule),
        build_schemas=lambda: describe_bodies(settings.keep),
    )
