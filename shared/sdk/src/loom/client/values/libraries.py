"""Values of libraries: those that stand for a plain value, and those that lose data as one. Nothing is imported."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Mapping
from contextlib import suppress
from datetime import timedelta
from typing import Any

from loom.client.values.current_rules import read_current_rules
from loom.client.values.records import cache_by_class

_LIST_ALL = ("getlist", "getall", "get_list")  # the methods of mappings that keep several values for a key


def unwrap(value: Any) -> Any:
    """Return the None, number, boolean or text that a library's object stands for. Return other values unchanged."""
    convert = _CONVERSIONS.get(str(type(value).__module__).partition(".")[0])
    return value if convert is None or not read_current_rules().converts_libraries else convert(value)


def _unwrap_pandas(value: Any) -> Any:
    pandas = sys.modules["pandas"]
    return None if value is pandas.NaT or value is pandas.NA else value


def _unwrap_numpy(value: Any) -> Any:
    """A float64 is a float already. Times and long doubles have no exact counterpart."""
    if not isinstance(value, sys.modules["numpy"].generic) or isinstance(value, float):
        return value
    return value.item() if value.dtype.kind in "biuf" and value.itemsize <= 8 else value


def _unwrap_django(value: Any) -> Any:
    is_lazy = any(cls.__name__ == "Promise" for cls in type(value).__mro__)
    return str.__str__(str(value)) if is_lazy and hasattr(value, "casefold") else value


_CONVERSIONS = {"pandas": _unwrap_pandas, "numpy": _unwrap_numpy, "django": _unwrap_django}


def why_more_than_dict(value: Mapping[Any, Any]) -> str | None:
    """Return what a dict of the mapping's items lacks, with the remedy, or None."""
    with suppress(Exception):  # the library's code
        if (method := _locate_lister(value)) and any(len(getattr(value, method)(key)) > 1 for key in value):
            return f"has only one value for a repeated key: pass {{key: data.{method}(key) for key in data}}"
        other = next((key.swapcase() for key in value if isinstance(key, str) and key != key.swapcase()), None)
        if other is not None and other in value and other not in list(value):
            return "tells upper from lower case: pass {key.lower(): data[key] for key in data}"
    return None


def _locate_lister(value: Any) -> str | None:
    return next((name for name in _LIST_ALL if hasattr(type(value), name)), None)


def why_more_than_standard(value: Any, standard: Any) -> str | None:
    """Return what an instance of a subclass loses as this value of its standard type, with the remedy, or None."""
    remedy = "convert the value yourself, or use a model"
    names = [*getattr(value, "__dict__", ()), *read_slots(value)]
    if isinstance(value, timedelta) and not hasattr(value, "start"):  # without a start, a month has no length
        names += [name for name in ("years", "months") if getattr(value, name, 0)]
    own = [name for name in names if not name.startswith("_") and not hasattr(standard, name)]
    lost = [name for name in own if getattr(value, name) is not None]
    if lost and not _locate_lister(value):
        return f"lacks the attribute {lost[0]}: {remedy}"
    if not isinstance(value, Mapping | list | tuple) and value != standard and standard == standard:  # not NaN
        return f"isn't equal to the original: {remedy}"
    return None


def read_slots(value: Any) -> dict[str, Any]:
    """Return the public attributes that aren't in the instance's `__dict__`."""
    return {name: getattr(value, name) for name in _list_slots(type(value)) if hasattr(value, name)}


@cache_by_class
def _list_slots(cls: type[Any]) -> list[str]:
    members = (member for base in cls.__mro__ if "__slots__" in vars(base) for member in vars(base).items())
    return [name for name, member in members if inspect.ismemberdescriptor(member) and not name.startswith("_")]
