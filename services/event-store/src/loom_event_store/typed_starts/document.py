"""The document: the routes that an application needs, in simple schemas, and the typed starts."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from importlib.metadata import version

from loom.kernel import calls as c
from loom.wire.paths import BY_CALL
from loom_event_store.clients.operations import BELOW, describe_content, describe_text, refer_to
from loom_event_store.clients.parameters import NAMESPACE
from loom_event_store.clients.routes import OPERATIONS, add_schemas
from loom_event_store.clients.start import START
from loom_event_store.clients.updates import route as updates
from loom_event_store.typed_starts.names import clean_text
from loom_event_store.typed_starts.schemas import Schema, Simplifier
from loom_event_store.typed_starts.starts import Starts
from loom_servicekit.access.gate import SCHEME
from loom_servicekit.api.document import INTRODUCTION
from loom_servicekit.api.schemas import PROBLEM, operation, schemas_of

_OF_PROTOCOL = [BY_CALL[call] for call in (c.Cancel, c.ListApprovals, c.Rerun)]

_ERROR = describe_content("An error", refer_to("Problem"), "application/problem+json")
_STREAM = describe_content(
    "Server-sent events. Read the lines as they arrive. The line `event` names the model of the JSON in `data`: "
    + ", ".join(f"`{event}` has {model}" for event, model in updates.MODELS.items()),
    {"type": "string", "format": "binary"},
    updates.UPDATES.media_type,
)


def build_document(namespace: str, known: Sequence[c.KnownWorkflow]) -> Schema:
    """Return the document. It has no time and no host, so that it only changes with Loom or the workflows."""
    paths, models = _describe_routes()
    starts = Starts(paths[START.template]["post"], known)
    return {
        "openapi": "3.0.3",
        "info": {"title": "Loom", "version": version("loom-durable"), "description": INTRODUCTION},
        "servers": [{"url": f"../{namespace}"}],  # relative, because a proxy may have removed a path prefix
        "security": [{"key": []}],
        "x-warnings": starts.warnings,
        "paths": starts.paths | paths,
        "components": {"securitySchemes": SCHEME, "schemas": dict(sorted((starts.models | models).items()))},
    }


@cache
def _describe_routes() -> tuple[Schema, Schema]:
    """Return the paths and the models that all namespaces have."""
    simplifier = Simplifier(_read_definitions(), str, is_input=False)
    routes = [(each.template, each.method, each.describe()) for each in OPERATIONS]
    routes += [(path.template.removeprefix(BELOW), path.method, operation(path)) for path in _OF_PROTOCOL]
    paths: Schema = {}
    for template, method, described in routes:
        paths.setdefault(template, {})[method.lower()] = _simplify_operation(described, simplifier)
    paths[updates.UPDATES.template]["get"]["responses"]["200"] = _STREAM
    for model in updates.MODELS.values():
        simplifier.simplify(refer_to(model))
    return paths, simplifier.models


def _read_definitions() -> Schema:
    """Return Loom's own schemas. A 202 also has the model Result, because a method of Java has one type of result."""
    schemas = add_schemas(schemas_of(_OF_PROTOCOL))
    ended, unfinished = schemas["Result"]["properties"], schemas["Unfinished"]["properties"]
    status = describe_text(f"{ended['status']['description']} In a 202: {unfinished['status']['description']}")
    state = {
        "description": "The end or the state of an execution.",
        "properties": ended | unfinished | {"status": status},
    }
    code = describe_text(
        PROBLEM["properties"]["code"]["description"]
    )  # an enum would refuse the codes of later releases
    return schemas | {
        "Result": schemas["Result"] | state,
        "Unfinished": refer_to("Result"),
        "Update": {},  # the stream is text
        "Problem": PROBLEM | {"properties": PROBLEM["properties"] | {"code": code}},
    }


def _simplify_operation(described: Schema, simplifier: Simplifier) -> Schema:
    def simplify(part: Schema) -> Schema:
        if "content" in part:
            return part | {"content": {media: simplify(each) for media, each in part["content"].items()}}
        return part | {"schema": simplifier.simplify(part["schema"])} if "schema" in part else part

    successes = {status: simplify(each) for status, each in described["responses"].items() if status < "300"}
    return {
        "tags": ["loom"],
        "operationId": described["operationId"],
        "summary": described["summary"],
        "description": clean_text(described["description"]),
        "parameters": [simplify(each) for each in described["parameters"] if each["name"] != NAMESPACE.name],
        **({"requestBody": simplify(described["requestBody"])} if "requestBody" in described else {}),
        "responses": successes | {"default": _ERROR},
    }
