"""Pages are limited by their size in bytes, not only by their number of items, so that no response blocks others."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

from loom.kernel.model.events import Event
from loom.kernel.model.heads import InboxMessage
from loom.kernel.model.parks import Edge
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.records import StepReport

PAGE_BYTES = 4 * 1024 * 1024
"""A page ends before the item that would exceed this. A single larger item gets a page of its own."""

T = TypeVar("T")


def fit(items: Iterable[T], size: Callable[[T], int]) -> Iterator[T]:
    """Yield the first of `items`, and the next ones while they have at most PAGE_BYTES together.

    It takes at most one more item from `items`, so a store that reads them one by one reads hardly more than it needs.
    """
    taken = 0
    for item in items:
        if taken and taken + size(item) > PAGE_BYTES:
            return
        taken += size(item)
        yield item


def size_of(text: RawJson | None) -> int:
    """Return the length of the text in bytes, 0 for None."""
    return 0 if text is None else len(text.encode("utf-8", "surrogatepass"))


def size_of_event(event: Event) -> int:
    """Return the size of the event's payload and types in bytes."""
    return size_of(event.payload) + size_of(event.types)


def size_of_message(message: InboxMessage) -> int:
    """Return the size of the message's payload, types and start in bytes."""
    return size_of(message.payload) + size_of(message.types) + size_of(message.next_start)


def size_of_report(report: StepReport) -> int:
    """Return the size of the report's values in bytes."""
    return size_of(report.values)


def size_of_edge(edge: Edge) -> int:
    """Return the size of the edge's outcome and types in bytes."""
    return size_of(edge.outcome) + size_of(edge.types)
