"""The relay of an outbox: makes the calls of committed rows, and then deletes the rows.

A relay that dies in between leaves rows whose calls were made. The store recognises them when they come again.
"""

from __future__ import annotations

import asyncio
import logging
from collections import defaultdict
from collections.abc import Iterable
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from random import SystemRandom
from typing import Any, NamedTuple, Protocol

from loom import tracing
from loom.client.dated_starts import start_as_of
from loom.errors import Forbidden, InboxFull, Invalid, Refused, Unauthenticated
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.backoff import full_jitter_ms
from loom.kernel.model.pages import PAGE_BYTES
from loom.outbox.table import Entry, Row
from loom.stores.connections import READ_ONLY, run_on
from loom.stores.event_store import EventStore
from loom.stores.refusals import is_about_path
from loom.wire.codec import is_relaying

POLL_S = 0.1
BACKOFF_CAP_MS = 5_000
ROUND_ROWS = 100
ROUND_S = 20  # for the calls of one round; must stay below the timeouts in _TAKE_LOCK
STATEMENTS_S = 10  # for the rest of a round; a server that has vanished doesn't close its connections
POOL_S = 10  # to get a connection and to return it, for which a pool asks the server to reset it
FULL_INBOX_S = 5  # until the relay tries the calls for a receiver again

# One relay of a namespace works at a time. If it freezes, Postgres ends its session, and another one goes on.
# Between the Parse and the Bind of a statement, only transaction_timeout runs, which Postgres has since version 17.
# TCP's probes also run there, and find a host that has vanished. A pooler names another process, and gets none.
# The DELETE fails on a standby, where the relay would miss rows, or deliver the same ones again and again.
_TAKE_LOCK = """
WITH probe AS (DELETE FROM loom_outbox WHERE false)
SELECT pg_try_advisory_xact_lock(hashtextextended('loom_outbox/' || $1, 0)),
       set_config('idle_in_transaction_session_timeout', '30s', true),
       CASE WHEN current_setting('transaction_timeout', true) = '0'
            THEN set_config('transaction_timeout', '31s', true) END,
       CASE WHEN pg_backend_pid() = $2::bigint AND current_setting('tcp_user_timeout') = '0' THEN ARRAY[
            set_config('tcp_keepalives_idle', '10', true), set_config('tcp_keepalives_interval', '10', true),
            set_config('tcp_user_timeout', '30s', true)
       ]::text END
"""
# A table from an earlier release lacks `enqueued_at`.
# There is no cursor, because rows don't commit in the order of their ids. Those of a transaction have the same time.
_READ_NEXT = """
SELECT (
    SELECT min(id) FROM loom_outbox AS earlier
     WHERE (namespace, execution_id, created_at) = (counted.namespace, counted.execution_id, counted.created_at)
       AND error IS NOT NULL AND kind = 'start' AND earlier.id < counted.id
) AS rejected_start, clock_timestamp() AS read_at, * FROM (
    SELECT *, sum(bytes) OVER (ORDER BY id) - bytes AS bytes_before FROM (
        SELECT *, octet_length(call) + octet_length(large_values) AS bytes FROM loom_outbox
         WHERE namespace = $1 AND error IS NULL AND execution_id <> ALL ($2::text[]) ORDER BY id LIMIT $3
    ) AS oldest
) AS counted WHERE bytes_before < $4 ORDER BY id
"""
_DELETE = "DELETE FROM loom_outbox WHERE id = ANY ($1::bigint[])"
_REJECT = "UPDATE loom_outbox SET error = $2 WHERE id = $1"

_REMEDIES: dict[str | None, str] = {
    "42P01": "create it with the statements that `loom outbox sql` prints",
    READ_ONLY: "the relay connects again, so point its URL at the primary",
}

logger = logging.getLogger(__name__)


class Pool(Protocol):
    """A pool of asyncpg."""

    def acquire(self) -> AbstractAsyncContextManager[Any]: ...


class Waiting(NamedTuple):
    """A row to deliver. `rejected_start`: the row in its transaction that has failed to start its execution."""

    id: int
    rejected_start: int | None
    row: Row
    waited_ms: int


def read_waiting(found: Any) -> Waiting:
    """Return the row in a record of asyncpg."""
    waited = found["read_at"] - (found.get("enqueued_at") or found["read_at"])
    row = Row(*(found[name] for name in Row._fields))
    return Waiting(found["id"], found.get("rejected_start"), row, max(0, round(waited.total_seconds() * 1000)))


class FullInboxes:
    """The executions whose rows must wait, because their inbox is full. Otherwise those rows would fill each round."""

    def __init__(self) -> None:
        self._until: dict[tuple[str, str], float] = {}  # the loop's time at which to try again

    def add(self, row: Row) -> None:
        self._until[row.namespace, row.execution_id] = asyncio.get_running_loop().time() + FULL_INBOX_S

    def list_names(self) -> list[tuple[str, str]]:
        """Return the namespace and the id of each."""
        now = asyncio.get_running_loop().time()
        self._until = {name: until for name, until in self._until.items() if until > now}
        return list(self._until)


