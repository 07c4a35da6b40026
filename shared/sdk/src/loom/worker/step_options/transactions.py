"""Steps in the application's own transaction. The result commits with the step's writes, as a row: its *receipt*.

An attempt inserts the receipt as its last statement, and commits only if that works. So one attempt at most commits.
To *close* a receipt is to record in it that no attempt so far may commit, and to read the result if one has. The insert
comes last, so that a function which hangs doesn't delay the worker that closes.

A receipt is *in doubt* if an attempt may have committed, or still may. Then the next attempt closes it first, and so
does the worker before it records that the step has failed or was cancelled (`run/receipts.py`).
"""

from __future__ import annotations

import functools
import inspect
import logging
import threading
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any, NamedTuple, TypeVar

from loom.client.deferred import finish
from loom.client.destinations import Destination, Work
from loom.client.held_starts import HeldStarts
from loom.client.values.annotations import read_signature
from loom.client.values.converter import Packed
from loom.client.values.iterators import read_iterators
from loom.client.values.storage import Values
from loom.kernel.model.raw_json import RawJson
from loom.kernel.text.times import show_duration
from loom.outbox.outbox import encode_starts
from loom.outbox.transactions import Driver, connect, locate_sqlstate, refuse
from loom.worker.step_options.contention import Patience, is_contention
from loom.worker.step_options.enqueues import KEY_SUFFIX, deliver_rows, encode_rows, holding_starts
from loom.worker.this_step import locate_step

T = TypeVar("T")

# Postgres ends the session of a frozen worker, whose locks would delay its successor. A stricter setting stays.
_LIMIT_IDLE = """
set_config('idle_in_transaction_session_timeout', CAST(CAST(least(CAST(:idle_ms AS bigint), 1000 * extract(epoch FROM
    CAST(nullif(current_setting('idle_in_transaction_session_timeout'), '0') AS interval))) AS bigint) AS text), true)
"""
# A commit runs the query of such a cursor, which fails. So the function can't commit its writes without the receipt.
_NO_COMMIT = "loom commits the transaction of this step"
_FORBID_COMMIT = f"""
DECLARE loom_step CURSOR WITH HOLD FOR
SELECT current_setting('{_NO_COMMIT}' || count(*)) FROM loom_receipts WHERE false
"""
_ALLOW_COMMIT = "CLOSE loom_step"
# These settings decide which table a statement finds, and with whose rights. The first one resets the second.
_IDENTITY = ("session_authorization", "role", "search_path")
_READ_IDENTITY = "SELECT " + ", ".join(f"current_setting('{name}')" for name in _IDENTITY)
_SET_IDENTITY = "SELECT " + ", ".join(f"set_config('{name}', :{name}, true)" for name in _IDENTITY)
# Neither statement reads the table. With SERIALIZABLE, that would make unrelated steps conflict.
_INSERT = """
INSERT INTO loom_receipts AS receipt (namespace, execution_id, started_ms, key, attempt, result, types)
VALUES (:namespace, :execution_id, :started_ms, :key, ARRAY[CAST(:fence AS bigint), CAST(:count AS bigint)], {}, {})
ON CONFLICT (namespace, execution_id, started_ms, key) DO UPDATE SET written_at = now(),
"""
_WRITE = f"""{_INSERT.format(":result", ":types")}
    attempt = excluded.attempt, result = excluded.result, types = excluded.types
 WHERE receipt.result IS NULL AND receipt.attempt < excluded.attempt
RETURNING {_LIMIT_IDLE}
"""
_CLOSE = f"""{_INSERT.format("NULL", "NULL")} attempt = greatest(receipt.attempt, excluded.attempt)
RETURNING result, types, {_LIMIT_IDLE}
"""
_READ_ENQUEUED = """
SELECT result FROM loom_receipts
 WHERE namespace = :namespace AND execution_id = :execution_id AND started_ms = :started_ms AND key = :key
"""

