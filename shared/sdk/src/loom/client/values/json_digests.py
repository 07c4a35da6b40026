"""The digest of a value's JSON without its types. Stored ids and logs have such digests, so it must never change."""

from __future__ import annotations

import dataclasses
import hashlib
import json
from typing import Any

from pydantic import BaseModel
from pydantic_core import to_jsonable_python

_dump_sorted = json.JSONEncoder(sort_keys=True, separators=(",", ":"), allow_nan=False).encode


def digest_value(value: Any) -> str:
    """Return a hash of the value's JSON, 32 hexadecimal digits. The order of object keys doesn't matter."""
    text = _dump_sorted(drop_types(value))
    return hashlib.sha256(text.encode()).hexdigest()[:32]


def drop_types(value: Any) -> Any:
    """Return the value as lists, dicts and scalars. Raises TypeError if it has no JSON."""
    if type(value) in _PLAIN:
        return value
    match value:
        case int() | float() | str():
            return to_jsonable_python(value)
        case list() | tuple():
            return [drop_types(item) for item in value]
        case dict():
            return {_key(key): drop_types(item) for key, item in value.items()}
        case set() | frozenset():
            return sorted(map(drop_types, value), key=lambda item: json.dumps(item, sort_keys=True))
        case BaseModel():
            return drop_types(value.model_dump(mode="python"))
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {field.name: drop_types(getattr(value, field.name)) for field in dataclasses.fields(value)}
    return _other(value)


_PLAIN = (type(None), bool, int, float, str)


def _key(key: Any) -> Any:
    return key if isinstance(key, str | int) else next(iter(to_jsonable_python({key: None})))


def _other(value: Any) -> Any:
    try:
        return to_jsonable_python(value)
    except ValueError as error:  # pydantic's PydanticSerializationError
        raise TypeError(f"{type(value).__name__} can't be serialized to JSON: {error}") from error
