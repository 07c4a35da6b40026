"""The values of a log record on their way to the worker. Each travels alone, so one without a pickle loses no other."""

from __future__ import annotations

import io
import pickle
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from types import TracebackType
from typing import Any

from loom.worker.step_processes.errors import SentError, load_without_imports, pack_error, unpack_error

PICKLE_BYTES_MAX = 1 << 20  # of one object; a copy of a logged table could get the worker killed for memory

_SIMPLE = (type(None), str, bytes, int, float, bool)
_CONTAINERS = (dict, list, tuple, set, frozenset)


class Text(str):
    """A stand-in for a value that can't travel. A format prints it like that value, with `%s`, `%r` and `%d`."""

    shown = ""

    def __repr__(self) -> str:
        return self.shown

    def __float__(self) -> float:
        return float(str(self))

    def __int__(self) -> int:
        return int(str(self).partition(".")[0])

    __index__ = __int__


@dataclass(frozen=True, slots=True)
class _Container:
    kind: type
    members: list[object]
    """The packed members. Those of a dict are pairs."""


@dataclass(frozen=True, slots=True)
class _Object:
    data: bytes
    """The pickle, or nothing."""
    stand_in: object
    """The packed value for a worker that can't load the pickle."""


@dataclass(frozen=True, slots=True)
class _ExcInfo:
    error: SentError


# In the step's process.


def pack_value(value: Any, outer: tuple[int, ...] = ()) -> object:
    """Return the value in a form that the worker can surely receive. `outer`: the ids of the containers around it."""
    if type(value) in _SIMPLE:
        return value
    if id(value) in outer:
        # The container contains itself.
        return _make_text(value)
    if _is_exc_info(value):
        # A traceback has no pickle.
        return _ExcInfo(pack_error(value[1]))
    if type(value) in _CONTAINERS:
        return _pack_members(type(value), value, outer)
    if issubclass(type(value), BaseException):
        return pack_error(value)
    for kind in _CONTAINERS:
        if issubclass(type(value), kind) and _has_plain_text(type(value)):
            # A filter must still find the password in a defaultdict, whose lambda has no pickle.
            return _pack_object(value, _pack_members(kind, value, outer))
    return _pack_object(value, _make_text(value))


def pack_mapping(value: Mapping[Any, Any]) -> object:
    """Do the same for a value that must stay a mapping, whatever its class."""
    members = _pack_members(dict, value, ())
    return members if type(value) is dict else _pack_object(value, members)


def _is_exc_info(value: Any) -> bool:
    if type(value) is not tuple or len(value) != 3:
        return False
    kind, error, frames = value
    return kind is type(error) and issubclass(kind, BaseException) and isinstance(frames, TracebackType | None)


def _has_plain_text(kind: type) -> bool:
    """Return whether a container prints all its members. A text of the user's own may hide secrets."""
    modules = {getattr(method, "__module__", None) for method in (kind.__repr__, kind.__str__)}
    return modules <= {None, "collections"}


def _pack_members(kind: type, value: Any, outer: tuple[int, ...]) -> _Container:
    members = list(value.items() if kind is dict else value)  # another thread may change the container
    return _Container(kind, [pack_value(each, (*outer, id(value))) for each in members])


def _pack_object(value: object, stand_in: object) -> _Object:
    file = _SmallFile()
    try:
        _HarmlessPickler(file).dump(value)
    except Exception:
        return _Object(b"", stand_in)
    return _Object(file.getvalue(), stand_in)


def _make_text(value: object) -> Text:
    text = Text(_print(str, value))
    text.shown = _print(repr, value)
    return text


def _print(function: Callable[[object], str], value: object) -> str:
    try:
        return function(value)
    except Exception:  # a handler may never have printed this value
        return object.__repr__(value)


class _SmallFile(io.BytesIO):
    def write(self, data: Any) -> int:
        if self.tell() + memoryview(data).nbytes > PICKLE_BYTES_MAX:
            raise pickle.PicklingError("the value is too large")
        return super().write(data)


class _HarmlessPickler(pickle.Pickler):
    """A pickler that refuses the objects whose copy has an effect."""

    def reducer_override(self, value: object) -> Any:
        if hasattr(type(value), "__del__"):
            # The end of the copy could delete the step's folder, or close a file of the worker with the same number.
            raise pickle.PicklingError("the value has a finalizer")
        if hasattr(type(value), "_fetch_all"):
            # Django would read all rows of the query.
            raise pickle.PicklingError("the value is a query")
        return NotImplemented


# In the worker.


def unpack_value(packed: object) -> Any:
    """Return a copy of the value. A part that this process can't load is a `Text`."""
    match packed:
        case _Container(kind, members):
            return kind(map(unpack_value, members))
        case _ExcInfo(sent):
            error = unpack_error(sent)
            return type(error), error, error.__traceback__
        case SentError():
            return unpack_error(packed)
        case _Object(data, stand_in):
            with suppress(Exception):  # the pickle is empty, or only the step's process has imported the class
                copy = load_without_imports(data)
                str(copy)  # a copy that lacks a part would lose the whole record
                return copy
            return unpack_value(stand_in)
    return packed
