"""A dict with sorted indexes."""

from __future__ import annotations

from bisect import bisect_left, insort
from collections.abc import Callable, Iterator, Mapping, MutableMapping
from itertools import count
from typing import Any, TypeVar

K = TypeVar("K")
V = TypeVar("V")

Columns = tuple[Any, ...]
Indexes = Mapping[str, Callable[[V], Columns | None]]
"""For each index, the function that returns the columns of a row, or None if the index leaves it out."""


class Table(MutableMapping[K, V]):
    """Rows by key. An index sorts them by its columns, and then in the order in which their keys were added."""

    def __init__(self, indexes: Indexes[V]) -> None:
        self._indexes = indexes
        self._rows: dict[K, V] = {}
        self._numbers: dict[K, int] = {}
        self._next = count(1)
        self._entries: dict[str, list[Columns]] = {name: [] for name in indexes}  # columns, number and key

    def __getitem__(self, key: K) -> V:
        return self._rows[key]

    def __setitem__(self, key: K, row: V) -> None:
        if key not in self._numbers:
            self._numbers[key] = next(self._next)
        self._move(key, self._rows.get(key), row)
        self._rows[key] = row

    def __delitem__(self, key: K) -> None:
        self._move(key, self._rows.pop(key), None)
        del self._numbers[key]

    def __iter__(self) -> Iterator[K]:
        return iter(self._rows)

    def __len__(self) -> int:
        return len(self._rows)

    def rename(self, before: K, after: K, row: V) -> None:
        """Replace a row by one with another key, in the same position of each index."""
        self._numbers[after] = self._numbers[before]
        del self[before]
        self[after] = row

    def number_of(self, key: K) -> int:
        """Return the position of the key among all that were ever added, from 1."""
        return self._numbers[key]

    def count(self, index: str, first: int) -> int:
        """Return the number of rows whose first column has this value."""
        return bisect_left(self._entries[index], (first + 1,)) - bisect_left(self._entries[index], (first,))

    def find(self, index: str, *prefix: Any) -> Iterator[V]:
        """Yield the rows whose first columns have these values. Don't change the table meanwhile."""
        return self._scan(index, prefix, prefix)

    def find_from(self, index: str, *least: Any) -> Iterator[V]:
        """Yield the rows whose first columns have at least these values. Don't change the table meanwhile."""
        return self._scan(index, least, ())

    def _scan(self, index: str, least: Columns, prefix: Columns) -> Iterator[V]:
        entries = self._entries[index]
        for position in range(bisect_left(entries, least), len(entries)):
            if entries[position][: len(prefix)] != prefix:
                return
            yield self._rows[entries[position][-1]]

    def _move(self, key: K, before: V | None, after: V | None) -> None:
        for name, columns_of in self._indexes.items():
            old, new = (None if row is None else columns_of(row) for row in (before, after))
            entries, number = self._entries[name], self._numbers[key]
            if old != new and old is not None:
                del entries[bisect_left(entries, (*old, number))]
            if old != new and new is not None:
                insort(entries, (*new, number, key))
