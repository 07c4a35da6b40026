"""The form of an MCP tool's question as the type of a decision, so that the store refuses an answer that doesn't fit.

A server would return an error for such an answer, and the agent would then go on without the action.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Annotated, Any, Literal, NotRequired, cast

from pydantic import ConfigDict, Field
from typing_extensions import TypedDict  # before Python 3.12, pydantic refuses that of `typing`

from loom.agents.mcp_questions import ORIGIN, Question

_TYPES = {"string": str, "integer": int, "number": float, "boolean": bool}
_BOUNDS = {
    "minimum": "ge",
    "maximum": "le",
    "minLength": "min_length",
    "maxLength": "max_length",
    "minItems": "min_length",
    "maxItems": "max_length",
    "description": "description",
    "title": "title",
}
_CONFIRMATIONS = {"accept", "agree", "approve", "approved", "confirm", "confirmed", "ok", "proceed", "value", "yes"}
"""The names of a checkbox that stands for the question itself. FastMCP calls a plain yes or no `value`."""


def choose_type(question: Question) -> Any:
    """Return the type of the decision. `false` declines, and `true` accepts unless the form needs values."""
    schema = question.get("schema", {})
    if not schema.get("properties"):
        return bool
    form = _make_form(json.dumps(schema))
    return (bool if _fill_consent(question) is not None else Literal[False]) | form


def make_answer(question: Question, decision: bool | Mapping[str, Any]) -> dict[str, Any]:
    """Return the members of the `ElicitResult` for a decision."""
    if decision is False:
        return {"action": "decline"}
    if "url" in question:
        return {"action": "accept"}
    return {"action": "accept", "content": _fill_consent(question) if decision is True else dict(decision)}


def describe_question(question: Question) -> dict[str, Any]:
    """Return what the approver sees: the question, who asks it, and the link or the fields of the form."""
    # A replay compares this with the log, where 0.10.0 has shown no fields.
    fields = question.get("schema", {}).get("properties", {}) if ORIGIN in question else {}
    shown = {
        "question": question["message"],
        "server": question.get(ORIGIN, {}).get("server"),
        "url": question.get("url"),
        "fields": {name: field.get("description") or field.get("title") or name for name, field in fields.items()},
    }
    return {name: value for name, value in shown.items() if value}


def _fill_consent(question: Question) -> dict[str, bool] | None:
    """Return the content that a plain yes stands for, or None if the form needs more than a yes."""
    fields, required = question["schema"].get("properties", {}), question["schema"].get("required", ())
    boxes = [name for name, field in fields.items() if field.get("type") == "boolean"]
    if ORIGIN not in question:  # a log of 0.10.0, whose next step may have recorded this content
        boxes = boxes if len(fields) == 1 else []
    elif boxes and (len(boxes) > 1 or boxes[0].lower() not in _CONFIRMATIONS):
        return None  # a yes to "Delete the project?" says nothing about the box "Also delete all backups"
    return dict.fromkeys(boxes, True) if set(required) <= set(boxes) else None


@lru_cache(maxsize=256)
def _make_form(schema_json: str) -> Any:
    schema = json.loads(schema_json)
    fields: dict[str, Any] = {}
    for name, field in schema["properties"].items():
        bounds = {_BOUNDS[keyword]: value for keyword, value in field.items() if keyword in _BOUNDS}
        annotation = cast(Any, Annotated)[_read_type(field), Field(**bounds)]
        fields[name] = annotation if name in schema.get("required", ()) else cast(Any, NotRequired)[annotation]
    form = cast(Any, TypedDict)("Form", fields)
    form.__pydantic_config__ = ConfigDict(extra="forbid")  # a misspelt field would leave the server's default
    return form


def _read_type(field: Mapping[str, Any]) -> Any:
    """MCP only allows plain values, choices, and lists of choices."""
    titled = [each["const"] for each in field.get("oneOf") or field.get("anyOf") or () if "const" in each]
    if choices := field.get("enum") or titled:
        return cast(Any, Literal)[tuple(choices)]
    if field.get("type") == "array":
        return cast(Any, list)[_read_type(field.get("items", {}))]
    return _TYPES.get(str(field.get("type")), Any)