_NO_TABLE = (
    "the table loom_receipts is missing: create it with the statement that `loom receipts sql` prints. "
    "If it exists, the connection has another search_path: change that only with SET LOCAL"
)
_ENDED = "the step has ended its transaction, which only Loom may do: remove the commit or rollback"
_ABORTED = "the step has caught an error that aborts its transaction: raise it, or put the statement in a savepoint"
_AUTOCOMMIT = "the connection begins no transaction: use one without the isolation level AUTOCOMMIT"
_AT_BEGIN = {"42P01": _NO_TABLE, "42704": _AUTOCOMMIT}
_AT_END = {
    "34000": _ENDED,
    "InvalidRequestError": _ENDED,
    "25P02": _ABORTED,
    "PendingRollbackError": _ABORTED,
    "TransactionManagementError": _ABORTED,
}
_CLOSED = ("25P03", "08003", "InterfaceError", "OperationalError")

logger = logging.getLogger("loom.worker.transactions")


class Committed(NamedTuple):
    """The result in a receipt."""

    result: Packed


class Overtaken(Exception):
    """The attempt may no longer commit. Users see this name in the failure."""


@dataclass(slots=True, kw_only=True, eq=False)
class Receipt:
    """The receipt of one step, for the worker that owns its execution. Attempts use it from their threads.

    `row`: the columns of its key, and the fence token. `pack` raises for a result that the event log wouldn't take.
    """

    function: object
    row: dict[str, str | int]
    idle_ms: int
    pack: Callable[[Any], Packed]
    values: Values
    destination: Destination  # of the jobs that the step enqueues
    copy_arguments: Callable[[], tuple[Any, Any]]
    is_metered: bool  # the step has a rate or a reservation
    is_in_doubt: bool
    _count: int = 0  # grows at the beginning and the end of each attempt
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def next_number(self) -> int:
        """Keep the attempts so far from beginning to commit, and return the next number."""
        with self._lock:
            self._count += 1
            return self._count

    async def close(self, driver: Driver, count: int) -> Committed | None:
        """Close the receipt for all attempts before the number `count`. Return the committed result, or None."""
        with _explain(_AT_BEGIN):
            async with driver.transaction():
                row = await driver.fetch(_CLOSE, **self.row, count=count - 1, idle_ms=self.idle_ms)
                assert row is not None
                enqueued = None if row[0] is None else await driver.fetch(_READ_ENQUEUED, **self._name_enqueued())
        if enqueued is not None:
            # The worker that has committed may have died before it sent them.
            await self._use_client(driver, functools.partial(deliver_rows, rows=self._decode(enqueued[0])))
        if row[0] is not None:
            logger.info("%s: the step has committed before, so its receipt has the result", self.row["execution_id"])
            return Committed(Packed(self._decode(row[0]), row[1] and self._decode(row[1])))
        with self._lock:
            self.is_in_doubt = self.is_in_doubt and count != self._count
        return None

    async def run(self, driver: Driver, count: int, call: Callable[[], Any]) -> Committed:
        """Make an attempt, unless an earlier one has committed."""
        if self.is_in_doubt:  # an earlier attempt may have committed, or may still commit
            if committed := await self.close(driver, count):
                return committed
        async with driver.transaction():
            identity = _name_settings(await driver.fetch(f"{_READ_IDENTITY}, {_LIMIT_IDLE}", idle_ms=self.idle_ms))
            with _explain(_AT_BEGIN):
                await driver.fetch(_FORBID_COMMIT)
            with holding_starts() as held:
                result = read_iterators(await _call_uncommitted(call))
                await driver.flush()
            with _explain(_AT_END):
                await driver.fetch(_ALLOW_COMMIT)
            packed = self.pack(result)
            async with _acting_as(driver, identity):
                await self._write(driver, count, packed)
                enqueued = await self._write_enqueued(driver, count, held) if held else None
            if await driver.order_commits():
                _warn_of_other_connections(getattr(self.function, "__name__", "?"))
        if enqueued is not None:
            await self._use_client(driver, functools.partial(deliver_rows, rows=enqueued, starts=held.list_starts()))
        return Committed(packed)

    async def _write_enqueued(self, driver: Driver, count: int, held: HeldStarts) -> RawJson:
        """Add the step's starts to its transaction, and return them as they are stored."""
        rows = encode_rows(await self._use_client(driver, functools.partial(encode_starts, starts=held.list_starts())))
        columns = {**self.row, **self._name_enqueued(), "result": self._encode(rows), "types": None}
        await driver.fetch(_WRITE, **columns, count=count, idle_ms=self.idle_ms)
        return rows

    def _name_enqueued(self) -> dict[str, str | int]:
        """Return the key's columns for the row with the step's starts."""
        columns = {name: self.row[name] for name in ("namespace", "execution_id", "started_ms")}
        return {**columns, "key": f"{self.row['key']}{KEY_SUFFIX}"}

    async def _use_client(self, driver: Driver, work: Work[T]) -> T:
        return await self.destination.acall(work) if driver.is_async else self.destination.call(work)

    async def _write(self, driver: Driver, count: int, packed: Packed) -> None:
        coded = {"result": self._encode(packed.json), "types": packed.types and self._encode(packed.types)}
        view = locate_step()
        with self._lock:
            if count != self._count or (view is not None and view.ending == "detached"):
                raise Overtaken("the worker has given up this attempt, so its transaction is rolled back")
            self.is_in_doubt = True
        if await driver.fetch(_WRITE, **self.row, count=count, idle_ms=self.idle_ms, **coded) is None:
            raise Overtaken("another worker has taken over this step, so this transaction is rolled back")

    def _encode(self, value: RawJson) -> bytes:
        """Return the value's bytes for the receipt.

        The value stays in the row however large it is, because the store deletes values that no event uses.
        """
        return self.values.code_checkpoint(value.encode())

    def _decode(self, data: Any) -> RawJson:
        return RawJson(self.values.read_checkpoint(bytes(data)).decode())


