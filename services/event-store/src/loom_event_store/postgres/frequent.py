"""The frequent calls. Those that wait for the database together share one transaction."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache, partial
from itertools import chain
from typing import Any

import asyncpg

from loom import acting, metrics
from loom.errors import Busy
from loom.kernel import calls as c
from loom.kernel.model.clock_jumps import AHEAD_MS
from loom.kernel.model.heads import DEFAULT_QUEUE
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.start import VERSION_SEEN_MS, choose_version
from loom.kernel.store.job_queues import choose_queue, leaves_queue_open
from loom.stores.event_store import is_in_doubt
from loom_event_store.polls.waiting_claims import WaitingClaims
from loom_event_store.postgres.appends import prepare_append
from loom_event_store.postgres.batches import Batches
from loom_event_store.postgres.calls import FunctionCall, awaits_messages, prepare, prepare_start
from loom_event_store.postgres.function_faults import warn_of_fault
from loom_event_store.postgres.hand_overs import make_and_hand_over
from loom_event_store.postgres.statements import Statements
from loom_event_store.postgres.tx_context import Incarnations
from loom_event_store.storage.rows import Row, rollout_from, workflow_from
from loom_servicekit.database.postgres import Connection, Database
from loom_servicekit.database.tables import Elsewhere


class FrequentCalls:
    """Makes the calls that have an SQL function."""

    def __init__(
        self, database: Database, limits: Limits, incarnations: Incarnations, waiting_claims: WaitingClaims
    ) -> None:
        self._database = database
        self._limits = limits
        self._incarnations = incarnations
        self._waiting_claims = waiting_claims
        self._batches_of = cache(lambda statement: Batches(partial(self._make_all, statement)))

    async def make(self, call: Any) -> Any:
        """Make the call and return its response, or None if the kernel must decide."""
        if isinstance(call, c.Start | c.Send) and acting.current_operator() is not None:
            return None  # their functions don't record the actor
        prepared: FunctionCall[Any] | None
        if isinstance(call, c.Append):
            prepared = prepare_append(call, self._limits)
        elif isinstance(call, c.Start) and call.code_version is None and call.queue is not None:
            if (version := await self._choose_version(call)) is None:
                return None  # the kernel starts the job on its own queue
            prepared = prepare_start(call, version, self._limits, self._incarnations)
        elif isinstance(call, c.Start) and call.follows_rollout and await self._may_change_version(call):
            return None  # the kernel compares the schemas
        else:
            prepared = prepare(call, self._limits, self._incarnations)
        if prepared is None:
            return None
        row = None
        if getattr(call, "sender", None) is None:  # otherwise it locks a second execution
            batches = self._batches_of(prepared.statement)
            row = await batches.add((call.namespace, call.execution_id), prepared, prepared.size)
        if row is None and isinstance(call, c.Send):  # it waits for its locks outside the batches, and delays nobody
            prepared.parameters["waits"] = True
            (row,) = await self._make_all(prepared.statement, [prepared])
        elif row is None and awaits_messages(call):  # a sender at another event store may have its head
            (row,) = await self._make_all("make_park_alone", [prepared])
        if row is None:
            metrics.KERNEL_FALLBACKS.add(operation=c.name_of(type(call)))
            return None
        return prepared.read(row)

    async def _may_change_version(self, call: c.Start) -> bool:
        return call.queue is not None and await self._choose_version(call) != call.code_version

    async def _choose_version(self, call: c.Start) -> str | None:
        """Return the version for a start by name, or None if the start is for a job that has another queue."""

        async def work(connection: Connection) -> str | None:
            at = Statements(connection)
            now = await at.number("instant")
            named = {"namespace": call.namespace, "workflow": call.workflow}
            times = {"since": now - VERSION_SEEN_MS, "ahead_at": now + AHEAD_MS}
            if leaves_queue_open(call):
                everywhere = {"queue": None, "code_version": None, "skipped": 0, "limit": c.DESCRIPTIONS_MAX}
                known = await at.all("workflows", workflow_from, **named, **times, **everywhere)
                if choose_queue(known, DEFAULT_QUEUE) != DEFAULT_QUEUE:
                    return None
            (rollout,) = await at.all("rollout", rollout_from, **named, **times, queue=call.queue)
            return choose_version(rollout, call.execution_id)

        return await self._database.run(work)

    async def _make_all(self, statement: str, calls: Sequence[FunctionCall[Any]]) -> Sequence[Row | None]:
        runs = 0

        async def work(connection: Connection) -> list[Row | None]:
            nonlocal runs
            runs += 1
            return await make_and_hand_over(Statements(connection), statement, calls, self._waiting_claims)

        again = all(call.is_recognised for call in calls)
        try:
            made = await self._database.run(work, again=again, is_urgent=statement == "make_renewals")
        except (Busy, Elsewhere, asyncpg.PostgresError) as error:
            if isinstance(error, Busy) and (len(calls) == 1 or not runs):  # a full pool has no room for single calls
                raise
            if is_in_doubt(error):  # if the single calls failed, too, nobody would learn of the first run
                raise
            warn_of_fault(statement, error)
            return [None] * len(calls)  # nothing was written; the kernel decides each call on its own
        if runs == 1 and None in made:  # otherwise, a run of unknown outcome may have used them
            unused = (call.incarnations for call, row in zip(calls, made, strict=True) if row is None)
            self._incarnations.put_back(chain.from_iterable(unused))
        return made
