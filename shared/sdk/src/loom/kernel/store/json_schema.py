"""The walk of a value along a JSON Schema, which the checks of arguments and of decisions share.

A schema comes from a caller and may be any JSON. So a keyword of the wrong type counts as absent, only local references
are followed, no pattern is evaluated, and the work is limited.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator
from typing import Any, ClassVar, NamedTuple


class Visit(NamedTuple):
    """A value on the walk. `path` names it in faults. `note`: the types that travel beside its JSON (ADR 15)."""

    value: Any
    path: str
    depth: int = 0
    note: Any = None

    def deeper(self) -> Visit:
        return self._replace(depth=self.depth + 1)


class Walker(ABC):
    """One check of a value. The walker knows the way through a schema, and a subclass knows what a fault is."""

    STEPS_MAX: ClassVar[int]
    DEPTH_MAX: ClassVar[int]

    def __init__(self, root: Any) -> None:
        self._root = root
        self._steps = 0

    @abstractmethod
    def check(self, schema: Any, at: Visit) -> Iterator[str]:
        """Yield the faults of the value itself, and then those that `descend` finds."""

    @abstractmethod
    def check_union(self, alternatives: list[Any], at: Visit) -> Iterator[str]:
        """Yield faults unless the value fits one of the alternatives."""

    @abstractmethod
    def check_item(self, schema: Any, item: Any, key: int | str, parent: dict[str, Any], at: Visit) -> Iterator[str]:
        """Yield the faults of an item of the value. `parent` is the schema of that value."""

    def descend(self, schema: dict[str, Any], at: Visit) -> Iterator[str]:
        """Check the value against the schemas that this one names, and then its items. `oneOf` counts as `anyOf`."""
        for part in (*self.resolve(schema.get("$ref")), *read(schema, "allOf", list)):
            yield from self.check(part, at.deeper())
        for keyword in ("anyOf", "oneOf"):
            if alternatives := read(schema, keyword, list):
                yield from self.check_union(alternatives, at.deeper())
        for part, item, key in list_items(schema, at.value):
            if not self.spend(0):
                return
            yield from self.check_item(part, item, key, schema, at)

    def resolve(self, reference: Any) -> tuple[Any, ...]:
        """Return the part of the schema that a local reference names, or nothing."""
        if not isinstance(reference, str) or reference.partition("/")[0] != "#":
            return ()
        part = self._root
        for name in reference.split("/", self.DEPTH_MAX)[1:]:
            part = part.get(name.replace("~1", "/").replace("~0", "~")) if isinstance(part, dict) else None
        return (part,)

    def spend(self, steps: int, depth: int = 0) -> bool:
        """Count some work, and return whether the walk may go on. Unions within unions would take exponential time."""
        self._steps += steps
        return self._steps <= self.STEPS_MAX and depth <= self.DEPTH_MAX


def list_items(schema: dict[str, Any], value: Any) -> Iterator[tuple[Any, Any, int | str]]:
    """Yield the schema, the value and the index or name of each item or member."""
    if isinstance(value, list):
        first = read(schema, "prefixItems", list)
        for index, item in enumerate(value):
            yield first[index] if index < len(first) else schema.get("items"), item, index
    elif isinstance(value, dict):
        others = None if "patternProperties" in schema else schema.get("additionalProperties")
        for name, item in value.items():
            yield read(schema, "properties", dict).get(name, others), item, name


def read(schema: Any, keyword: str, cls: type[Any]) -> Any:
    """Return the keyword's value, or an empty one if it isn't of this class."""
    found = schema.get(keyword) if isinstance(schema, dict) else None
    return found if isinstance(found, cls) else cls()


def read_names(schema: Any, keyword: str) -> list[str]:
    """Return the texts in the keyword's list."""
    return [name for name in read(schema, keyword, list) if isinstance(name, str)]
