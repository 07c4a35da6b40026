"""Groups of calls, which share their two statements.

The call whose turn at a budget or rate has come takes along those that wait behind it. A call without a budget or rate
takes along those of its namespace that have arrived with it.
"""

from __future__ import annotations

import asyncio
from collections.abc import Hashable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import islice
from typing import Any

import asyncpg

from loom.errors import Busy
from loom.kernel import calls as c
from loom.kernel.model.parks import children_of, is_unnamed
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.change import Change
from loom.stores.event_store import is_in_doubt
from loom_event_store.postgres.batches import BYTES_MAX, ITEMS_MAX
from loom_event_store.postgres.calls import is_recognised
from loom_event_store.postgres.function_faults import warn_of_fault
from loom_event_store.postgres.kernel_decisions import name_budget_locks
from loom_event_store.postgres.keyed_lock import KeyedLock
from loom_event_store.postgres.optimistic.decisions import Changes, Member, decide_group
from loom_event_store.postgres.optimistic.reads import OwnCall
from loom_event_store.postgres.tx_context import ContextSource, Incarnations
from loom_servicekit.database.postgres import Connection, Database

EDGES_MAX = 100  # of a park; under locks, its edges and their outcomes are only read once


@dataclass(slots=True, eq=False)
class _Entry:
    member: Member
    group: asyncio.Task[Changes] | None = None  # set once a group has taken the call
    wait: asyncio.Timeout = field(default_factory=partial(asyncio.timeout, None))  # for the call's own turn


class OptimisticCalls:
    """Makes the calls that two statements can decide."""

    def __init__(self, database: Database, limits: Limits, incarnations: Incarnations, lock: KeyedLock) -> None:
        self._database = database
        self._make_contexts = partial(ContextSource, limits, incarnations)
        self._lock = lock
        self._waiting: dict[Hashable, dict[_Entry, None]] = {}

    async def make(self, call: c.Call[Any]) -> Change | None:
        """Make the call and return its change, or None if it must be decided under locks."""
        if not isinstance(call, OwnCall) or _needs_other_rows(call):
            return None
        entry = _Entry(Member(call, self._make_contexts()))
        if keys := _list_shared(call):
            await self._join_in_turn(entry, keys)
        else:
            await self._join_at_once(entry)
        assert entry.group is not None
        changes = await asyncio.shield(entry.group)
        if call.execution_id not in changes:
            entry.member.contexts.put_back()
        return changes.get(call.execution_id)

    async def _join_in_turn(self, entry: _Entry, keys: Sequence[Hashable]) -> None:
        """Wait until a group takes the call along. If the call's turn comes first, keep the turn for its own group."""
        try:
            with self._list_as_waiting(entry, keys):
                async with entry.wait, self._lock.take(keys):
                    if entry.group is None:
                        group, others = self._start_group(entry, keys)
                        for other in others:
                            # Otherwise the responses would leave one by one, each after its turn, and the workers'
                            # next calls would no longer arrive together.
                            other.wait.reschedule(0)
                        await asyncio.wait([group])
        except (Busy, TimeoutError):
            if entry.group is None:  # otherwise the call may be written, although its own turn hasn't come
                raise

    async def _join_at_once(self, entry: _Entry) -> None:
        """Form a group with the calls of this pass of the loop. It waits for no earlier group, which may be blocked."""
        keys = [(_Entry, entry.member.call.namespace)]
        with self._list_as_waiting(entry, keys):
            await asyncio.sleep(0)
            if entry.group is None:
                self._start_group(entry, keys)

    @contextmanager
    def _list_as_waiting(self, entry: _Entry, keys: Sequence[Hashable]) -> Iterator[None]:
        for key in keys:
            self._waiting.setdefault(key, {})[entry] = None
        try:
            yield
        finally:
            for key in keys:
                del self._waiting[key][entry]
                if not self._waiting[key]:
                    del self._waiting[key]

    def _start_group(self, first: _Entry, keys: Sequence[Hashable]) -> tuple[asyncio.Task[Changes], list[_Entry]]:
        """Start the group of `first`, and return it with the calls that it takes along.

        The group has a task of its own, so that it goes on if the first caller is cancelled.
        """
        others: list[_Entry] = []
        ids = {first.member.call.execution_id}
        size = _measure(first.member.call)
        waiting = (entry for key in keys for entry in self._waiting[key] if entry.group is None)
        for entry in islice(waiting, ITEMS_MAX):
            call = entry.member.call
            grown = size + _measure(call)
            if call.execution_id not in ids and grown <= BYTES_MAX:
                others.append(entry)
                ids.add(call.execution_id)
                size = grown
        chosen = [first, *others]
        group = asyncio.create_task(self._make_all([entry.member for entry in chosen]))
        for entry in chosen:
            entry.group = group
        return group, others

    async def _make_all(self, group: Sequence[Member]) -> Changes:
        again = all(is_recognised(member.call) for member in group)
        has_begun = False

        async def work(connection: Connection) -> Changes:
            nonlocal has_begun
            has_begun = True
            return await decide_group(connection, group)

        try:
            return await self._database.run(work, again=again)
        except (Busy, asyncpg.PostgresError) as error:
            if len(group) == 1 or is_in_doubt(error):
                raise
            if not has_begun:
                # The pool is full. Each call would wait for it once more, while its client gives up.
                raise
            warn_of_fault("of a group of optimistic calls", error)
            return {}  # nothing was written; alone, only the call that has caused the error gets it


def _needs_other_rows(call: OwnCall) -> bool:
    """Return True for a park that reads all reservations of a budget, or the edges of many children."""
    if not isinstance(call, c.Park):
        return False
    edges = sum(len(children_of(wait)) for wait in call.waits)
    return edges > EDGES_MAX or any(map(is_unnamed, call.waits)) or any(name_budget_locks(call))


def _list_shared(call: OwnCall) -> Sequence[Hashable]:
    """Return the keys of the rows that the call shares with other executions, in the order of their locks."""
    if isinstance(call, c.RequestPermit):
        return [(c.RequestPermit, call.namespace, call.rate, call.key or "")]
    return name_budget_locks(call)


def _measure(call: OwnCall) -> int:
    """Return about how many bytes the call writes. A large call would delay the others of its group."""
    match call:
        case c.Append():
            transcripts = sum(len(each.data) for each in call.transcripts)
            return _measure_events_and_meta(call) + transcripts
        case c.Park():
            return _measure_events_and_meta(call)
        case c.SetMeta():
            return len(call.meta or "")
        case c.AddReport():
            return len(call.values)
        case c.PutTranscript():
            return len(call.data)
        case _:
            return 0


def _measure_events_and_meta(call: c.Append | c.Park) -> int:
    size = sum(len(event.payload) for event in call.events)
    if call.set_meta is not None:
        size += len(call.set_meta.meta or "")
    return size
