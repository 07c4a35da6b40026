"""JSON text that Loom stores without parsing it, and an encoder that inserts such text unchanged."""

from __future__ import annotations

import json
import re
from base64 import b64encode
from collections.abc import Callable, Iterable
from dataclasses import fields, is_dataclass
from functools import partial
from typing import Any

from loom.ids import DecimalString


class RawJson(str):
    """The source text of a JSON value. Stores keep it byte for byte and never parse it (I4)."""

    @classmethod
    def of(cls, value: Any) -> RawJson:
        """Encode a plain Python value. Lone surrogates are escaped, because UTF-8 has none."""
        text = json.dumps(value, ensure_ascii=False, separators=(",", ":"), allow_nan=False)
        return cls(_LONE.sub(lambda lone: f"\\u{ord(lone[0]):04x}", text))

    def parse(self) -> Any:
        """Parse the text, outside of a store. A number with more digits than int() accepts becomes a str."""
        try:
            return json.loads(self)
        except ValueError:
            return json.loads(self, parse_int=_int_or_text)

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
        from pydantic_core import core_schema

        return core_schema.no_info_after_validator_function(cls, core_schema.str_schema())

    @classmethod
    def __get_pydantic_json_schema__(cls, schema: Any, handler: Any) -> dict[str, Any]:
        return {"description": "any JSON value, stored as received"}


def _int_or_text(digits: str) -> int | str:
    try:
        return int(digits)
    except ValueError:
        return digits


NULL = RawJson("null")

_LONE = re.compile("[\ud800-\udfff]")
_quote = json.encoder.encode_basestring


def encode(value: Any) -> RawJson:
    """Encode dataclasses and plain values. RawJson is inserted unchanged, and 63-bit numbers become strings.
    Bytes become base64.

    Fields marked `hidden` are left out, as are RawJson fields that are None, because `null` would be a value. A class
    may list properties to add in `JSON_PROPERTIES`.
    """
    return RawJson(_ENCODERS[type(value)](value))


def _encode_items(items: Iterable[Any]) -> str:
    return "[" + ",".join([_ENCODERS[type(item)](item) for item in items]) + "]"


def _encode_dict(items: dict[Any, Any]) -> str:
    pairs = [f"{_quote(str(key))}:{_ENCODERS[type(item)](item)}" for key, item in items.items()]
    return "{" + ",".join(pairs) + "}"


def _encode_fields(shown: tuple[tuple[str, str, bool], ...], instance: Any) -> str:
    pairs = [
        f"{key}:null" if value is None else f"{key}:{_ENCODERS[type(value)](value)}"
        for name, key, carried in shown
        if (value := getattr(instance, name)) is not None or not carried
    ]
    return "{" + ",".join(pairs) + "}"


_Encoder = Callable[[Any], str]

_PLAIN: dict[type[Any], _Encoder] = {
    RawJson: str,
    str: _quote,
    bytes: lambda data: _quote(b64encode(data).decode()),
    type(None): lambda _: "null",
    bool: lambda truth: "true" if truth else "false",
    DecimalString: '"{:d}"'.format,
    int: int.__repr__,
    float: partial(json.dumps, allow_nan=False),
    dict: _encode_dict,
    list: _encode_items,
    tuple: _encode_items,
}
"""The function for each class and its subclasses. The first that fits counts."""


class _Encoders(dict[type[Any], _Encoder]):
    """The function that encodes the instances of each class, chosen when it is first needed."""

    def __missing__(self, cls: type[Any]) -> _Encoder:
        for base, encoder in _PLAIN.items():
            if issubclass(cls, base):
                return self.setdefault(cls, encoder)
        if is_dataclass(cls):
            return self.setdefault(cls, partial(_encode_fields, _json_fields(cls)))
        raise TypeError(f"{cls.__name__} can't be serialized to JSON")


_ENCODERS = _Encoders()


def _json_fields(cls: type[Any]) -> tuple[tuple[str, str, bool], ...]:
    """Return the name of each field, its key in JSON, and whether it is left out if it is None."""
    shown = [field for field in fields(cls) if not field.metadata.get("hidden")]
    carried = {field.name for field in shown if str(field.type).startswith("RawJson")}
    names = [field.name for field in shown]
    return tuple((name, _quote(name), name in carried) for name in (*names, *getattr(cls, "JSON_PROPERTIES", ())))
