"""Lends a step objects of the workflow, such as an agent's `deps`, and finds what the step has changed in them.

A replay doesn't run the step, so it would lose such a change. Only data counts: the state of a client or a connection
belongs to the worker.
"""

from __future__ import annotations

import copy
import dataclasses
import inspect
import sys
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from datetime import tzinfo
from enum import Enum, auto
from functools import cached_property, lru_cache
from types import NoneType, SimpleNamespace
from typing import Any

from pydantic import BaseModel

from loom.worker.context import Context

_SCALARS = frozenset({NoneType, bool, int, float, str, bytes})
_CONTAINERS = (dict, list, tuple, set, frozenset, deque, bytearray)
_CLIENT_METHODS = ("close", "aclose", "connect", "__enter__", "__aenter__", "__del__")
_HARMLESS_PACKAGES = frozenset({"__main__", "abc", "collections", "typing"})
_MISSING = object()


class Loan:
    """Objects by name, for one attempt at a step. Pass `values` to the step, and call `locate_change` afterwards.

    Containers, dataclasses and models are copied, so a change is this step's and no other's. Everything else keeps its
    identity, and is never copied or serialized.
    """

    def __init__(self, originals: Mapping[str, object]) -> None:
        self.values: dict[str, Any] = {name: _copy_records(value) for name, value in originals.items()}
        self._watched = [each for name, value in self.values.items() for each in _list_watched(name, value)]

    def locate_change(self) -> str | None:
        """Return the path of some data that has changed, such as `deps.cart`, or None."""
        for path, value, attributes, items, is_data in self._watched:
            part = _locate_difference(value, attributes, items)
            if part is not None and (is_data or _has_only_data(value)):  # otherwise it connected at its first use
                return path + part
        return None


class _Kind(Enum):
    RECORD = auto()  # made to contain data: a container, a dataclass or a model
    CLIENT_RECORD = auto()  # the same with a method such as `close`; data only if it is the lent object itself
    ORDINARY = auto()  # data if it contains only data, or is the lent object itself
    OPAQUE = auto()  # a client, a constant, or an object whose state isn't in its attributes


def _classify(value: object) -> _Kind:
    cls: type = type(value)
    return _classify_class(cls)


@lru_cache(maxsize=1024)
def _classify_class(cls: type) -> _Kind:
    is_client = cls is Context or any(hasattr(cls, method) for method in _CLIENT_METHODS)
    if issubclass(cls, (*_CONTAINERS, BaseModel, SimpleNamespace)) or dataclasses.is_dataclass(cls):
        return _Kind.CLIENT_RECORD if is_client else _Kind.RECORD
    packages = {base.__module__.partition(".")[0] for base in cls.__mro__[:-1]} - _HARMLESS_PACKAGES
    is_standard = cls is object or not packages.isdisjoint(sys.stdlib_module_names)
    is_native = inspect.getattr_static(cls, "__new__") is not object.__new__
    return _Kind.OPAQUE if is_client or is_standard or is_native else _Kind.ORDINARY


def _is_record(value: object, root: object) -> bool:
    kind = _classify(value)
    return kind is _Kind.RECORD or (kind is _Kind.CLIENT_RECORD and value is root)


def _may_be_data(value: object) -> bool:
    return _classify(value) in (_Kind.RECORD, _Kind.ORDINARY)


def _is_constant(value: object) -> bool:
    """Return whether the object never changes, like a number, a date or a function."""
    if isinstance(value, type | tzinfo) or inspect.isroutine(value):
        return True
    return type(value).__hash__ not in (None, object.__hash__) and not _may_be_data(value)


def _has_only_data(root: object) -> bool:
    return all(_may_be_data(value) or _is_constant(value) for value in _walk(root, _may_be_data))


def _copy_records(root: object) -> object:
    def is_copied(value: object) -> bool:
        return _is_record(value, root) and type(value).__eq__ is not object.__eq__

    shared = {id(value): value for value in _walk(root, is_copied) if not is_copied(value)}
    return copy.deepcopy(root, shared)


def _walk(root: object, opens: Callable[[object], bool]) -> Iterator[object]:
    """Yield `root` and all but the scalars that it contains, once. Look only into the objects that `opens` accepts."""
    seen: set[int] = set()
    pending = deque([root])
    while pending:
        if id(value := pending.popleft()) not in seen:
            seen.add(id(value))
            yield value
            if opens(value):
                members = (*_read_attributes(value).values(), *_list_items(value))
                pending += [member for member in members if type(member) not in _SCALARS]


def _list_watched(name: str, root: object) -> Iterator[tuple[str, object, dict[str, object], list[object], bool]]:
    """Yield the path, attributes and items of each object that is data, and whether it is so whatever it contains."""
    seen: set[int] = set()
    pending = deque([(name, root, False)])
    while pending:
        path, value, is_in_data = pending.popleft()
        is_data = _is_record(value, root) or (value is root and _may_be_data(value))
        if id(value) not in seen and (is_data or (_may_be_data(value) and (is_in_data or _has_only_data(value)))):
            attributes, items = _read_attributes(value), _list_items(value)
            yield path, value, attributes, items, is_data
            members = [(path + _name_part(key), each) for key, each in attributes.items() if not _is_cache(value, key)]
            members += [(path, each) for each in items if type(each) not in _SCALARS]
            pending += [(at, each, is_in_data or not is_data) for at, each in members]
        seen.add(id(value))


def _locate_difference(value: object, attributes: dict[str, object], items: list[object]) -> str | None:
    """Return the end of the path where the object now has other members, which may be empty, or None."""
    attributes_now, items_now = _read_attributes(value), _list_items(value)
    for key in attributes | attributes_now:
        if not _is_same(attributes.get(key, _MISSING), attributes_now.get(key, _MISSING)) and not _is_cache(value, key):
            return _name_part(key)
    return None if len(items) == len(items_now) and all(map(_is_same, items, items_now)) else ""


def _is_same(old: object, new: object) -> bool:
    return old is new or (type(old) is type(new) and _is_constant(old) and old == new)


def _is_cache(value: object, attribute: str) -> bool:
    """Return whether this is a cached property, which changes when it is read."""
    return isinstance(getattr(type(value), attribute, None), cached_property)


def _name_part(attribute: str) -> str:
    return "" if attribute.startswith("__") else f".{attribute}"


def _read_attributes(value: object) -> dict[str, object]:
    if type(value) in _CONTAINERS:  # they have none
        return {}
    state: Any = object.__getstate__(value)  # None, the attributes, or those and the slots
    return {**(state[0] or {}), **state[1]} if isinstance(state, tuple) else dict(state or {})


def _list_items(value: object) -> list[object]:
    if isinstance(value, dict):
        return [*value, *value.values()]
    return list(value) if isinstance(value, _CONTAINERS) else []
