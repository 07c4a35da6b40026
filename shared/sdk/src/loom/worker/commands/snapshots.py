"""Copies of a step's arguments. A replay doesn't run the step, so the workflow must never see what it does to them."""

from __future__ import annotations

import dataclasses
from collections import deque
from collections.abc import Iterable, Iterator, KeysView, Mapping, ValuesView
from copy import deepcopy
from types import MappingProxyType
from typing import Any

from pydantic import BaseModel

_IMMUTABLE = frozenset({type(None), bool, int, float, str, bytes})


class Snapshot:
    """The arguments as they were at a call. Iterators are read once, and `args` and `kwargs` have lists for them.

    `shared` isn't copied. Neither are private attributes and excluded fields of models, which often hold connections.
    Raises TypeError if an argument can't be copied.
    """

    def __init__(self, args: tuple[Any, ...], kwargs: dict[str, Any], *, shared: object) -> None:
        self._shared: dict[int, Any] = {id(shared): shared}
        self.args, self.kwargs = args, kwargs
        self._is_immutable = all(type(value) in _IMMUTABLE for value in (*args, *kwargs.values()))
        if self._is_immutable:
            return
        try:
            stand_ins = self._find_stand_ins((args, kwargs))
            self.args, self.kwargs = deepcopy((args, kwargs), self._shared | stand_ins)
        except RecursionError:
            raise TypeError("an argument of the step is nested too deeply") from None
        except TypeError as error:
            raise TypeError(
                f"an argument of the step can't be copied ({error}): pass only data, and open connections in the step"
            ) from None

    def copy(self) -> tuple[tuple[Any, ...], dict[str, Any]]:
        """Return a copy for one attempt."""
        if self._is_immutable:
            return self.args, self.kwargs
        return deepcopy((self.args, self.kwargs), dict(self._shared))

    def clear(self) -> None:
        """Free the copies, when no further attempt can start."""
        self.args, self.kwargs, self._shared = (), {}, {}

    def _find_stand_ins(self, root: object) -> dict[int, Any]:
        """Note what is shared. Return what replaces the objects that `deepcopy` refuses, by their id."""
        seen: dict[int, Any] = {}  # also keeps the objects alive, so that their ids stay unique
        stand_ins: dict[int, Any] = {}
        uncopyable: list[tuple[Any, Any]] = []
        waiting = [root]
        while waiting:
            value = waiting.pop()
            if type(value) in _IMMUTABLE or id(value) in seen or id(value) in self._shared:
                continue
            seen[id(value)] = value
            if isinstance(value, Iterator | KeysView | ValuesView | MappingProxyType):
                content = dict(value) if isinstance(value, Mapping) else list(value)
                uncopyable.append((value, content))
                waiting.append(content)
            else:
                waiting += self._list_parts(value)
        for value, content in reversed(uncopyable):  # inner ones first
            copied = deepcopy(content, self._shared | stand_ins)
            stand_ins[id(value)] = _Items(copied) if isinstance(value, Iterator) else copied
        return stand_ins

    def _list_parts(self, value: Any) -> Iterable[Any]:
        if isinstance(value, BaseModel):
            fields = type(value).model_fields
            data = {name: item for name, item in vars(value).items() if name in fields and not fields[name].exclude}
            others = [item for name, item in vars(value).items() if name not in data]
            self._shared |= {id(item): item for item in (*others, *(value.__pydantic_private__ or {}).values())}
            return (*data.values(), value.model_extra)
        if dataclasses.is_dataclass(value) and not isinstance(value, type):
            data = {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
            self._shared |= {
                id(item): item for name, item in getattr(value, "__dict__", {}).items() if name not in data
            }
            return data.values()
        if isinstance(value, dict):
            return value.values()
        return value if isinstance(value, list | tuple | deque) else ()


class _Items(list[Any]):
    """The items of an iterator. A copy of them is an iterator again."""

    def __deepcopy__(self, memo: dict[int, Any]) -> Iterator[Any]:
        return iter(deepcopy(list(self), memo))
