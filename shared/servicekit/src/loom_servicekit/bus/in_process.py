"""The bus of `loom dev` and of tests: queues in memory. A crash loses its hints, and the sweeps make up for them."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from random import Random
from zlib import crc32

from loom.clock import Clock, SystemClock
from loom.kernel.model.hints import Envelope, Hint
from loom_servicekit.background.waiting import Waiter, wait_for_event
from loom_servicekit.bus.key_queues import KeyQueues
from loom_servicekit.bus.port import Handler, OnGap, PublishResult, ignore_gap
from loom_servicekit.bus.topics import DeadLetter, addressee

WAITING_MAX = 10_000
DEAD_LETTERS_MAX = 1_000
DRAIN_MS = 10_000


@dataclass(frozen=True, slots=True, kw_only=True)
class _Rules:
    """The clock, the waiter and the dead letters that all subscriptions share."""

    waiting_max: int
    rng: Random
    waiter: Waiter
    clock: Clock
    dead_letters: deque[DeadLetter] = field(default_factory=lambda: deque(maxlen=DEAD_LETTERS_MAX))


class InProcessBus:
    """A bus in memory. `publish` waits while a group that reads the topic has `waiting_max` hints queued."""

    system = "loom"

    def __init__(
        self,
        *,
        waiting_max: int = WAITING_MAX,
        rng: Random | None = None,
        waiter: Waiter = wait_for_event,
        clock: Clock | None = None,
    ) -> None:
        clock = clock or SystemClock()
        self._rules = _Rules(waiting_max=waiting_max, rng=rng or Random(), waiter=waiter, clock=clock)
        self._subscriptions: list[InProcessSubscription] = []

    @property
    def dead_letters(self) -> Sequence[DeadLetter]:
        """The newest hints that handlers gave up on, DEAD_LETTERS_MAX at most."""
        return tuple(self._rules.dead_letters)

    async def publish(self, envelopes: Sequence[Envelope], *, within_s: float) -> tuple[PublishResult, ...]:
        outcomes = [PublishResult.UNKNOWN] * len(envelopes)
        with suppress(TimeoutError):
            async with asyncio.timeout(within_s):
                for number, envelope in enumerate(envelopes):
                    for subscription in self._readers(envelope.hint):
                        await subscription.accept(envelope)
                    outcomes[number] = PublishResult.ACKNOWLEDGED
        return tuple(outcomes)

    def subscribe(
        self,
        topics: tuple[type[Hint], ...],
        handler: Handler,
        *,
        group: str | None,
        coalesce: bool = False,
        on_gap: OnGap = ignore_gap,
    ) -> InProcessSubscription:
        self._subscriptions = [known for known in self._subscriptions if not known.stopped]
        subscription = InProcessSubscription(topics, handler, group, coalesce, on_gap, self._rules)
        self._subscriptions.append(subscription)
        return subscription

    async def wait_until_idle(self) -> None:
        """Wait until no hint is queued or being handled, so that tests need not sleep."""
        while busy := [subscription for subscription in self._subscriptions if not subscription.idle.is_set()]:
            await busy[0].idle.wait()

    def _readers(self, hint: Hint) -> list[InProcessSubscription]:
        """Return the subscriptions without a group first, because they never block; then one member of each group."""
        interested = [known for known in self._subscriptions if known.wants(hint)]
        groups: dict[str, list[InProcessSubscription]] = {}
        for known in interested:
            if known.group is not None:
                groups.setdefault(known.group, []).append(known)
        shares = [members[crc32(hint.key.encode()) % len(members)] for members in groups.values()]
        return [known for known in interested if known.group is None] + shares


class InProcessSubscription:
    """One handler and its key queues. Made by `InProcessBus.subscribe`, inside a running event loop."""

    def __init__(
        self,
        topics: tuple[type[Hint], ...],
        handler: Handler,
        group: str | None,
        coalesce: bool,
        on_gap: OnGap,
        rules: _Rules,
    ) -> None:
        self._topics = topics
        self.group = group
        self._on_gap = on_gap
        self._rules = rules
        self._stopping = asyncio.Event()
        self._room = asyncio.Event()
        self.idle = asyncio.Event()
        name = group or "tail"
        self._queues = KeyQueues(
            handler,
            name=name,
            coalesce=coalesce,
            rng=rules.rng,
            waiter=rules.waiter,
            changed=lambda: self._count(),
            traced=group is not None,
            clock=rules.clock,
        )
        self._count()

    @property
    def stopped(self) -> bool:
        return self._stopping.is_set()

    def wants(self, hint: Hint) -> bool:
        return not self.stopped and isinstance(hint, self._topics)

    async def accept(self, envelope: Envelope) -> None:
        """Queue the hint as soon as there is room. Without a group, miss it instead, so that no publisher waits."""
        if self.group is None and not self._room.is_set():
            return self._on_gap()
        while not (self._room.is_set() or self.stopped):
            await self._room.wait()
        if not self.stopped:
            self._queues.put(_Local(envelope, self.group, self._stopping, self._rules.dead_letters))
        return None

    async def stop(self) -> None:
        self._stopping.set()
        self._room.set()
        await self._queues.stop(DRAIN_MS)
        self.idle.set()

    def why_unready(self) -> str | None:
        return self._queues.why_unready()

    def _count(self) -> None:
        _switch(self._room, self._queues.waiting < self._rules.waiting_max or self.stopped)
        _switch(self.idle, self._queues.waiting == 0)


@dataclass(frozen=True, slots=True, eq=False)
class _Local:
    """A delivery in memory: nothing has to be acknowledged."""

    content: Envelope
    group: str | None
    draining: asyncio.Event
    dead_letters: deque[DeadLetter]
    lost: bool = False

    @property
    def span_attributes(self) -> Mapping[str, str | int]:
        return {"system": "loom"}

    @property
    def key(self) -> str:
        return self.content.hint.key

    @property
    def coalesce_key(self) -> Hashable:
        return addressee(self.content.hint)

    def finish(self, done: bool) -> None:
        return

    async def dead_letter(self, error: Exception, attempts: int) -> None:
        self.dead_letters.append(
            DeadLetter(hint=self.content.hint, group=self.group, error=type(error).__name__, attempts=attempts)
        )


def _switch(event: asyncio.Event, on: bool) -> None:
    event.set() if on else event.clear()
