"""The store of a client with the URL of a Postgres database. `loom_embedded.light` has the part that needs a driver."""

from __future__ import annotations

import asyncio
import os
from contextlib import AbstractAsyncContextManager
from functools import partial
from time import monotonic
from typing import TYPE_CHECKING, Any, Self, TypeVar, cast
from weakref import WeakSet

from loom.client.background import PerProcess, has_greenlets
from loom.client.loop_thread import LoopThread
from loom.errors import StoreUnavailable
from loom.extras import requiring_extra
from loom.kernel import calls as c
from loom.kernel.calls.reruns import may_rerun
from loom.retention.erasures import Erase
from loom.retention.sweeps import SweepNow
from loom.stores.event_store import EventStore, SharedStore, add_doubt, is_enough
from loom.stores.urls import SCHEME

if TYPE_CHECKING:
    from concurrent.futures import Future

A = TypeVar("A")

WITHIN_S = 25.0  # for a call with its connection and its retries; gunicorn kills a worker after 30 s
LOOK_MIN_S = 0.01
LOOK_MAX_S = 0.5  # the longest delay of a result; less costs each waiting caller more reads

GREENLETS = (
    "a client on a Postgres URL needs real threads, which gevent has replaced: "
    "run Loom's server, and give the client the server's URL, such as http://127.0.0.1:7300"
)


class DatabaseStore(SharedStore):
    """An `EventStore` for any thread and loop, which connects at its first call, and again after a fork.

    All stores of a process with the same URL share one connection. `creates`: create Loom's tables if there are none.

    Calls raise StoreUnavailable if the database can't be used or WITHIN_S has passed, ValueError for an invalid URL or
    setting, ImportError without the extra `embedded`, and RuntimeError under gevent. The next call tries again.
    """

    def __init__(self, url: str, *, creates: bool = False) -> None:
        self._url = SCHEME.sub("postgresql://", url.strip(), count=1)  # without the name of SQLAlchemy's driver
        self._creates = creates

    def clone(self) -> Self:
        """Return the same store, because it belongs to no event loop."""
        return self

    async def ask(self, call: c.Call[A]) -> A:
        if isinstance(call, c.ReadEvents | c.ReadReply) and call.wait_ms:
            return cast(A, await self._poll(call))
        return await self._join().ask(call)

    async def close(self) -> None:
        """Close the connection, unless other stores still use it. A further call opens it again."""
        with _CONNECTIONS.lock() as connections:
            shared = connections.get(self._url)
            if shared is None or self not in shared.users:
                return
            shared.users.remove(self)
            if shared.users:
                return
            del connections[self._url]
        await asyncio.wrap_future(shared.thread.stop())

    async def _poll(self, call: c.ReadEvents | c.ReadReply) -> c.Log | c.Reply:
        """Read until there is something to return. Listening for hints would take a second connection."""
        clock = asyncio.get_running_loop().time
        began_at = clock()
        while True:
            found: c.Log | c.Reply = await self._join().ask(cast(Any, call))
            waited_s = clock() - began_at
            left_s = call.wait_ms / 1000 - waited_s
            if is_enough(found) or left_s <= 0:
                return found
            await asyncio.sleep(min(max(waited_s / 4, LOOK_MIN_S), LOOK_MAX_S, left_s))

    def _join(self) -> _Connection:
        """Return the connection of this process, which may still be opening."""
        if has_greenlets():
            raise RuntimeError(GREENLETS)
        with _CONNECTIONS.lock() as connections:
            shared = connections.get(self._url)
            if shared is None or shared.has_failed:
                shared = connections[self._url] = _Connection(self._url, creates=self._creates)
            shared.users.add(self)
            return shared


class _Connection:
    """The thread on which a process talks to one database."""

    def __init__(self, url: str, *, creates: bool) -> None:
        self.users: WeakSet[DatabaseStore] = WeakSet()
        self.thread = LoopThread("loom-client", partial(_open, url, creates=creates))
        self._opened: Future[EventStore] = self.thread.start()

    @property
    def has_failed(self) -> bool:
        return self._opened.done() and self._opened.exception() is not None

    async def ask(self, call: c.Call[A]) -> A:
        deadline = monotonic() + WITHIN_S
        if not self._opened.done():
            try:
                await asyncio.wait_for(asyncio.wrap_future(self._opened), WITHIN_S)
            except TimeoutError:
                raise _describe_lateness() from None
        self._opened.result()
        return await self.thread.run(lambda store: _ask_until(store, call, deadline))


async def _ask_until(store: EventStore, call: c.Call[A], deadline: float) -> A:
    """Make the call on the connection's thread, where the deadline also ends its retries."""
    if may_rerun(call) or isinstance(call, SweepNow | Erase):
        # These take minutes on a healthy database, and have limits of their own.
        return await store.ask(call)
    try:
        async with asyncio.timeout(deadline - monotonic()):
            return await store.ask(call)
    except TimeoutError:
        if isinstance(call, c.Query):
            raise _describe_lateness() from None
        raise add_doubt(_describe_lateness()) from None


def _describe_lateness() -> StoreUnavailable:
    return StoreUnavailable(f"no response from the database within {WITHIN_S:g} s: check the database, and the network")


def _open(url: str, *, creates: bool) -> AbstractAsyncContextManager[EventStore]:
    with requiring_extra("a client on a Postgres URL"):
        from loom_embedded.light import open_light_store
    return open_light_store(url, os.environ, creates=creates)


_CONNECTIONS: PerProcess[str, _Connection] = PerProcess()  # by URL
