"""Polls for claims that wait in this process. A write that makes work borrows them, and claims for them (ADR 16)."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Collection, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from itertools import islice
from typing import Protocol, runtime_checkable

from loom.kernel import calls as c

LENT_MAX = 16
"""The limit of polls that one write claims for. Each makes its statement longer, and waits until that has ended."""


class WaitingClaim:
    """A waiting poll. It wakes when `waiter` is set, and then returns its `claims`, or asks the store."""

    def __init__(self, call: c.ClaimRunnable, waiter: asyncio.Event) -> None:
        self.call = call
        self.waiter = waiter
        self.claims: c.Claims | None = None
        self.is_back = asyncio.Event()  # no write has it
        self.is_back.set()

    def serve(self, claims: c.Claims) -> None:
        """Wake the poll, because executions have been claimed for it."""
        self.claims = claims
        self.waiter.set()

    def doubt(self) -> None:
        """Wake the poll, because executions may have been claimed for it. It gets them by asking with its secret."""
        self.waiter.set()


class WaitingClaims:
    """The waiting polls of each namespace, in order of arrival.

    `settled`: the calls of the newest hand-over that have left no work to announce, by namespace and execution.
    """

    def __init__(self) -> None:
        self.settled: set[tuple[str, str]] = set()
        self._waiting: dict[str, dict[WaitingClaim, None]] = {}

    @asynccontextmanager
    async def open(self, call: object, waiter: asyncio.Event) -> AsyncIterator[WaitingClaim | None]:
        """Let writes claim for the poll while the block runs. Then wait until no write does.

        If the poll returned earlier, nobody would get what the write claims, and it would wait for a whole lease.
        Yields None for other polls, and for those that want quarantined executions, which no write makes.
        """
        if not isinstance(call, c.ClaimRunnable) or call.quarantined:
            yield None
            return
        poll = WaitingClaim(call, waiter)
        self._waiting.setdefault(call.namespace, {})[poll] = None
        try:
            yield poll
        finally:
            del self._waiting[call.namespace][poll]
            if not self._waiting[call.namespace]:
                del self._waiting[call.namespace]
        await poll.is_back.wait()

    def __contains__(self, namespace: str) -> bool:
        return namespace in self._waiting

    @contextmanager
    def lend(self, namespace: str, queues: Collection[str | None]) -> Iterator[Sequence[WaitingClaim]]:
        """Lend polls for these queues that no other write has, and that aren't about to wake. None means any queue."""
        free = (each for each in self._waiting.get(namespace, ()) if each.is_back.is_set() and not each.waiter.is_set())
        lent = list(islice((each for each in free if None in queues or each.call.queue in queues), LENT_MAX))
        for poll in lent:
            poll.is_back.clear()
        try:
            yield lent
        finally:
            for poll in lent:
                poll.is_back.set()


@runtime_checkable
class HandsOver(Protocol):
    """A store whose writes claim for the polls in `waiting_claims`."""

    waiting_claims: WaitingClaims
