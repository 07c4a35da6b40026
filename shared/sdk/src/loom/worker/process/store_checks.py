"""The checks that a worker makes of its store before its first claim."""

from __future__ import annotations

import logging

from loom.kernel import calls as c
from loom.kernel.model.gates import why_outdated
from loom.kernel.model.releases import PREVIOUS, PREVIOUS_PORT_VERSION, RELEASE
from loom.kernel.model.replay_rules import REPLAY
from loom.kernel.model.store_limits import Limits
from loom.stores.event_store import EventStore
from loom.stores.surfaces import why_unguarded

logger = logging.getLogger("loom.worker.runner")


class IncompatibleStore(Exception):
    """The store's version doesn't fit the worker's: one can't guard operations that the other has."""


class WrongLease(ValueError):
    """`ttl_ms` is outside the store's limits for leases."""


async def read_store(store: EventStore, owner: str) -> c.StoreInfo:
    """Return the store's limits and gates. Raises IncompatibleStore if its version doesn't fit."""
    info = await store.ask(c.ReadStore())
    if info.port_version < PREVIOUS_PORT_VERSION:
        raise IncompatibleStore(
            f"the server is too old for a worker of Loom {RELEASE}: upgrade it to {PREVIOUS} or {RELEASE}"
        )
    if reason := await why_unguarded(store):
        raise IncompatibleStore(reason)
    if outdated := why_outdated(owner, REPLAY, info.features):
        logger.warning("%s", outdated)
    return info


def check_lease(ttl_ms: int, limits: Limits) -> None:
    """Raise WrongLease if `ttl_ms` is outside the store's limits."""
    if not limits.lease_min_ms <= ttl_ms <= limits.lease_max_ms:
        raise WrongLease(
            f"this store allows a ttl_ms from {limits.lease_min_ms} to {limits.lease_max_ms}, not {ttl_ms}"
        )
