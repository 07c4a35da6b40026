"""The Loom of an embedded story: each process has a worker and all services, with their long polls and leader leases.

Unlike real ones, the services share their worker's thread, because virtual time belongs to one event loop.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager
from random import Random
from typing import Any
from unittest.mock import patch

import loom
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom.testing.virtual_time import LoopClock
from loom_embedded.calls import Calls
from loom_event_store.api.routes import routes
from loom_event_store.polls.direct_hints import DirectHints
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.relay import Relay
from loom_event_store.polls.wakeups import NotifyingStore, Wakeups
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.postgres import PostgresBus
from loom_servicekit.service import Lifecycle, Service
from tools.drills.simulation.ledger import Ledger, read_time
from tools.drills.simulation.store import Link, draw
from tools.drills.simulation.stories import Story
from tools.drills.simulation.world import World

RELAY_MS = 500  # longer than in production, because idle rounds are most of what a story costs
LOST_SHARE = 0.25


class EmbeddedWorld(World):
    """A worker that is killed takes its services along. The operator has a process that only makes calls."""

    def __init__(self, story: Story, ledger: Ledger) -> None:
        super().__init__(story, ledger)
        self.store.holds_polls = False
        self._channel = Channel(story)
        self._caller = Process(Link(self.store, story), self._channel, owner=None)
        self.client = self.make_client(self._caller)

    async def kill_services(self, down_s: int) -> None:
        """Lose all notifications instead, because services don't die alone."""
        await self._channel.interrupt(down_s)

    async def _start_services(self) -> None:
        self.spawn(self._caller.run(asyncio.Event().wait))

    def _run_worker(self, link: Link) -> tuple[loom.Worker, asyncio.Task[None]]:
        number = next(self._processes)
        process = Process(link, self._channel, owner=f"process-{number}")
        process.services += self._build_services(process.notifying, process.bus, number)
        worker = self._build_worker(process)
        return worker, self.spawn(process.run(worker.run))


class Process:
    """An `EventStore` whose calls take the routes of an embedded process. Without an `owner`, it never relays."""

    def __init__(self, link: Link, channel: Channel, owner: str | None) -> None:
        self.bus = PostgresBus(channel)
        self.notifying = NotifyingStore(link)
        self.services: list[Service] = []
        self._channel = channel
        polls, hints = LongPolls(link, self.bus), DirectHints(self.bus, LoopClock())
        relay = Relay(link, link.store, self.bus, owner or "", monotonic=read_time, clock=LoopClock())
        self.notifying.on_write = Wakeups(polls, hints, relay).on_write
        self._event_store = Service(
            name="event-store",
            routes=routes(link, Limits(), polls, self.notifying.on_write),
            background=(polls, hints, relay) if owner else (polls, hints),
        )
        self._calls = Calls([self._event_store])

    async def run(self, work: Callable[[], Awaitable[object]]) -> None:
        """Run the services for as long as `work` runs."""
        life = Lifecycle([*self.services, self._event_store])
        self._channel.listeners.append(self.bus)
        try:
            await life.start()
            await work()
        finally:
            self._channel.listeners.remove(self.bus)
            await life.stop()

    async def ask(self, call: c.Call[Any]) -> Any:
        """Cancelling ends a long poll, but doesn't interrupt a write."""
        hung_up = asyncio.Event()
        try:
            return await asyncio.shield(self._calls.carry_out(call, hung_up))
        finally:
            hung_up.set()


class Channel:
    """The notifications of Postgres. It loses some if the story is lossy."""

    def __init__(self, story: Story) -> None:
        self.listeners: list[PostgresBus] = []
        self._story = story
        self._interruptions = 0

    async def notify(self, channel: str, payloads: Sequence[str]) -> None:
        if self._interruptions or (self._story.lossy and draw(self._story.seed, read_time()) < LOST_SHARE):
            return
        for bus in self.listeners:
            for payload in payloads:
                bus.receive(payload)

    async def interrupt(self, seconds: int) -> None:
        self._interruptions += 1
        await asyncio.sleep(seconds)
        self._interruptions -= 1
        for bus in self.listeners:
            bus.track_gap()


@contextmanager
def isolate_processes() -> Iterator[None]:
    """Replace the database under the bus, and the clocks and random numbers that aren't arguments."""
    with (
        patch("loom_servicekit.bus.postgres.notify", Channel.notify),
        patch("loom_servicekit.bus.postgres.InProcessBus", lambda: InProcessBus(rng=Random(0), clock=LoopClock())),
        patch("loom_embedded.retries.back_off_after", asyncio.sleep),
        patch("loom_event_store.polls.relay.EVERY_MS", RELAY_MS),
    ):
        yield
