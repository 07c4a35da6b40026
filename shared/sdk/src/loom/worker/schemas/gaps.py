"""Where pydantic accepts values that its JSON Schema forbids. A check by that schema would refuse them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue
from pydantic_core import PydanticOmit

from loom.kernel.store.argument_check import UNCHECKED

_SCALARS = {"none", "bool", "int", "float", "decimal", "str", "bytes", "date", "time", "datetime", "timedelta", "uuid"}
_EXACT = _SCALARS | {
    *("any", "literal", "enum", "list", "set", "frozenset", "tuple", "dict", "nullable", "union", "tagged-union"),
    *("model", "model-fields", "model-field", "typed-dict", "typed-dict-field"),
    *("dataclass", "dataclass-args", "dataclass-field", "default", "function-after", "definitions", "definition-ref"),
}
"""The types of pydantic's core whose schema has the shape of all JSON that they accept. Other types may not."""

_SHAPE = {"type", "properties", "required", "additionalProperties", "items", "anyOf", "oneOf", "$ref"}


class WithHiddenChoices(GenerateJsonSchema):
    """Keeps the members of a union that `SkipJsonSchema` hides: None as null, and others as any value."""

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self._hidden: set[int] = set()

    def generate_inner(self, schema: Any) -> JsonSchemaValue:
        try:
            return super().generate_inner(schema)
        except PydanticOmit:
            self._hidden.add(id(schema))
            raise

    def union_schema(self, schema: Any) -> JsonSchemaValue:
        shown = super().union_schema(schema)
        choices = (each[0] if isinstance(each, tuple) else each for each in schema["choices"])
        hidden: list[JsonSchemaValue] = [
            {"type": "null"} if each["type"] == "none" else {UNCHECKED: True}
            for each in choices
            if id(each) in self._hidden
        ]
        return self.get_flattened_anyof([shown, *hidden]) if hidden else shown


def may_accept_more(schema: Any, generated: JsonSchemaValue) -> bool:
    """Return whether this part of a core schema may accept JSON of another shape than its JSON Schema has."""
    if schema["type"] not in _EXACT:
        return not _is_sequence(schema)
    if schema.get("on_error", "raise") != "raise":
        return True
    if schema["type"] == "enum" and schema["cls"]._missing_.__module__ != "enum":
        return True
    is_single = generated.get("type") in ("null", "boolean", "integer", "number", "string")
    return not (schema["type"] in _SCALARS and is_single) and _is_rewritten(schema)


def _is_sequence(schema: Any) -> bool:
    match schema:
        case {"python_schema": {"steps": [{"cls": cls}, *_]}}:
            return cls is Sequence and not _is_rewritten(schema)
    return False


def _is_rewritten(schema: Any) -> bool:
    """Return whether the user's code or settings may have changed the shape of the JSON Schema."""
    metadata = schema.get("metadata") or {}
    if metadata.get("pydantic_js_annotation_functions"):  # such as WithJsonSchema
        return True
    for function in metadata.get("pydantic_js_functions", ()):
        if not getattr(function, "__module__", "").startswith("pydantic."):  # the hook of a user's class
            return True
    cls = schema.get("cls")
    config = getattr(cls, "model_config", None) or getattr(cls, "__pydantic_config__", {})
    extras = metadata.get("pydantic_js_extra"), config.get("json_schema_extra")
    return any(callable(extra) or _SHAPE & extra.keys() for extra in extras if extra)
