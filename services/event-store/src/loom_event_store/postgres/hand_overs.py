"""Writes that make executions runnable, and claim them in the same statement for polls that wait here (ADR 16)."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Sequence
from functools import partial
from typing import Any

import asyncpg

from loom.kernel import calls as c
from loom.kernel.digests import grant_hash
from loom.kernel.heads import Head
from loom_event_store import rows
from loom_event_store.offers import Offer, Offers
from loom_event_store.postgres.calls import FunctionCall
from loom_event_store.postgres.claims import build_claims
from loom_event_store.postgres.statements import Parameters, Statements
from loom_event_store.rows import Row
from loom_servicekit.database.postgres import Database, is_lost


class HandOvers:
    """Runs the statements of `calls.sql`, with the polls that wait for the work that their calls may make."""

    def __init__(self, database: Database, offers: Offers) -> None:
        self._database = database
        self._offers = offers

    async def make(self, at: Statements, statement: str, calls: Sequence[FunctionCall[Any]]) -> list[Row | None]:
        """Return the row of each call, as `Statements.make` does. If that fails with polls, make the calls without."""
        given = [call.parameters for call in calls]
        namespace, work = self._find_work(calls)
        with self._offers.lend(namespace, set(work.values())) as lent:
            if lent:
                offer = {"namespace": namespace, "ids": list(work), "polls": [_describe(each.call) for each in lent]}
                try:
                    return self._serve(lent, await at.make(statement, given, offer=offer))
                except BaseException as error:
                    for each in lent:
                        each.doubt()
                    if not isinstance(error, asyncpg.PostgresError) or is_lost(error):
                        raise
        return await at.make(statement, given, offer=None)

    def _find_work(self, calls: Sequence[FunctionCall[Any]]) -> tuple[str, dict[str, str | None]]:
        """Return the first namespace in which polls wait for these calls, and the `work` of its calls."""
        awaited = [call for call in calls if call.work and call.parameters["namespace"] in self._offers]
        namespace = awaited[0].parameters["namespace"] if awaited else ""
        own = (call for call in awaited if call.parameters["namespace"] == namespace)
        return namespace, {id: queue for call in own for id, queue in (call.work or {}).items()}

    def _serve(self, lent: Sequence[Offer], made: list[Row | None]) -> list[Row | None]:
        """Give each poll what was claimed for it, which is in one of the rows. Return the rows."""
        handed = next((row["handed"] for row in made if row is not None and row["handed"]), "[]")
        heads: defaultdict[Offer, list[Head]] = defaultdict(list)
        for each in json.loads(handed):
            heads[lent[each["poll"] - 1]].append(rows.head_from(each["head"]))
        for offer, claimed in heads.items():
            offer.serve(partial(self._collect, offer.call, claimed))
        return made

    async def _collect(self, call: c.ClaimRunnable, claimed: Sequence[Head]) -> c.Claims:
        return await self._database.run(lambda connection: build_claims(Statements(connection), call, claimed))


def _describe(call: c.ClaimRunnable) -> Parameters:
    return {
        "queue": call.queue,
        "workflows": call.workflows,
        "max": call.max,
        "grant_hash": grant_hash(call.grant_secret),
        "owner": call.owner,
        "ttl_ms": call.ttl_ms,
        "replay": call.replay,
    }
