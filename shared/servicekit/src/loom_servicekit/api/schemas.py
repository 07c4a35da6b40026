"""OpenAPI schemas, generated from the classes that routes decode and the formats that stores check."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import fields
from functools import cache
from typing import Any

from pydantic import TypeAdapter
from pydantic.json_schema import GenerateJsonSchema

from loom.errors import ERRORS
from loom.kernel.calls import StoredBytes
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.validation import number_form, text_form
from loom.wire.codec import BYTES_TYPE, CREDENTIAL_HEADER, KEY_HEADER, is_in_query, takes_body
from loom.wire.members import dataclasses_within, fields_of, is_carried
from loom.wire.paths import Path
from loom_servicekit.api.descriptions import describe_members
from loom_servicekit.api.schema_rules import rule_of

LIMITS = Limits()
"""The limits of services that have no settings for them."""

_REF = "#/components/schemas/{model}"

_BYTES = {BYTES_TYPE: {"schema": {"type": "string", "format": "binary"}}}

PROBLEM: dict[str, Any] = {
    "type": "object",
    "description": "RFC 9457, with a stable code and the ids involved",
    "required": ["type", "title", "status", "detail", "instance", "code", "retryable"],
    "properties": {
        "type": {"type": "string", "description": "A URN that ends with the `code`."},
        "title": {"type": "string", "description": "A summary that is the same for all problems with this code."},
        "status": {"type": "integer", "description": "The HTTP status."},
        "detail": {"type": "string", "description": "What has failed and why, and often what to do."},
        "instance": {"type": "string", "description": "The path of the request."},
        "code": {
            "type": "string",
            "enum": sorted(ERRORS),
            "description": "A stable name of the problem, for programs.",
        },
        "retryable": {
            "type": "boolean",
            "description": "True if the same request may succeed later. The header Retry-After then says when.",
        },
    },
}


def operation(path: Path, limits: Limits = LIMITS) -> dict[str, Any]:
    """Return the OpenAPI operation of one path."""
    described: dict[str, Any] = {
        "summary": path.summary,
        "operationId": path.name,
        "description": path.summary if _is_generated(path.call) else inspect.getdoc(path.call),
        "parameters": list(_parameters(path, limits)),
        "responses": responses_of({"$ref": _REF.format(model=path.answer.__name__)}, path.status),
    }
    if path.answer is StoredBytes:
        described["responses"]["200"]["content"] = _BYTES
    if path.has_bytes:
        described["requestBody"] = {"required": True, "content": _BYTES}
    if takes_body(path):
        schema = {"$ref": _REF.format(model=path.call.__name__)}
        described["requestBody"] = {"required": path.has_body, "content": {"application/json": {"schema": schema}}}
    return described


def responses_of(schema: Any, status: int = 200) -> dict[str, Any]:
    """Return the responses of an operation by status: its own and all problems."""
    problems = {name: {"$ref": f"#/components/responses/{name}"} for name in PROBLEMS}
    return {str(status): {"description": "Done", "content": {"application/json": {"schema": schema}}}, **problems}


def _problems() -> Iterator[tuple[str, Any]]:
    for status in sorted({error.status for error in ERRORS.values()}):
        codes = [f"`{code}`: {error.title}" for code, error in sorted(ERRORS.items()) if error.status == status]
        schema = {"schema": {"$ref": _REF.format(model="Problem")}}
        yield str(status), {"description": "\n\n".join(codes), "content": {"application/problem+json": schema}}


PROBLEMS: Mapping[str, Any] = dict(_problems())
"""The components that `answers` refers to, by status."""


def schemas_of(paths: Iterable[Path], limits: Limits = LIMITS) -> dict[str, Any]:
    """Return the schemas that the operations of these paths refer to. For a call, that is the schema of its body."""
    paths = tuple(paths)
    calls = {path.call: path for path in paths}
    schemas: dict[str, Any] = {}
    for cls in set(dataclasses_within(cls for path in paths for cls in (path.call, path.answer))) - {StoredBytes}:
        path = calls.get(cls)
        if path is None:
            schemas[cls.__name__] = schema_of(cls, limits)
        elif takes_body(path):
            schemas[cls.__name__] = _body(path, limits)
        schemas.update(_enums_of(cls))
    return schemas


def schema_of(cls: type[Any], limits: Limits = LIMITS) -> dict[str, Any]:
    """Return the schema of a class, without fields that never leave a store but with its computed ones."""
    schema = {"properties": {}, **{name: part for name, part in _generate_once(cls).items() if name != "$defs"}}
    hidden = {field.name for field in fields(cls) if field.metadata.get("hidden")}
    sent = {name: part for name, part in schema["properties"].items() if name not in hidden}
    if schema.get("additionalProperties") is False:  # sent by a caller; a response may come from a newer store
        sent = {name: _add_format(cls, name, part, limits) for name, part in sent.items()}
    shown = {name: {"type": "string"} for name in getattr(cls, "JSON_PROPERTIES", ())}
    rule = rule_of(cls, limits)
    for name, more in rule.pop("properties", {}).items():
        sent[name] = {**sent[name], **more}
    rule = {"allOf": [rule]} if rule else {}  # generators of clients take a bare `anyOf` for a union of classes
    return describe_members(cls, {**schema, "properties": {**sent, **shown}, **rule})


class WithDocstrings(GenerateJsonSchema):
    """A generator of schemas that describes each dataclass by its docstring, which pydantic 2.12 leaves out."""

    def dataclass_schema(self, schema: Any) -> dict[str, Any]:
        generated, cls = super().dataclass_schema(schema), schema["cls"]
        return generated if _is_generated(cls) else {**generated, "description": inspect.cleandoc(cls.__doc__)}


def _generate(cls: Any) -> dict[str, Any]:
    return TypeAdapter(cls).json_schema(ref_template=_REF, schema_generator=WithDocstrings)


_generate_once: Callable[[Any], dict[str, Any]] = cache(_generate)


def _enums_of(cls: type[Any]) -> dict[str, Any]:
    return {name: schema for name, schema in _generate_once(cls).get("$defs", {}).items() if "enum" in schema}


def _add_format(cls: type[Any], name: str, part: dict[str, Any], limits: Limits) -> dict[str, Any]:
    """Return the field's schema with the format of its texts and the range of its numbers."""
    if is_carried(cls, name):
        return {**part, "default": None} if "default" in part else part
    formed = {**part}
    if "anyOf" in part:
        formed["anyOf"] = [_add_format(cls, name, each, limits) for each in part["anyOf"]]
    if "items" in part:
        formed["items"] = _add_format(cls, name, part["items"], limits)
    if part.get("type") == "string" and not part.keys() & {"pattern", "enum", "const"}:
        text = text_form(cls, name)
        formed |= {"pattern": f"^({text.pattern})$", "minLength": text.shortest, "maxLength": text.longest}
    if part.get("type") == "integer":
        number = number_form(cls, name, limits)
        formed |= {"minimum": number.least, "maximum": number.greatest}
    return formed


