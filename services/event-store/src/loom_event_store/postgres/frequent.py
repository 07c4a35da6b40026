"""The frequent calls. Those that wait for the database together share one transaction."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from itertools import chain
from typing import Any

import asyncpg

from loom.errors import Busy
from loom.kernel import calls as c
from loom.kernel.decisions.starting import VERSION_SEEN_MS
from loom.kernel.limits import Limits
from loom_event_store.postgres.appends import PlainAppend, append_all, plain_append
from loom_event_store.postgres.batches import Batches
from loom_event_store.postgres.calls import FunctionCall, prepare, prepare_start
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.postgres.tx_context import Incarnations
from loom_event_store.rows import Row
from loom_servicekit.postgres import Connection, Database

_ALONE = frozenset({"send_v1"})
"""Functions that lock a second execution, or fail for a retry."""
SHARED_FROM = 2
"""The least number of calls that share a statement. A call on its own waits for locks instead."""


class FrequentCalls:
    """Makes the calls that have an SQL function."""

    def __init__(self, database: Database, limits: Limits, incarnations: Incarnations) -> None:
        self._database = database
        self._limits = limits
        self._incarnations = incarnations
        self._appends = Batches(self._append_all)
        self._others: dict[str, Batches[FunctionCall[Any], Row]] = {}  # by function

    async def make(self, call: c.Call[Any]) -> Any:
        """Make the call and return its response, or None if the kernel must decide."""
        if isinstance(call, c.Append):
            append = plain_append(call, self._limits)
            return append and await self._appends.add(
                (call.namespace, call.execution_id), append, append.parameters["bytes"]
            )
        if isinstance(call, c.Start) and call.code_version is None and call.queue is not None:
            prepared = prepare_start(call, await self._choose_version(call), self._limits, self._incarnations)
        else:
            prepared = prepare(call, self._limits, self._incarnations)
        if prepared is None:
            return None
        row = await self._call(prepared)
        return None if row is None else prepared.read(row)

    async def _choose_version(self, call: c.Start) -> str:
        """Return the newest version of the workflow's workers, or 0."""

        async def work(connection: Connection) -> str:
            at = Statements(connection)
            since = await at.number("instant") - VERSION_SEEN_MS
            place = {"namespace": call.namespace, "queue": call.queue, "workflow": call.workflow}
            return await at.first("newest_version", lambda row: str(row["code_version"]), **place, since=since) or "0"

        return await self._database.run(work)

    async def _call(self, prepared: FunctionCall[Any]) -> Row | None:
        if prepared.function in _ALONE:
            (row,) = await self._call_all(prepared.function, [prepared])
            return row
        batches = self._others.get(prepared.function)
        if batches is None:
            batches = self._others[prepared.function] = Batches(partial(self._call_all, prepared.function))
        return await batches.add(prepared.execution, prepared, prepared.size)

    async def _append_all(self, appends: Sequence[PlainAppend]) -> Sequence[c.Appended | None]:
        def work(connection: Connection) -> Any:
            return append_all(connection, appends, self._limits)

        try:
            made: Sequence[c.Appended | None] = await self._database.run(work, again=True)
            return made
        except (Busy, asyncpg.PostgresError):
            return [None] * len(appends)  # nothing was written; the kernel decides each of them on its own

    async def _call_all(self, function: str, calls: Sequence[FunctionCall[Any]]) -> Sequence[Row | None]:
        runs = 0

        async def work(connection: Connection) -> list[Row | None]:
            nonlocal runs
            runs += 1
            at = Statements(connection)
            if len(calls) < SHARED_FROM:
                return [*await at.call(function, return_row, **calls[0].parameters)] or [None]
            made = await at.call_each(function, [call.parameters for call in calls])
            return [made.get(number) for number in range(len(calls))]

        try:
            made = await self._database.run(work, again=all(call.is_recognised for call in calls))
        except (Busy, asyncpg.PostgresError) as error:
            if len(calls) == 1 and not isinstance(error, asyncpg.UniqueViolationError):
                raise
            return [None] * len(calls)  # nothing was written; the kernel decides each call on its own
        if runs == 1:  # otherwise, a run of unknown outcome may have used them
            unused = (call.incarnations for call, row in zip(calls, made, strict=True) if row is None)
            self._incarnations.put_back(chain.from_iterable(unused))
        return made
