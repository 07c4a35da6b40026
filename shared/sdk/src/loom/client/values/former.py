"""The conversions of the replay rules 1 to 3. They lose data, but any change would break the replay of such logs."""

from __future__ import annotations

import dataclasses
import hashlib
import inspect
import json
import logging
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any, get_type_hints
from weakref import WeakKeyDictionary

from pydantic import BaseModel, TypeAdapter
from pydantic.errors import PydanticUserError
from pydantic_core import to_jsonable_python

from loom.kernel.model.raw_json import RawJson

logger = logging.getLogger("loom.client.payloads")

_hints: WeakKeyDictionary[Callable[..., Any], Mapping[str, Any]] = WeakKeyDictionary()
_dump_sorted = json.JSONEncoder(sort_keys=True, separators=(",", ":"), allow_nan=False).encode


def encode_value(value: Any) -> RawJson:
    """Return the JSON text of a value.

    Accepts plain values, dataclasses, pydantic models, dates, decimals, bytes, enums and sets, which are sorted. Raises
    TypeError for other objects, and ValueError for NaN, cycles and very deep nesting.
    """
    try:
        return RawJson.of(_plain(value))
    except RecursionError:
        raise ValueError(
            f"{type(value).__name__} can't be serialized to JSON: it contains itself or is nested too deeply"
        ) from None


def digest_value(value: Any) -> str:
    """Return a hash of the value's JSON, 32 hexadecimal digits. The order of object keys doesn't matter."""
    text = _dump_sorted(_plain(value))
    return hashlib.sha256(text.encode()).hexdigest()[:32]


def decode_value(value: Any, annotation: Any) -> Any:
    """Convert a parsed JSON value to the annotated type. Return it unchanged if JSON can't be converted to that type.

    Raises pydantic's ValidationError, and whatever a validator raises.
    """
    return value if annotation is Any else _adapter(annotation).validate_python(value)


def read_hints(function: Callable[..., Any]) -> Mapping[str, Any]:
    """Return the type annotations of a function. If one can't be resolved, log a warning and return none."""
    function = getattr(function, "__func__", function)
    if not inspect.isfunction(function):
        return _resolve_hints(function)
    if function not in _hints:
        _hints[function] = _resolve_hints(function)
    return _hints[function]


def _resolve_hints(function: Callable[..., Any]) -> Mapping[str, Any]:
    try:
        return get_type_hints(function) if getattr(function, "__annotations__", None) else {}
    except Exception as error:  # evaluates annotations in quotes, which may raise anything
        logger.warning(
            "can't resolve the type annotations of %s, its arguments stay plain JSON values: %s", function, error
        )
        return {}


def _adapter(annotation: Any) -> TypeAdapter[Any]:
    try:
        return _cached_adapter(annotation)
    except TypeError:  # the annotation is not hashable
        return _new_adapter(annotation)


@lru_cache(maxsize=1024)
def _cached_adapter(annotation: Any) -> TypeAdapter[Any]:
    return _new_adapter(annotation)


def _new_adapter(annotation: Any) -> TypeAdapter[Any]:
    try:
        return TypeAdapter(annotation)
    except (PydanticUserError, NameError) as error:
        logger.warning("can't convert JSON to %s, values stay plain JSON: %s", annotation, error)
        return TypeAdapter(Any)


def _plain(value: Any) -> Any:
    if type(value) in _PLAIN:
        return value
    match value:
        case int() | float() | str():
            return to_jsonable_python(value)
        case list() | tuple():
            return [_plain(item) for item in value]
        case dict():
            return {_key(key): _plain(item) for key, item in value.items()}
        case set() | frozenset():
            return sorted(map(_plain, value), key=lambda item: json.dumps(item, sort_keys=True))
        case BaseModel():
            return _plain(value.model_dump(mode="python"))
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: _plain(getattr(value, field.name)) for field in dataclasses.fields(value)}
    return _other(value)


_PLAIN = (type(None), bool, int, float, str)


def _key(key: Any) -> Any:
    return key if isinstance(key, str | int) else next(iter(to_jsonable_python({key: None})))


def _other(value: Any) -> Any:
    try:
        return to_jsonable_python(value)
    except ValueError as error:  # pydantic's PydanticSerializationError
        raise TypeError(f"{type(value).__name__} can't be serialized to JSON: {error}") from error
