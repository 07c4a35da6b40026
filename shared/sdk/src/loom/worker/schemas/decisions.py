"""The JSON Schema of a decision. It refuses the members that pydantic would silently drop."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pydantic import PydanticUserError
from pydantic.json_schema import JsonSchemaValue

from loom.client.values.annotations import locate_adapter
from loom.client.values.plain import encode_plain
from loom.kernel.model.raw_json import RawJson
from loom.kernel.store.decision_check import ALIASES, CLASS, shorten_class
from loom.worker.schemas.gaps import WithHiddenChoices


def make_schema(annotation: Any) -> RawJson:
    """Return the JSON Schema of a decision. Raises TypeError if it has none."""
    adapter = locate_adapter(annotation)
    try:
        if adapter is not None:
            return encode_plain(adapter.json_schema(schema_generator=_Generator))
    except PydanticUserError:
        pass
    raise TypeError(f"a decision can't be a {annotation}, which has no JSON Schema: use a dataclass or a model")


class _Generator(WithHiddenChoices):
    """Adds the keywords of `decision_check`, and closes objects unless their class allows extra members."""

    def model_schema(self, schema: Any) -> JsonSchemaValue:
        generated = super().model_schema(schema)
        if schema.get("custom_init") and not schema["cls"].model_config.get("validate_by_name"):
            generated.pop(ALIASES, None)  # Loom can't make its `__init__` accept the names of fields
        return _name_class(_close(generated), schema)

    def dataclass_schema(self, schema: Any) -> JsonSchemaValue:
        return _name_class(_close(super().dataclass_schema(schema)), schema)

    def enum_schema(self, schema: Any) -> JsonSchemaValue:
        return _name_class(super().enum_schema(schema), schema)

    def typed_dict_schema(self, schema: Any) -> JsonSchemaValue:
        return _close(_add_aliases(super().typed_dict_schema(schema), schema["fields"]))

    def model_fields_schema(self, schema: Any) -> JsonSchemaValue:
        return _add_aliases(super().model_fields_schema(schema), schema["fields"])

    def dataclass_args_schema(self, schema: Any) -> JsonSchemaValue:
        return _add_aliases(super().dataclass_args_schema(schema), {each["name"]: each for each in schema["fields"]})


def _close(generated: JsonSchemaValue) -> JsonSchemaValue:
    return {"additionalProperties": False, **generated} if "properties" in generated else generated


def _name_class(generated: JsonSchemaValue, schema: Any) -> JsonSchemaValue:
    return {**generated, CLASS: shorten_class(schema["cls"].__qualname__)}


def _add_aliases(generated: JsonSchemaValue, fields: Mapping[str, Any]) -> JsonSchemaValue:
    """Add the other names under which a worker reads each field: the field's name and further aliases."""
    members, aliases = generated.get("properties", {}), dict[str, str]()
    for name, field in fields.items():
        alias = field.get("validation_alias") or []
        paths = [[alias]] if isinstance(alias, str) else alias
        names = [*(path[0] for path in paths if isinstance(path, list) and len(path) == 1), name]
        if member := next((each for each in names if each in members), None):
            aliases |= {each: member for each in names if each not in members}
    return {**generated, ALIASES: aliases} if aliases else generated