def _parameters(path: Path, limits: Limits) -> Iterator[dict[str, Any]]:
    schema = schema_of(path.call, limits)
    members, required = schema["properties"], schema.get("required", ())
    for name in fields_of(path.call):
        location = "path" if name in path.in_path else "query" if is_in_query(path, name) else None
        if location:
            yield _parameter(name, location, members[name], required=location == "path" or name in required)
    if path.has_key:
        part = {**members["batch_id"], "title": KEY_HEADER}
        yield _parameter(KEY_HEADER, "header", part, required="batch_id" in required)
    if path.credential_header:
        header = _parameter(CREDENTIAL_HEADER, "header", members["credential"], required=False)
        header["content"] = {"application/json": {"schema": header.pop("schema")}}
        yield header


def _parameter(name: str, location: str, member: dict[str, Any], *, required: bool) -> dict[str, Any]:
    """Return a member as a parameter, whose description is beside its schema."""
    schema = _without_null(member)
    described = {"description": schema.pop("description")} if "description" in schema else {}
    return {"name": name, "in": location, "required": required, **described, "schema": schema}


def _without_null(part: dict[str, Any]) -> dict[str, Any]:
    """Return the schema of a parameter, which can be missing but not null."""
    others = [each for each in part.get("anyOf", ()) if each != {"type": "null"}]
    kept = {name: value for name, value in part.items() if name != "anyOf" and (name, value) != ("default", None)}
    return {**kept, **others[0]} if len(others) == 1 else {**kept, **({"anyOf": others} if others else {})}


def _body(path: Path, limits: Limits) -> dict[str, Any]:
    schema = schema_of(path.call, limits)
    inside = {
        name: member
        for name, member in schema["properties"].items()
        if name not in path.in_path and name != "batch_id" and not is_in_query(path, name)
    }
    return {**schema, "properties": inside, "required": [name for name in schema.get("required", ()) if name in inside]}


def _is_generated(cls: type[Any]) -> bool:
    """Return whether the docstring is the one that the dataclass decorator writes."""
    return (cls.__doc__ or "").startswith(f"{cls.__name__}(")