class Permission(NamedTuple):
    """The permission for one call of a step's function to use its receipt."""

    receipt: Receipt
    number: int
    only_closes: bool = False


PERMISSION: ContextVar[Permission | None] = ContextVar("loom_permission", default=None)


def in_transaction(function: Callable[..., Any], source: object) -> Callable[..., Any]:
    """Return a function that lacks the first parameter, and passes a connection from `source` inside a transaction.

    With a PERMISSION it returns Committed, or None after a close without a result. Raises TypeError for a method, or a
    function without such a parameter.
    """
    signature, is_async = _drop_connection(function), inspect.iscoroutinefunction(function)

    async def run(*args: Any, **kwargs: Any) -> Any:
        permission = _take_permission(wrapper)
        if permission is not None and not permission.only_closes:
            return await _attempt(permission, source, _Call(function, args, kwargs), is_async)
        async with connect(source, is_async=is_async) as driver:
            if permission is not None:
                return await permission.receipt.close(driver, permission.number)
            async with driver.transaction():
                with holding_starts() as held:
                    result = await _Call(function, args, kwargs).make(driver)
        if is_async:
            await held.asend()
        else:
            held.send()
        return result

    def run_in_thread(*args: Any, **kwargs: Any) -> Any:
        return finish(run(*args, **kwargs))

    wrapper: Any = functools.wraps(function)(run if is_async else run_in_thread)
    wrapper.__signature__ = signature
    return wrapper  # type: ignore[no-any-return]


@dataclass(slots=True)
class _Call:
    """One call of a step's function."""

    function: Callable[..., Any]
    args: Any
    kwargs: Any
    has_begun: bool = False

    async def make(self, driver: Driver) -> Any:
        self.has_begun = True
        result = self.function(driver.connection, *self.args, **self.kwargs)
        if inspect.isawaitable(result) and not driver.is_async:
            raise refuse("the step is sync, but returns something to await after its transaction: return the value")
        return await result if driver.is_async else result


