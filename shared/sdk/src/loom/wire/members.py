"""The fields of calls and answers, and the dataclasses that they are made of."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import fields, is_dataclass
from functools import cache
from typing import Any, get_args, get_type_hints

from loom.kernel.model.raw_json import RawJson
from loom.wire.paths import PATHS


def _fields_of(noun: Any) -> dict[str, Any]:
    hints = get_type_hints(noun)
    return {field.name: hints[field.name] for field in fields(noun)}


fields_of: Callable[[Any], dict[str, Any]] = cache(_fields_of)
"""The fields of a dataclass: their names, with the annotated types."""


def parts_of(hint: Any) -> Iterator[Any]:
    """Yield a type and the types that it is built from, such as the members of a union or the items of a tuple."""
    yield hint
    for part in get_args(hint):
        yield from parts_of(part)


def dataclasses_within(hints: Iterable[Any]) -> Iterator[type[Any]]:
    """Yield each dataclass that occurs in `hints`, or in the fields of such a dataclass, once."""
    seen: set[Any] = set()
    waiting = list(hints)
    while waiting:
        for part in parts_of(waiting.pop()):
            if is_dataclass(part) and isinstance(part, type) and part not in seen:
                seen.add(part)
                waiting.extend(fields_of(part).values())
                yield part


@cache
def list_names() -> frozenset[str]:
    """Return the names of the fields in all calls and answers."""
    nouns = dataclasses_within(noun for path in PATHS for noun in (path.call, path.answer))
    return frozenset(name for noun in nouns for name in fields_of(noun))


def is_carried(noun: Any, name: str) -> bool:
    """Return whether Loom only carries this field's value, without reading it."""
    return RawJson in parts_of(fields_of(noun)[name])


def _carried_in(noun: Any) -> frozenset[str]:
    return frozenset(name for each in dataclasses_within([noun]) for name in fields_of(each) if is_carried(each, name))


carried_in: Callable[[Any], frozenset[str]] = cache(_carried_in)
"""The fields of a dataclass and its parts whose values Loom only carries. Elsewhere, the same name may be a text."""
