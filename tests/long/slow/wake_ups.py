"""The end of a child, its parent's park and perhaps a message, interleaved step by step on sessions of Postgres.

A supervisor hears of each commit right after the step that made it, as early as any relay could deliver it (H41).
"""

from __future__ import annotations

import heapq
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any

from loom.clock import ManualClock
from loom.kernel import calls as c
from loom.kernel.model.hints import Hint
from loom.stores.timer_store import MemoryTimerStore
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.cluster import Cluster
from tests.fixtures.kernel.drivers import child, event, message
from tests.fixtures.postgres import Postgres
from tools.drills.interleavings.plays import CHUNK, InterleavingRun, Server, branches, play, run_server, switches_of
from tools.drills.interleavings.scenarios import Scenario, parent_of_two

LOCK_TIMEOUT = "50ms"
"""The supervisor's lock timeout. When an interleaving holds a lock for longer, the supervisor leaves a re-drive row."""


@dataclass(frozen=True, slots=True)
class WakeUpRace:
    """A parent that parks on its child, which ends meanwhile. With `message` it also waits for a message."""

    message: bool
    ticks: bool = False
    moves: tuple[()] = ()  # its calls are no offers
    setting: Any = field(default=parent_of_two)

    @property
    def name(self) -> str:
        return "park x child's end" + (" x send" if self.message else "")

    @property
    def sessions(self) -> tuple[tuple[int, ...], ...]:
        """Each call has a session of its own."""
        return ((0,), (1,), (2,)) if self.message else ((0,), (1,))

    def calls(self, scenario: Scenario) -> list[Any]:
        """Return the calls as they are worded at the start of the scenario."""
        waits = (child("k"), message()) if self.message else (child("k"),)
        ending = scenario.executions["child"].append_call(event("EXECUTION_COMPLETED", 7))
        return [scenario.it.park_call(*waits), ending, *([scenario.it.send_call()] if self.message else [])]


@dataclass(slots=True)
class Outcome:
    """The number of interleavings, how many had a step that waited, and each whose parent stayed asleep."""

    interleavings: int = 0
    blocked: int = 0
    asleep: list[str] = field(default_factory=list)


@asynccontextmanager
async def run_cluster(postgres: Postgres, sessions: int, lost: tuple[type[Hint], ...]) -> AsyncIterator[WakeUpHarness]:
    """Create a database with sessions on it, and a cluster that works on the same database and never sweeps."""
    async with run_server(postgres, sessions=sessions) as server:
        store = await PostgresEventStore.open(f"{server.application}?lock_timeout={LOCK_TIMEOUT}", size=4)
        clock = ManualClock()
        cluster = Cluster(store, MemoryTimerStore(clock), clock)
        cluster.bus.lost = lost
        await cluster.start()
        try:
            yield WakeUpHarness(server, cluster)
        finally:
            await cluster.stop()
            await store.close()


@dataclass(slots=True)
class WakeUpHarness:
    """The parts that may wake a parent: relay, supervisor and timers. They run after each commit."""

    server: Server
    cluster: Cluster
    ends: int = 0

    async def run_all(self, race: WakeUpRace, most: int) -> Outcome:
        """Run every interleaving, or the `most` with the fewest switches, until one leaves the parent asleep.

        Each interleaving must wake the parent, which must then get the other answer as well.
        """
        outcome = Outcome()
        waiting: list[tuple[int, tuple[int, ...]]] = [(0, ())]
        scenarios: list[Scenario] = []
        while waiting and outcome.interleavings < most and not outcome.asleep:
            scenarios = scenarios or await self.server.put(race, CHUNK)  # type: ignore[arg-type]
            scenario = scenarios.pop()
            await self._deliver()
            _, prefix = heapq.heappop(waiting)
            run = await play(self.server, race, scenario, prefix, after=self._deliver_if_committed)  # type: ignore[arg-type]
            for branch in branches(run):
                heapq.heappush(waiting, (switches_of(branch, run.enabled), branch))
            outcome.interleavings += 1
            outcome.blocked += run.blocked
            await self._check(race, run, outcome)
        return outcome

    async def _deliver_if_committed(self) -> None:
        """Deliver hints if a transaction ended in the last step."""
        ends = sum(session.ends for session in self.server.sessions)
        if ends != self.ends:
            self.ends = ends
            await self._deliver()

    async def _deliver(self) -> None:
        """Deliver all committed hints. The clock moves far enough for the relay to read every id."""
        self.cluster.clock.advance(60_000)
        await self.cluster.deliver()

    async def _check(self, race: WakeUpRace, run: InterleavingRun, outcome: Outcome) -> None:
        """Check that the parent was woken once, and woken again by its child if the message came first."""
        refused = [answer for answer in run.answers if isinstance(answer, BaseException)]
        assert not refused, f"{race.name}, {run.name}: {refused}"
        why_asleep = await self._wait_for_wake_up(run.scenario)
        if why_asleep is None and race.message and "CHILD_OUTCOME" not in await self._kinds(run.scenario):
            await self._park_on_child(run.scenario)
            why_asleep = await self._wait_for_wake_up(run.scenario)
        if why_asleep is not None:
            outcome.asleep.append(f"{run.name}: {why_asleep}")

    async def _wait_for_wake_up(self, scenario: Scenario) -> str | None:
        """Deliver everything, then return why the parent is not runnable with one answer per park, or None."""
        await self._deliver()
        await self.cluster.fire()
        kinds = await self._kinds(scenario)
        head = await self.cluster.store.ask(c.ReadHead(**scenario.it.at))
        answered = kinds.count("EXECUTION_RESUMED") == kinds.count("EXECUTION_SUSPENDED")
        return None if head.display_status == "runnable" and answered else f"{head.display_status} after {kinds}"

    async def _park_on_child(self, scenario: Scenario) -> None:
        """Park the parent, woken by the message, on its child, which has ended meanwhile."""
        head = await self.cluster.store.ask(c.ReadHead(**scenario.it.at))
        claim = scenario.it.claim_call(token=head.token)
        claimed = await self.cluster.store.ask(claim)
        call = scenario.it.park_call(child("k"), credential=claimed.credential)
        await self.cluster.store.ask(call)

    async def _kinds(self, scenario: Scenario) -> list[str]:
        log = await self.cluster.store.ask(c.ReadEvents(**scenario.it.at))
        return [event.kind for event in log.events]
