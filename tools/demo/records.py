"""The store's records of an audit, and the writes that its clients saw acknowledged."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.stores.event_store import EventStore
from loom_cli.frame.logs import read_slice
from tools.drills.storm.history import Operation

NAMESPACE = Namespace("default")

Written = tuple[str, int, int, str]
"""Execution, incarnation, sequence and kind of an event."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """One execution: its head, its complete log, and the timeline of its tokens."""

    head: Head
    events: tuple[Event, ...]
    ownership: c.Ownership

    def count(self, kind: str) -> int:
        return sum(event.kind == kind for event in self.events)

    @property
    def takeovers(self) -> int:
        """Return the number of claims that neither the start nor a resume explains: a lease expired or was released."""
        claims = sum(grant.rule == "claim" for grant in self.ownership.grants)
        return max(0, claims - 1 - self.count("EXECUTION_RESUMED"))

    @property
    def written(self) -> Iterator[Written]:
        for event in self.events:
            yield self.head.execution_id, int(self.head.incarnation), event.seq, event.kind


async def read_records(store: EventStore, parent: ExecutionId) -> list[Record]:
    """Return the parent's record, then one per child."""
    children = await store.ask(c.ReadChildren(namespace=NAMESPACE, execution_id=parent))
    return [await _read_record(store, each) for each in (parent, *(edge.child.execution_id for edge in children.items))]


async def _read_record(store: EventStore, execution_id: ExecutionId) -> Record:
    head = await store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=execution_id))
    ownership = await store.ask(c.ReadOwnership(namespace=NAMESPACE, execution_id=execution_id))
    return Record(head=head, events=await read_slice(store, head, 1, head.last_seq), ownership=ownership)


def list_acknowledged(operations: Iterable[Operation]) -> Iterator[Written]:
    """Yield the events of each acknowledged start, append and park."""
    for operation in operations:
        if operation.end == "ok":
            yield from _written_by(operation.method, operation.call, operation.answer)


def _written_by(method: str, call: dict[str, Any], answer: dict[str, Any]) -> Iterator[Written]:
    match method:
        case "start":
            yield *_address_of(answer["execution"]), 1, "EXECUTION_STARTED"
        case "start_child":
            yield *_address_of(answer["child"]), 1, "EXECUTION_STARTED"
            if answer["seq"] is not None:  # otherwise an earlier owner had started this child
                yield *_address_of(call["credential"]), answer["seq"], "CHILD_STARTED"
        case "append":
            for seq, event in enumerate(call["events"], answer["first_seq"]):
                yield *_address_of(call["credential"]), seq, event["kind"]
        case "park":
            yield *_address_of(call["credential"]), answer["park_seq"], "EXECUTION_SUSPENDED"


def _address_of(form: dict[str, Any]) -> tuple[str, int]:
    return form["execution_id"], int(form["incarnation"])