async def _attempt(permission: Permission, source: object, call: _Call, is_async: bool) -> Committed:
    """Make one attempt, with as many transactions as contention needs. Keep no connection during a backoff."""
    receipt, patience = permission.receipt, Patience(is_async=is_async)
    while True:
        try:
            async with connect(source, is_async=is_async) as driver:
                with _mention_idle_limit(receipt.idle_ms):
                    return await receipt.run(driver, permission.number, functools.partial(call.make, driver))
        except Exception as error:
            is_routine = is_contention(error, has_called=call.has_begun, is_metered=receipt.is_metered)
            if not is_routine:
                raise
            has_time_left = await patience.back_off()
            if not has_time_left:
                raise
        call = _Call(call.function, *receipt.copy_arguments())


def _take_permission(function: object) -> Permission | None:
    """Take the current permission if it is for this function, otherwise return None.

    A hook or the step itself may call other functions with a transaction, and those functions have no receipt.
    """
    permission = PERMISSION.get()
    if permission is None or permission.receipt.function is not function:
        return None
    PERMISSION.set(None)
    return permission


def _drop_connection(function: Callable[..., Any]) -> inspect.Signature:
    signature = read_signature(function)
    parameters = list(signature.parameters.values())
    first = parameters[0] if parameters else None
    if first is None or first.kind > first.POSITIONAL_OR_KEYWORD or first.name in ("self", "cls"):
        raise TypeError(
            f"{getattr(function, '__name__', 'a step')} can't have a `transaction`: "
            "it must be a function, not a method, and its first parameter must take the connection"
        )
    return signature.replace(parameters=parameters[1:])


async def _call_uncommitted(call: Callable[[], Any]) -> Any:
    try:
        return await call()
    except Exception as error:
        if _NO_COMMIT in str(error):
            raise refuse(_ENDED) from error
        raise


@asynccontextmanager
async def _acting_as(driver: Driver, identity: dict[str, str]) -> AsyncIterator[None]:
    """Run the block with these settings. Then restore those of the step, which its deferred triggers need."""
    of_step = _name_settings(await driver.fetch(_READ_IDENTITY))
    if of_step != identity:
        await driver.fetch(_SET_IDENTITY, **identity)
    yield
    if of_step != identity:
        await driver.fetch(_SET_IDENTITY, **of_step)


def _name_settings(row: Sequence[str] | None) -> dict[str, str]:
    return dict(zip(_IDENTITY, row or (), strict=False))


@functools.cache  # once for each step
def _warn_of_other_connections(name: str) -> None:
    logger.warning(
        "the session of step %s uses several connections, and writes through its `binds` can repeat, because they "
        "commit before the receipt: make them idempotent, or give each database a step of its own",
        name,
    )


@contextmanager
def _explain(texts: dict[str, str]) -> Iterator[None]:
    """Replace known errors by their cause and fix. The keys of `texts` are codes of Postgres and names of classes."""
    try:
        yield
    except Exception as error:
        if text := texts.get(type(error).__name__) or texts.get(locate_sqlstate(error) or ""):
            raise refuse(text) from error
        raise


@contextmanager
def _mention_idle_limit(idle_ms: int) -> Iterator[None]:
    """Add the idle limit to the error for a lost connection, because most drivers don't report that cause."""
    try:
        yield
    except Exception as error:
        if (locate_sqlstate(error) or type(error).__name__) not in _CLOSED:
            raise
        raise ConnectionError(
            f"the step has lost its connection ({error}). Postgres also ends it after {show_duration(idle_ms)} without "
            "a statement: for longer pauses, begin the step with SET LOCAL idle_in_transaction_session_timeout"
        ) from error
