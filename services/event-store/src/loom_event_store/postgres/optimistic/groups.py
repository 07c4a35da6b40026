"""Groups of calls. The call whose turn at a budget or rate has come takes along those that wait behind it."""

from __future__ import annotations

import asyncio
from collections.abc import Hashable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import chain, islice
from typing import Any

import asyncpg

from loom.errors import Busy
from loom.ids import ExecutionId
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
from loom_servicekit.database.postgres import Database

EDGES_MAX = 100  # of a park; under locks, its edges and their outcomes are only read once


@dataclass(slots=True, eq=False)
class _Entry:
    member: Member
    group: asyncio.Task[Changes] | None = None  # set once a group has taken the call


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
        member, keys = Member(call, self._make_contexts()), _list_shared(call)
        changes = await (self._make_in_turn(_Entry(member), keys) if keys else self._make_all([member]))
        if call.execution_id not in changes:
            member.contexts.put_back()
        return changes.get(call.execution_id)

    async def _make_in_turn(self, entry: _Entry, keys: Sequence[Hashable]) -> Changes:
        try:
            with self._list_as_waiting(entry, keys):
                async with self._lock.take(keys):
                    await asyncio.wait([entry.group or self._start_group(entry, keys)])
        except Busy:
            if entry.group is None:  # otherwise the call may be written, although its own turn hasn't come
                raise
        assert entry.group is not None
        return await asyncio.shield(entry.group)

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

    def _start_group(self, first: _Entry, keys: Sequence[Hashable]) -> asyncio.Task[Changes]:
        """The group has a task of its own, so that it goes on if the first caller is cancelled."""
        chosen: dict[ExecutionId, _Entry] = {}
        waiting, size = (entry for key in keys for entry in self._waiting[key] if entry.group is None), 0
        for entry in chain([first], islice(waiting, ITEMS_MAX)):
            if size <= BYTES_MAX and entry.member.call.execution_id not in chosen:
                chosen[entry.member.call.execution_id] = entry
                size += _measure(entry.member.call)
        group = asyncio.create_task(self._make_all([entry.member for entry in chosen.values()]))
        for entry in chosen.values():
            entry.group = group
        return group

    async def _make_all(self, group: Sequence[Member]) -> Changes:
        again = all(is_recognised(member.call) for member in group)
        try:
            return await self._database.run(partial(decide_group, group=group), again=again)
        except (Busy, asyncpg.PostgresError) as error:
            if len(group) == 1 or is_in_doubt(error):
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
    if not isinstance(call, c.Append):
        return 0
    return sum(len(event.payload) for event in call.events) + sum(len(each.data) for each in call.transcripts)
