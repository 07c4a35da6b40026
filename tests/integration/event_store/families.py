"""A parent, two children and a sweep that can stop between finding and marking: every order of their events."""

from __future__ import annotations

from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any, Protocol

from loom.errors import LoomError
from loom.kernel import calls as c
from loom.kernel.decide import answer
from loom.kernel.model.parks import Wait, answer_from_children
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.sweeps import Looked, Unmet
from loom.stores.memory import MemoryEventStore
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.waits import child, group, message
from loom_event_store.storage.store import SqlEventStore
from tests.fixtures.stores import memory_subject

KEYS = ("a", "b")
PARKS: dict[str, Wait] = {
    "waits for both": group(*KEYS),
    "waits for any": group(*KEYS, policy="any"),
    "waits for a": child("a"),
    "waits for a message": message("mail"),
}
EVENTS = ("a ends", "b ends", "sweep looks", "sweep marks", *PARKS, "goes on", "is woken", "continues")

State = tuple[Any, ...]
Way = tuple[str, ...]


class LostWakeUp(AssertionError):
    """A parent could continue, but no sweep finds it."""


class Sweeper(Protocol):
    """The two halves of a sweep."""

    async def look(self) -> Looked: ...

    async def mark(self, unmet: tuple[Unmet, ...]) -> None: ...


class MemorySweeper:
    def __init__(self, store: MemoryEventStore) -> None:
        self._rows = store.rows

    async def look(self) -> Looked:
        found = answer(self._rows, c.ListDue(kind="satisfied"), Limits())
        assert isinstance(found, Looked)
        return found

    async def mark(self, unmet: tuple[Unmet, ...]) -> None:
        self._rows.judge(unmet)


class SqlSweeper:
    def __init__(self, store: SqlEventStore) -> None:
        self._store = store

    async def look(self) -> Looked:
        found = await self._store._answer(c.ListDue(kind="satisfied"))
        assert isinstance(found, Looked)
        return found

    async def mark(self, unmet: tuple[Unmet, ...]) -> None:
        await self._store.judge(unmet)


class Family:
    """One parent with its children on a store, and the sweep that looks after them."""

    def __init__(self, subject: Subject, sweeper: Sweeper) -> None:
        self._harness = Harness(subject, "family")
        self._sweeper = sweeper
        self._seen: tuple[Unmet, ...] = ()

    async def begin(self) -> Family:
        self.parent = await self._harness.start_owned()
        self.children = {key: await self.parent.start_child(key, queue=None) for key in KEYS}
        self._links = [self.parent.ref.incarnation]
        return self

    async def play(self, event: str) -> bool:
        """Make this event happen. Returns False if it can't happen now. Raises LostWakeUp if the sweep misses the
        parent.
        """
        try:
            happened = await self._act(event)
        except LoomError:
            return False
        await self._check(event)
        return happened

    async def _act(self, event: str) -> bool:
        match event:
            case "a ends" | "b ends":
                await self.children[event[0]].end()
            case "sweep looks":
                unmet = (await self._sweeper.look()).unmet
                self._seen = tuple(seen for seen in unmet if seen.parent in self._links)
                return bool(self._seen)
            case "sweep marks":
                seen, self._seen = self._seen, ()
                await self._sweeper.mark(seen)
                return bool(seen)
            case "goes on":
                await self.parent.resume(None)
                await self.parent.claim()
            case "is woken":
                due = await self._find_due_parent()
                if due is None:
                    return False
                await self.parent.resume(due.wait, *due.keys)
                await self.parent.claim()
            case "continues":
                self.parent = await self.parent.continue_as_new()
                self._links.append(self.parent.ref.incarnation)
                await self.parent.claim()
            case _:
                await self.parent.park(PARKS[event])
        return True

    async def _find_due_parent(self) -> c.Due | None:
        """Return the parent if a sweep that begins now finds it, else None."""
        found = [due for due in (await self._sweeper.look()).items if due.execution == self.parent.ref]
        return found[0] if found else None

    async def _check(self, event: str) -> None:
        park = await self.parent.read_park()
        edges = {edge.child_key: edge for edge in park.edges}
        if any(answer_from_children(wait, edges) for wait in park.waits) and await self._find_due_parent() is None:
            raise LostWakeUp(event, park.waits, edges)

    async def state(self) -> State:
        """Return everything that decides which events may follow, as far as the store in memory knows."""
        park = await self.parent.read_park()
        edges = (await self.parent.edges()).values()
        seen = [_relation(it, park) for it in self._seen]
        ended = [(edge.status, edge.consumed_at_seq is None, edge.ignored, edge.judged) for edge in edges]
        return park.waits, tuple(edge.child_key for edge in edges), tuple(ended), tuple(seen)


def _relation(seen: Unmet, now: c.OpenPark) -> tuple[str, ...]:
    """Compare what a paused sweep has seen with the current state."""
    if seen.parent != now.execution.incarnation:
        return ("of an ended link",)
    park = "no park" if seen.park_seq is None else "this park" if seen.park_seq == now.park_seq else "an earlier park"
    return park, *seen.child_keys


@dataclass
class Graph:
    """The state that each event leads to, from every state seen so far."""

    follows: dict[State, dict[str, State]] = field(default_factory=dict)

    def way_to_untried(self, state: State, events: Way) -> Way | None:
        """Return the shortest way from `state` to one of `events` that was not tried in the state it leads to.

        None: every event was tried everywhere.
        """
        ways: deque[tuple[State, Way]] = deque([(state, ())])
        seen = {state}
        while ways:
            at, way = ways.popleft()
            tried = self.follows.setdefault(at, {})
            for event in events:
                if event not in tried:
                    return (*way, event)
            for event, following in tried.items():
                if following not in seen:
                    seen.add(following)
                    ways.append((following, (*way, event)))
        return None


async def explore(begin: Callable[[], Awaitable[Family]], events: Way = EVENTS) -> list[list[str]]:
    """Play families until each of `events` was tried in every reachable state. Return the events of each family.

    Raises LostWakeUp if a sweep misses a parent.
    """
    graph = Graph()
    played: list[list[str]] = []
    while True:
        family = await begin()
        state = await family.state()
        way = graph.way_to_untried(state, events)
        if way is None:
            return played
        played.append([])
        while way is not None:
            for event in way:
                happened = await family.play(event)
                graph.follows[state][event] = state = await family.state()
                if happened:
                    played[-1].append(event)
            way = graph.way_to_untried(state, events)


async def begin_in_memory(sweeper: type[MemorySweeper] = MemorySweeper) -> Family:
    """Create a family on a store in memory of its own."""
    subject = memory_subject()
    return await Family(subject, sweeper(subject.store)).begin()  # type: ignore[arg-type]
