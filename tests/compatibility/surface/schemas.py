"""Facts of JSON Schemas, which describe the REST API, the settings and the values of the Helm charts."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from tests.compatibility.surface.facts import Facts, Traits

Schema = dict[str, Any]

LOWER = ("minimum", "exclusiveMinimum", "minLength", "minItems")
UPPER = ("maximum", "exclusiveMaximum", "maxLength", "maxItems")
SCHEMAS = "#/components/schemas/"


def read_openapi(document: Schema) -> Facts:
    """Yield routes, and each named schema once as a request and once as a response, if it is used as such.

    Generated clients import the names of schemas and operations, so these are public, too.
    """
    requests, responses = [], []
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            yield from _read_operation(f"{method.upper()} {path}", operation)
            requests += [operation.get("parameters"), operation.get("requestBody")]
            responses.append(operation["responses"])
    responses.append(document["components"].get("responses"))
    for role, read, users in (("request", read_input, requests), ("response", read_output, responses)):
        for name in _list_used(users, document["components"]["schemas"], set()):
            yield from read(f"{role} {name}", document["components"]["schemas"][name])


def _read_operation(address: str, operation: Schema) -> Facts:
    route = f"route {operation['operationId']}"
    scopes = operation.get("x-any-scope-of", ["any key"]) if operation.get("security") else None
    yield route, {"is": address, "scopes": scopes}
    for parameter in operation.get("parameters", ()):
        schema = parameter.get("schema") or parameter["content"]["application/json"]["schema"]
        name = f"{route} > {parameter['in']} {parameter['name']}"
        yield from read_input(name, schema, required=parameter.get("required"))
    body = operation.get("requestBody", {})
    for media, content in body.get("content", {}).items():
        yield from read_input(f"{route} > body {media}", content.get("schema", {}), required=body.get("required"))
    for status, response in operation["responses"].items():
        if status < "300":
            for media, content in response.get("content", {"without a body": {}}).items():
                yield from read_output(f"{route} > {status} {media}", content.get("schema", {}))


def _list_used(node: Any, schemas: dict[str, Schema], seen: set[str]) -> Iterator[str]:
    """Yield the name of each schema that can be reached from this part of the document."""
    if isinstance(node, dict | list):
        for inner in node.values() if isinstance(node, dict) else node:
            yield from _list_used(inner, schemas, seen)
    elif isinstance(node, str) and node.startswith(SCHEMAS) and node not in seen:
        seen.add(node)
        yield node.removeprefix(SCHEMAS)
        yield from _list_used(schemas[node.removeprefix(SCHEMAS)], schemas, seen)


def read_input(name: str, schema: Schema, required: bool | None = None) -> Facts:
    """Yield what a program may send."""
    forms = _list_forms(schema)
    types = _list_types(forms)
    is_closed = all(_list_values([form]) or form.get("type") == "null" for form in forms)
    traits: Traits = {
        "required": required,
        "types": types and sorted({*types, "integer"} if "number" in types else types),
        "choices" if is_closed else "has": _list_values(forms),
        "min": min((form[bound] for form in forms for bound in LOWER if bound in form), default=None),
        "max": max((form[bound] for form in forms for bound in UPPER if bound in form), default=None),
        "pattern": " or ".join(form["pattern"] for form in forms if "pattern" in form) or None,
    }
    yield name, traits | ({"default": schema["default"]} if "default" in schema else {})
    yield from _read_parts(name, forms, read_input)
    if any(form.get("type") == "object" and form.get("additionalProperties", True) in (True, {}) for form in forms):
        yield f"{name} > any member", {}


def read_output(name: str, schema: Schema, always: bool | None = None) -> Facts:
    """Yield what a program may rely on."""
    forms = _list_forms(schema)
    yield name, {"always": always, "gives": _list_types(forms), "has": _list_values(forms)}
    yield from _read_parts(name, forms, read_output)


def _read_parts(name: str, forms: list[Schema], read: Callable[..., Facts]) -> Facts:
    for form in forms:
        for member, schema in (form.get("properties", {}) | form.get("patternProperties", {})).items():
            yield from read(f"{name} > {member}", schema, member in form.get("required", ()))
        for keyword, part in (("items", "each item"), ("additionalProperties", "any member")):
            if isinstance(form.get(keyword), dict) and form[keyword]:
                yield from read(f"{name} > {part}", form[keyword])


def _list_forms(schema: Schema) -> list[Schema]:
    """Return the alternatives of a schema."""
    alternatives = [] if "type" in schema else schema.get("anyOf") or schema.get("oneOf")
    return [form for inner in alternatives for form in _list_forms(inner)] if alternatives else [schema]


def _list_types(forms: list[Schema]) -> list[str] | None:
    """Return the names of JSON types and of schemas. None means any value."""
    named = [form.get("$ref", "").removeprefix(SCHEMAS) or form.get("type") for form in forms]
    if None in named:
        return None
    return sorted({one for some in named for one in (some if isinstance(some, list) else [some])})


def _list_values(forms: list[Schema]) -> list[Any]:
    return [value for form in forms for value in ([form["const"]] if "const" in form else form.get("enum", ()))]
