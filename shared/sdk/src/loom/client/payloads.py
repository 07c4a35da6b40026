"""Conversion of workflow arguments and results to JSON, and back by their type annotations."""

from __future__ import annotations

import dataclasses
import hashlib
import inspect
import json
import logging
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import Any, get_type_hints

from pydantic import BaseModel, TypeAdapter
from pydantic.errors import PydanticUserError
from pydantic_core import to_jsonable_python

from loom.kernel.raw_json import RawJson

logger = logging.getLogger(__name__)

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


def encode_arguments(args: Sequence[Any]) -> RawJson:
    """Return the input of a workflow: a JSON list of its arguments."""
    return encode_value(list(args))


def decode_arguments(function: Callable[..., Any], form: Any, *, skip: int) -> tuple[list[Any], dict[str, Any]]:
    """Return the positional and keyword arguments in a workflow's input, converted to the annotated types.

    A list has positional arguments, an object has keyword arguments, null means no arguments, and any other value is
    the only argument. The first `skip` parameters are left out, because the caller adds them. Raises TypeError if the
    arguments don't match the signature, and pydantic's ValidationError if a value doesn't match its annotation.
    """
    args, kwargs = _by_place_and_name(form)
    signature, hints = _read_signature(function)
    bound = signature.bind(*[None] * skip, *args, **kwargs)
    names = list(bound.arguments)[:skip]
    for name, value in bound.arguments.items():
        if name not in names:
            bound.arguments[name] = _decode_parameter(signature.parameters[name], value, hints.get(name, Any))
    return list(bound.args[skip:]), bound.kwargs


@lru_cache(maxsize=1024)
def _read_signature(function: Callable[..., Any]) -> tuple[inspect.Signature, Mapping[str, Any]]:
    """Return the signature and the annotations. Resolving them takes longer than the rest of a short replay."""
    return inspect.signature(function), read_hints(function)


def _by_place_and_name(form: Any) -> tuple[list[Any], dict[str, Any]]:
    match form:
        case None:
            return [], {}
        case list():
            return form, {}
        case dict():
            return [], form
    return [form], {}


def _decode_parameter(parameter: inspect.Parameter, value: Any, annotation: Any) -> Any:
    match parameter.kind:
        case inspect.Parameter.VAR_POSITIONAL:
            return tuple(decode_value(item, annotation) for item in value)
        case inspect.Parameter.VAR_KEYWORD:
            return {name: decode_value(item, annotation) for name, item in value.items()}
    return decode_value(value, annotation)


def read_hints(function: Callable[..., Any]) -> Mapping[str, Any]:
    """Return the type annotations of a function. If one can't be resolved, log a warning and return none."""
    if not getattr(function, "__annotations__", None):
        return {}
    try:
        return get_type_hints(function)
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
