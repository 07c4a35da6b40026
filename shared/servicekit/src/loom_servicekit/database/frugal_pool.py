"""A pool for the library, whose processes share a server's connections with each other and with the application."""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from collections.abc import Generator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, partial
from itertools import chain, islice
from math import inf
from time import monotonic
from typing import TYPE_CHECKING, Any, TypeAlias

import asyncpg

from loom.errors import StoreUnavailable

if TYPE_CHECKING:
    from asyncpg.pool import PoolConnectionProxy

log = logging.getLogger(__name__)

QUIET_CALLS = 30  # with fewer in a second, calls take turns on the open connections
TURN_S = 0.05  # the longest wait for such a turn, so that a slow call holds up no other
RUSH_CALLS = 100  # all loops of a process begin at once, and in a deploy so do those of all processes
RUSH_TURN_S = 2.0  # a deploy keeps the host too busy for TURN_S
FULL_S = 5.0  # until the pool tries to grow again after a failed login
LOGIN_S = 10.0  # a full pooler may accept a login, and then leave its first statement waiting

Slot: TypeAlias = "asyncpg.Pool[asyncpg.Record]"


@dataclass(slots=True, eq=False)
class _Waiter:
    """A call in the line. From `patient_until` on, it is worth a further connection."""

    turn: asyncio.Future[Slot]
    patient_until: float


