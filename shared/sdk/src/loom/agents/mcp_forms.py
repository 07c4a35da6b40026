"""The form of an MCP tool's question as the type of a decision, so that the store refuses an answer that doesn't fit.

A server would return an error for such an answer, and the agent would then go on without the action.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Annotated, Any, Literal, NotRequired, cast

from pydantic import Field
from typing_extensions import TypedDict  # before Python 3.12, pydantic refuses that of `typing`

from loom.agents.mcp_questions import Question

_TYPES = {"string": str, "integer": int, "number": float, "boolean": bool}
_BOUNDS = {
    "minimum": "ge",
    "maximum": "le",
    "minLength": "min_length",
    "maxLength": "max_length",
    "minItems": "min_length",
    "maxItems": "max_length",
    "description": "description",
}


def choose_type(question: Question) -> Any:
    """Return the type of the decision. `false` declines, and `true` accepts unless the form needs values."""
    schema = question.get("schema", {})
    if not schema.get("properties"):
        return bool
    form = _make_form(json.dumps(schema))
    return (bool if _fill_consent(schema) is not None else Literal[False]) | form


def make_answer(question: Question, decision: bool | Mapping[str, Any]) -> dict[str, Any]:
    """Return the members of the `ElicitResult` for a decision."""
    if decision is False:
        return {"action": "decline"}
    if "url" in question:
        return {"action": "accept"}
    return {"action": "accept", "content": _fill_consent(question["schema"]) if decision is True else dict(decision)}


def _fill_consent(schema: Mapping[str, Any]) -> dict[str, bool] | None:
    """Return the content that a plain yes stands for, or None if the form needs more than a yes."""
    fields = schema.get("properties", {})
    if len(fields) == 1 and all(field.get("type") == "boolean" for field in fields.values()):
        return dict.fromkeys(fields, True)  # the usual `confirm`, also if its default is false
    return None if schema.get("required") else {}


@lru_cache(maxsize=256)
def _make_form(schema_json: str) -> Any:
    schema = json.loads(schema_json)
    fields: dict[str, Any] = {}
    for name, field in schema["properties"].items():
        bounds = {_BOUNDS[keyword]: value for keyword, value in field.items() if keyword in _BOUNDS}
        annotation = cast(Any, Annotated)[_read_type(field), Field(**bounds)]
        fields[name] = annotation if name in schema.get("required", ()) else cast(Any, NotRequired)[annotation]
    return cast(Any, TypedDict)("Form", fields)


def _read_type(field: Mapping[str, Any]) -> Any:
    """MCP only allows plain values, choices, and lists of choices."""
    titled = [each["const"] for each in field.get("oneOf") or field.get("anyOf") or () if "const" in each]
    if choices := field.get("enum") or titled:
        return cast(Any, Literal)[tuple(choices)]
    if field.get("type") == "array":
        return cast(Any, list)[_read_type(field.get("items", {}))]
    return _TYPES.get(str(field.get("type")), Any)
