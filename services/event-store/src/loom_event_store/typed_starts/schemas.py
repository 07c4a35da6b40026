"""JSON Schema, reduced to the part of OpenAPI 3.0 from which generators make code that compiles.

Nothing is copied without a look, because workers may publish any JSON. Defaults, bounds and patterns are left out.
A type without a simple form becomes a wider one.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from loom.kernel.store.argument_check import OTHER_TYPE
from loom_event_store.clients.operations import refer_to
from loom_event_store.typed_starts.names import are_plain, clean_text

Schema = dict[str, Any]

DEPTH_MAX = 50
WORK_CHARS = 512 << 10  # of all parts that are read; aliases can double a schema at each level

_SCALARS: dict[str, Schema] = {
    "string": {"type": "string"},
    "boolean": {"type": "boolean"},
    "integer": {"type": "integer", "format": "int64"},
    "number": {"type": "number", "format": "double"},
}
_TYPE_OF = {str: "string", bool: "boolean", int: "integer", float: "number"}


class Simplifier:
    """A converter of schemas that share `definitions`. It collects the `models` that its results refer to.

    `name_model` returns the name for a definition. Only a schema that `is_input` keeps unions and formats. Otherwise a
    client would take one member of a union for another, or fail to read a time without a zone.
    """

    def __init__(self, definitions: Mapping[str, Any], name_model: Callable[[str], str], *, is_input: bool) -> None:
        self.models: dict[str, Schema] = {}
        self._definitions = definitions
        self._name_model = name_model
        self._is_input = is_input
        self._names: dict[str, str] = {}
        self._open: list[Any] = []
        self._chars = 0

    def simplify(self, schema: Any) -> Schema:
        """Return the simple form. Raises ValueError for too large a schema, and any error for an invalid one."""
        self._chars += len(repr(schema))
        if self._chars > WORK_CHARS or len(self._open) > DEPTH_MAX:
            raise ValueError("the schema is too large")
        if not isinstance(schema, dict) or any(schema is each for each in self._open):  # an alias within itself
            return {}
        self._open.append(schema)
        simple = self._convert(schema)
        self._open.pop()
        if isinstance(text := schema.get("description"), str) and "$ref" not in simple:
            return simple | {"description": clean_text(text)}
        return simple

    def _convert(self, schema: Schema) -> Schema:
        match schema:
            case {"$ref": str(address)}:
                return self._refer(address.rpartition("/")[2])
            case {"const": value}:
                return _enumerate([value])
            case {"enum": [*values]}:
                return _enumerate(values)
            case {"type": [*types]}:
                return self._unite([schema | {"type": each} for each in types])
            case {"type": "object"}:
                return self._convert_object(schema)
            case {"type": "array"}:
                items = [*schema.get("prefixItems", ()), *([schema["items"]] if "items" in schema else ())]
                return {"type": "array", "items": self._unite(items)}
            case {"type": "string", "format": "date" | "date-time" | "uuid" as form} if self._is_input:
                return {"type": "string", "format": form}
            case {"type": "string", "format": "binary" | "base64" | "base64url"} if not self._is_input:
                return {}  # a text, or an object with the member `base64`
            case {"type": str(kind)}:
                return _SCALARS.get(kind, {})
            case {"anyOf": [*choices]} | {"oneOf": [*choices]}:
                is_decimal = schema.get(OTHER_TYPE) == "array"  # a float would round money
                return _SCALARS["string"] if is_decimal else self._unite(choices)
        return {}

    def _refer(self, key: str) -> Schema:
        """Return a reference to a model or an enum, and any other definition itself."""
        if key not in self._names:
            definition = self._definitions[key]
            if not _has_members(definition) and "enum" not in _enumerate(definition.get("enum", ())):
                return self.simplify(definition)
            name = self._names[key] = self._name_model(key)
            self.models[name] = {"type": "object"}  # for the model's references to itself
            self.models[name] = self.simplify(definition)
        return dict(refer_to(self._names[key]))

    def _convert_object(self, schema: Schema) -> Schema:
        """Return a model or a map, but never both in one, of which Java's client would only send the map."""
        if not _has_members(schema):
            values = None if schema.get("properties") else schema.get("additionalProperties")
            return {"type": "object", "additionalProperties": self.simplify(values) or True}
        members = {name: self.simplify(each) for name, each in schema["properties"].items()}
        required = [name for name in members if name in schema.get("required", ())]
        for name, member in members.items():
            if "nullable" in member and name not in required:  # Go would send null, which replaces the default
                members[name] = member | {"x-omitempty": True}
        return {"type": "object", "properties": members} | ({"required": required} if required else {})

    def _unite(self, choices: Sequence[Any]) -> Schema:
        others = [each for each in choices if not isinstance(each, dict) or each.get("type") != "null"]
        united = self._merge([*{repr(each): each for each in map(self.simplify, others)}.values()])
        if len(others) == len(choices):
            return united
        if (kind := self._read_type(united)) is None:  # OpenAPI 3.0 only allows null beside a type
            return {}
        return ({"allOf": [united]} if "$ref" in united else united) | {"type": kind, "nullable": True}

    def _merge(self, choices: list[Schema]) -> Schema:
        if len(choices) == 1:
            return choices[0]
        kinds = {None if "nullable" in each else self._read_type(each) for each in choices}
        if kinds == {"integer", "number"}:
            return _SCALARS["number"]
        if len(kinds) == 1 and (scalar := _SCALARS.get(str(*kinds))):
            return scalar
        if self._is_input and choices and all("$ref" in each or each in _SCALARS.values() for each in choices):
            return {"anyOf": choices} | ({"type": "object"} if kinds == {"object"} else {})
        return {}

    def _read_type(self, simple: Schema) -> str | None:
        return self.models.get(name_target(simple), simple).get("type")


def name_target(simple: Schema) -> str:
    """Return the name of the model that a simple schema refers to, or an empty text."""
    return str(simple.get("$ref", "")).rpartition("/")[2]


def _has_members(schema: Schema) -> bool:
    return schema.get("type") == "object" and bool(schema.get("properties")) and are_plain(schema["properties"])


def _enumerate(values: Sequence[Any]) -> Schema:
    """Return an enum, or only the type of the values if they make no constants."""
    others = [each for each in values if each is not None]
    kinds = {_TYPE_OF.get(type(each)) for each in others}
    if len(kinds) != 1 or (kind := kinds.pop()) is None:
        return {}
    if len(others) < len(values):
        return _SCALARS[kind] | {"nullable": True}
    has_constants = kind == "string" or (kind == "integer" and max(others) < 2**31)
    return {"type": kind, "enum": others} if has_constants and are_plain([*map(str, others)]) else _SCALARS[kind]