class FrugalPool:
    """Opens a further connection only under load, and shares the open ones if the server gives it no further one.

    Logins run beside the calls, and each call takes whichever connection comes first. So a login that is slow or fails
    harms no call while any connection works.

    It has those methods of the driver's pool that `Database` calls. Each slot is such a pool with one connection,
    because a larger one can't be told to prefer a connection that is open.
    """

    def __init__(self, slots: Sequence[Slot]) -> None:
        self._slots = slots
        self._free = list(slots)  # the last one was used last, so that the others become idle and close
        self._lenders: dict[object, Slot] = {}  # by connection
        self._urgent: deque[_Waiter] = deque()
        self._ordinary: deque[_Waiter] = deque()
        self._logins: set[asyncio.Task[None]] = set()
        self._next_look: asyncio.TimerHandle | None = None
        self._asked_at = deque([-inf] * QUIET_CALLS, maxlen=QUIET_CALLS)
        self._grows_at = -inf
        self._rush_calls = 0  # that are still expected

    def __await__(self) -> Generator[Any, None, None]:
        for slot in self._slots:
            yield from slot.__await__()

    def expect_rush(self) -> None:
        """Let the next calls take turns. They are counted, because a start can take long on a busy host."""
        self._rush_calls = RUSH_CALLS

    def has_paused_logins(self) -> bool:
        """Return whether a login has failed so recently that the pool doesn't try to grow."""
        return monotonic() < self._grows_at

    async def acquire(self, *, is_urgent: bool = False) -> PoolConnectionProxy[asyncpg.Record]:
        """Return a connection. An urgent call overtakes the others. Only fails if this pool has no connection."""
        patient_until = self._choose_patience()
        while True:
            slot = self._take_open_slot() or await self._wait_for_turn(patient_until, is_urgent)
            try:
                connection = await slot.acquire()
            except BaseException as error:
                # The connection had expired, and the login that replaces it has failed.
                can_share = isinstance(error, StoreUnavailable) and self.get_size() > 0
                if can_share:
                    self._pause_logins(error)
                self._put_back(slot)
                if not can_share:
                    raise
            else:
                self._lenders[connection] = slot
                return connection

    def _choose_patience(self) -> float:
        now = monotonic()
        if self._rush_calls:
            self._rush_calls -= 1
            return now + RUSH_TURN_S
        is_quiet = self._asked_at[0] < now - 1
        self._asked_at.append(now)
        return now + TURN_S if is_quiet else now

    def _take_open_slot(self) -> Slot | None:
        """Return a free slot with a connection. There is none while calls wait, so this overtakes nobody."""
        for slot in reversed(self._free):
            if slot.get_size():
                self._free.remove(slot)
                return slot
        return None

    async def _wait_for_turn(self, patient_until: float, is_urgent: bool) -> Slot:
        line = self._urgent if is_urgent else self._ordinary
        waiter = _Waiter(asyncio.get_running_loop().create_future(), patient_until)
        line.append(waiter)
        self._grow()
        try:
            return await waiter.turn
        except asyncio.CancelledError:
            if waiter.turn.cancelled():
                with suppress(ValueError):  # its turn has been skipped since
                    line.remove(waiter)
            elif waiter.turn.exception() is None:  # its turn came at the same moment
                self._put_back(waiter.turn.result())
            raise

    async def release(self, connection: PoolConnectionProxy[asyncpg.Record], *, timeout: float | None = None) -> None:
        slot = self._lenders.pop(connection)
        try:
            await slot.release(connection, timeout=timeout)
        finally:
            self._put_back(slot)

    def _put_back(self, slot: Slot) -> None:
        if slot.get_size() and (turn := self._take_next_turn()):
            turn.set_result(slot)
        else:
            self._free.append(slot)
        self._grow()

    def _take_next_turn(self) -> asyncio.Future[Slot] | None:
        while line := self._urgent or self._ordinary:
            turn = line.popleft().turn
            if not turn.cancelled():
                return turn
        return None

    # Logins.

    def _grow(self) -> None:
        """Begin a login for each call that has waited long enough, and look again when the next one has."""
        if not self._free or not (self._urgent or self._ordinary):
            return
        now = monotonic()
        first = islice(chain(self._urgent, self._ordinary), len(self._slots))
        times = [max(waiter.patient_until, self._grows_at) for waiter in first]
        wanted = sum(time <= now for time in times)
        if not self.get_size():
            wanted = max(wanted, 1)  # no connection is open, so none can come back
        while self._free and len(self._logins) < wanted:
            slot = self._free.pop()
            login = asyncio.create_task(_log_in(slot))
            login.add_done_callback(partial(self._end_login, slot))
            self._logins.add(login)
        if self._next_look is not None:
            self._next_look.cancel()
        if later := [time for time in times if time > now]:
            self._next_look = asyncio.get_running_loop().call_later(min(later) - now, self._grow)

    def _end_login(self, slot: Slot, login: asyncio.Task[None]) -> None:
        self._logins.remove(login)
        error = None if login.cancelled() else login.exception()
        if error is not None:
            if self.get_size() or self._logins:
                self._pause_logins(error)
            else:
                # No connection will come, so the callers must learn the cause. Their retries pace the next logins.
                self._grows_at = -inf
                while turn := self._take_next_turn():
                    turn.set_exception(error)
        self._put_back(slot)

    def _pause_logins(self, error: BaseException) -> None:
        """Pause after any error, or the waiting calls would flood the server with logins."""
        self._grows_at = monotonic() + FULL_S
        if not self.get_size():
            return  # this may be an outage, which the callers report
        if isinstance(error, StoreUnavailable):
            _warn_of_full_server(error.detail)
        else:
            _warn_of_full_server(f"a further login has failed with {type(error).__name__}")

    # The other methods of the driver's pool.

    def get_size(self) -> int:
        return sum(slot.get_size() for slot in self._slots)

    def get_idle_size(self) -> int:
        return sum(slot.get_idle_size() for slot in self._slots)

    def get_max_size(self) -> int:
        return len(self._slots)

    async def expire_connections(self) -> None:
        for slot in self._slots:
            await slot.expire_connections()

    async def close(self) -> None:
        for login in self._logins:
            login.cancel()
        await asyncio.gather(*(slot.close() for slot in self._slots))

    def terminate(self) -> None:
        for login in self._logins:
            login.cancel()
        for slot in self._slots:
            slot.terminate()


async def _log_in(slot: Slot) -> None:
    async with asyncio.timeout(LOGIN_S):
        await slot.release(await slot.acquire())


@cache  # once in each process
def _warn_of_full_server(detail: str) -> None:
    log.warning("calls share the connections that are open, because %s", detail)