@dataclass(slots=True)
class Round:
    """The fate of some rows, by their ids. `failure` has kept others from being delivered."""

    delivered: list[int] = field(default_factory=list)
    rejected: dict[int, str] = field(default_factory=dict)
    failure: Exception | None = None

    def check_progress(self) -> None:
        """Raise the failure if it has stopped all rows."""
        if self.failure and not (self.delivered or self.rejected):
            raise self.failure


class Relay:
    """Delivers the rows of one namespace. Those for one execution keep their order, and others don't wait for them."""

    def __init__(self, pool: Pool, store: EventStore, namespace: Namespace) -> None:
        self._pool = pool
        self._full = FullInboxes()
        self._delivery = Delivery(store, self._full)
        self._namespace = namespace

    async def run(self) -> None:
        """Deliver rows until the task is cancelled."""
        failures, rng = 0, SystemRandom()
        while True:
            try:
                has_worked = await self.deliver_some()
            except Exception as error:
                logger.warning("could not relay the outbox, retrying: %s", explain_failure(error))
                await asyncio.sleep(full_jitter_ms(failures, rng, cap_ms=BACKOFF_CAP_MS) / 1000)
                failures += 1
            else:
                failures = 0
                await asyncio.sleep(0 if has_worked else POLL_S)

    async def deliver_some(self) -> bool:
        """Deliver the oldest rows, and return whether there were any. Raises an error that has stopped all of them."""
        within_s = ROUND_S + STATEMENTS_S
        async with asyncio.timeout(within_s + POOL_S), self._pool.acquire() as connection:
            done = await run_on(connection, self._run_round(connection), within_s)
        if done is None:
            return False
        done.check_progress()
        return True

    async def _run_round(self, connection: Any) -> Round | None:
        """Return None if there are no rows, or if another relay has them."""
        async with connection.transaction(isolation="read_committed"):
            if not await connection.fetchval(_TAKE_LOCK, self._namespace, connection.get_server_pid()):
                return None
            full = [execution_id for _, execution_id in self._full.list_names()]
            found = await connection.fetch(_READ_NEXT, self._namespace, full, ROUND_ROWS, PAGE_BYTES)
            if not found:
                return None
            done = await self._delivery.deliver(map(read_waiting, found))
            await connection.execute(_DELETE, done.delivered)
            await connection.executemany(_REJECT, done.rejected.items())
            return done


class Delivery:
    """Makes the calls of rows, for the relay of an application's table and for that of Loom's own."""

    def __init__(self, store: EventStore, full: FullInboxes) -> None:
        self._store = store
        self._full = full

    async def deliver(self, rows: Iterable[Waiting]) -> Round:
        """Make the calls of these rows, and return the fate of each."""
        by_execution: dict[tuple[str, str], list[Waiting]] = defaultdict(list)
        for waiting in rows:
            by_execution[waiting.row.namespace, waiting.row.execution_id].append(waiting)
        done = Round()
        try:
            async with asyncio.timeout(ROUND_S):
                await asyncio.gather(*(self._deliver_in_order(each, done) for each in by_execution.values()))
        except TimeoutError:
            done.failure = TimeoutError(f"Loom didn't respond within {ROUND_S} seconds")
        return done

    async def _deliver_in_order(self, rows: list[Waiting], done: Round) -> None:
        """Deliver the rows of one execution, up to the first that fails. The others depend on its fate."""
        is_relaying.set(True)  # for this task only
        try:
            for id, rejected_start, row, waited_ms in rows:
                await self._make_calls(row, rejected_start, waited_ms)
                done.delivered.append(id)
        except InboxFull as error:
            logger.warning("outbox row %d waits: %s", id, error)
            self._full.add(row)
        except Exception as error:
            if _is_rejection(error):
                logger.error("outbox row %d was rejected, and stays in the table: %s", id, error)
                done.rejected[id] = str(error)
            else:
                done.failure = error

    async def _make_calls(self, row: Row, rejected_start: int | None, waited_ms: int) -> None:
        if rejected_start is not None:  # the id may belong to another execution
            raise Invalid(f"the start of {row.execution_id} in the same transaction was rejected: row {rejected_start}")
        with tracing.outbox_row(row.traceparent):
            for call in Entry.decode(row).list_calls():
                if isinstance(call, c.Start):
                    await start_as_of(self._store.ask, call, waited_ms)
                else:
                    await self._store.ask(call)


def _is_rejection(error: Exception) -> bool:
    """Return whether the row is at fault. A wrong key or URL of the relay must not reject every row."""
    if isinstance(error, Unauthenticated | Forbidden) or not isinstance(error, Invalid | Refused):
        return False
    return not is_about_path(error)


def explain_failure(error: Exception) -> str:
    """Return the error's text, with its remedy if there is one."""
    if remedy := _REMEDIES.get(getattr(error, "sqlstate", None)):
        return f"{error}: {remedy}"
    if isinstance(error, TimeoutError) and not str(error):
        return "the pool didn't lend or take back a connection in time"
    return f"{type(error).__name__}: {error}"
