"""Any number of callers can wait for executions, on a limited number of connections."""

from __future__ import annotations

import asyncio
import random
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from loom.client.http.connection import HttpClient, decode_response, error_of
from loom.client.http.transport import NoResponse
from loom.errors import Contended, LoomError
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.validation import check_wellformed
from loom.wire.batches import BatchedResponse
from loom.wire.paths import BY_CALL
from loom.wire.results import ENDS, ENDS_MAX, Awaited, ReadEnds

ENDS_ALONE = 64
"""While this many polls are under way, further polls for an end share requests."""
POLLS_ALONE = 256
"""While this many are under way, all other polls take turns. Each may need a connection, and so a file descriptor."""
GAP_S = 0.01
"""A shared request collects polls for this long, and as long again for each one under way. If the service keeps them
for 10 s, no more than about 45 are open that aren't full."""
AGAIN_S = 1.0  # between attempts to share a request, after one has failed
TURNS, TURN_S = 4, 0.02
"""At most this many polls have a turn, each for at least this long. They make a tenth of the requests of a key."""

_EVENTS = BY_CALL[c.ReadEvents]
_LIMITS = Limits()


def is_poll(call: c.ReadEvents) -> bool:
    """Return whether a caller makes this call to wait for an execution."""
    return call.wait_ms > 0 or call.from_seq == c.END


class Polls:
    """The polls for event logs of one client on one event loop.

    The first ones are sent as they are, which is fastest. Further polls for an end share requests. Those that can't
    take turns to ask without being kept open.
    """

    def __init__(self, http: HttpClient) -> None:
        self._http = http
        self._alone = 0
        self._shared: defaultdict[tuple[Namespace, int], _SharedPolls] = defaultdict(lambda: _SharedPolls(http))
        self._turns = asyncio.Semaphore(TURNS)

    async def ask(self, call: c.ReadEvents) -> c.Log:
        """Return the response, which may be empty before `wait_ms` is over. Raises the errors of `HttpClient.ask`."""
        may_share = call.from_seq == c.END and call.after_report is None
        if self._alone < (ENDS_ALONE if may_share else POLLS_ALONE):
            return await self._ask_alone(call)
        if not may_share:
            return await self._ask_in_turn(call)
        log = await self._share(call)
        return await self._ask_both_ways(call) if log is None else log

    async def _share(self, call: c.ReadEvents) -> c.Log | None:
        return await self._shared[call.namespace, call.wait_ms].ask(call)

    async def _ask_both_ways(self, call: c.ReadEvents) -> c.Log:
        """Wait for a turn, which also finds a lasting error. It may be minutes away, so keep trying to share, too."""
        ways = (asyncio.create_task(self._ask_in_turn(call)), asyncio.create_task(self._share_again(call)))
        try:
            done, _ = await asyncio.wait(ways, return_when=asyncio.FIRST_COMPLETED)
            return done.pop().result()
        finally:
            for way in ways:
                way.cancel()

    async def _share_again(self, call: c.ReadEvents) -> c.Log:
        while True:
            await asyncio.sleep(AGAIN_S)
            if (log := await self._share(call)) is not None:
                return log

    async def _ask_alone(self, call: c.ReadEvents) -> c.Log:
        self._alone += 1
        try:
            return await self._http.ask(_EVENTS, call)
        finally:
            self._alone -= 1

    async def _ask_in_turn(self, call: c.ReadEvents) -> c.Log:
        async with self._turns:
            await asyncio.sleep(TURN_S)
            return await self._http.ask(_EVENTS, replace(call, wait_ms=0))


@dataclass(slots=True)
class _Poll:
    """A poll that shares a request. Its `line` is None if the request ended without one."""

    call: c.ReadEvents
    line: asyncio.Future[BatchedResponse | None]
    request: _Request | None = None

    def arrive(self, line: BatchedResponse | None) -> None:
        if not self.line.done():  # its caller may have been cancelled
            self.line.set_result(line)


@dataclass(slots=True)
class _Request:
    """A shared request, and the number of callers that still wait for it."""

    task: asyncio.Task[None]
    callers: int

    def leave(self, *, is_served: bool) -> None:
        """Hang up if the last caller gives up. If it was served, the response is about to end anyway."""
        self.callers -= 1
        if not self.callers and not is_served:
            self.task.cancel()


class _SharedPolls:
    """Polls for ends with the same namespace and `wait_ms`."""

    def __init__(self, http: HttpClient) -> None:
        self._http = http
        self._waiting: list[_Poll] = []
        self._tasks: set[asyncio.Task[None]] = set()

    async def ask(self, call: c.ReadEvents) -> c.Log | None:
        """Return the response, or None if the call should be made again."""
        check_wellformed(call, _LIMITS)  # or the service would refuse the polls of all others, too
        loop = asyncio.get_running_loop()
        if not self._waiting:
            loop.call_later(GAP_S * (1 + len(self._tasks)), self._depart)
        poll = _Poll(call, loop.create_future())
        self._waiting.append(poll)
        try:
            line = await poll.line
        finally:
            if poll.request is not None:
                poll.request.leave(is_served=not poll.line.cancelled())
        return None if line is None else _read_line(line)

    def _depart(self) -> None:
        waiting, self._waiting = [poll for poll in self._waiting if not poll.line.done()], []
        for first in range(0, len(waiting), ENDS_MAX):
            polls = waiting[first : first + ENDS_MAX]
            request = _Request(asyncio.create_task(self._travel(polls)), len(polls))
            self._tasks.add(request.task)
            request.task.add_done_callback(self._tasks.discard)
            for poll in polls:
                poll.request = request

    async def _travel(self, polls: Sequence[_Poll]) -> None:
        items = tuple(Awaited(execution_id=poll.call.execution_id, incarnation=poll.call.incarnation) for poll in polls)
        wait_ms = round(polls[0].call.wait_ms * random.uniform(0.6, 1))  # so that full requests don't repeat together
        call = ReadEnds(namespace=polls[0].call.namespace, items=items, wait_ms=wait_ms)
        try:
            with suppress(NoResponse, LoomError, ValueError, RuntimeError):  # a call raises the error in its turn
                await self._http.ask_for_lines(ENDS, call, lambda line: polls[line.call].arrive(line))
        finally:
            for poll in polls:
                poll.arrive(None)


def _read_line(line: BatchedResponse) -> c.Log | None:
    """Return the log in a line, or None if a retry may help. Raises other errors of the call."""
    if line.status == 200:
        log: c.Log = decode_response(_EVENTS, line.body.encode())
        return log
    error = error_of(line.status, line.body.encode())
    if isinstance(error, Contended):
        return None
    raise error
