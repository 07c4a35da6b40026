"""The preparation of connections. Postgres plans a function on each connection's first call, which is far slower."""

from __future__ import annotations

import asyncio
import logging

from loom_event_store.postgres.statements import Statements
from loom_servicekit.database.postgres import Connection, Database

log = logging.getLogger(__name__)

CONNECTIONS = 4
"""A pool prefers the connections that it used last, so it only needs others under load."""

_WRITES = ("make_starts", "make_appends", "make_parks", "make_sends", "make_children", "make_resumes")
_READS = ("heads_with_ends", "heads_with_edges")
_NOBODY = {"namespace": "", "queue": "", "grant_hash": "", "owner": ""}


async def warm_up(database: Database, connections: int = CONNECTIONS) -> None:
    """Open some connections, and run the frequent statements on each, for no execution. A failure only costs time."""
    rounds = (database.run(_run_frequent) for _ in range(connections))
    for error in filter(None, await asyncio.gather(*rounds, return_exceptions=True)):
        log.info("could not prepare a connection, so its first calls are slower: %r", error)


async def _run_frequent(connection: Connection) -> None:
    at = Statements(connection)
    for name in _WRITES:
        await at.make(name, [], offer=None)
    for name in _READS:
        await at.run(name, namespaces=[], ids=[])
    await at.run(
        "claim_runnable", **_NOBODY, workflows=[], max=0, ttl_ms=0, replay=None, quarantined=False, backlog=None
    )
    nothing: dict[str, list[object]] = {"workflows": [], "jobs": [], "starts": [], "ttls": [], "ends": []}
    await at.run("exchange_jobs", **_NOBODY, **nothing, room=0, ttl_ms=0, replay=0, bytes=0)
