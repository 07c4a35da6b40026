"""The OpenAPI document of a process, put together from its routes, their schemas and the recorded examples."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from functools import cache
from importlib.resources import files
from typing import Any

from loom_servicekit.access.gate import SCHEME
from loom_servicekit.api import batches
from loom_servicekit.api.routes import Route
from loom_servicekit.api.schemas import PROBLEM, PROBLEMS

INTRODUCTION = (
    "Points in time are milliseconds since 1970, and durations are milliseconds unless they are texts such as `30s`. "
    "Incarnations, chains and tokens are decimal strings, because JavaScript would round them. Errors are problem "
    "documents with a stable `code`. Ignore members of responses that you don't know."
)
TAGS = {
    "clients": "Start workflows, get their results, and talk to them. Most applications need only these routes.",
    "webhooks": "Starts that a provider such as GitHub or Stripe has signed. They need no key.",
    "event store": "Every call of the event store, for workers, engines of your own, operators and Loom's services.",
    "retention": "How long ended executions are kept, and their archives.",
    "timers": "The rows of the timers service. Loom's services call these routes.",
    "supervisor": "Retries of contended resumes. The timers service calls this route.",
    "batches": "Several calls in one request.",
    "health": "Checks for load balancers and orchestrators. They need no key.",
}
"""The groups of operations in the order of the document. Any others come last."""

Part = Mapping[str, Any]


def build_document(own: Part, routes: Iterable[Route], schemas: Part) -> dict[str, Any]:
    """Return FastAPI's `own` document with the dispatcher's routes and these schemas."""
    operations = [(path, method, each) for path, methods in own["paths"].items() for method, each in methods.items()]
    operations += [
        (route.template, route.method.lower(), {**route.describe(), **route.need.describe()})
        for route in routes
        if route.describe is not None
    ]
    paths: dict[str, dict[str, Any]] = {}
    for path, method, operation in sorted(operations, key=lambda entry: _rank(entry[2])):
        paths.setdefault(path, {})[method] = _add_example(_widen(operation))
    used = {tag for _, _, operation in operations for tag in operation.get("tags", ())}
    own_schemas = own.get("components", {}).get("schemas", {})
    schemas = _widen({**own_schemas, "Problem": PROBLEM, **batches.build_schemas(), **schemas})
    return {
        "openapi": own["openapi"],
        "info": {**own["info"], "description": INTRODUCTION},
        "servers": [{"url": "."}],  # relative, because a proxy may have removed a path prefix
        "security": [{}, {"key": []}],  # for operations without a scope, of which a batch passes the key to its calls
        "tags": [{"name": tag, "description": text} for tag, text in TAGS.items() if tag in used],
        "paths": paths,
        "components": {"securitySchemes": SCHEME, "responses": PROBLEMS, "schemas": dict(sorted(schemas.items()))},
    }


def _widen(part: Any) -> Any:
    """Give the format int64 to each integer that may need it. Generators otherwise choose 32 bits."""
    if isinstance(part, list):
        return [_widen(each) for each in part]
    if not isinstance(part, Mapping):
        return part
    is_wide = part.get("type") in ("integer", ["integer", "null"]) and part.get("maximum", 2**63) >= 2**31
    return {name: _widen(each) for name, each in part.items()} | ({"format": "int64"} if is_wide else {})


def _rank(operation: Part) -> int:
    return next((rank for rank, tag in enumerate(TAGS) if tag in operation.get("tags", ())), len(TAGS))


@cache
def read_examples() -> Part:
    """Return a request and its response for each operation, by its id. `make openapi-examples` records them."""
    examples: Part = json.loads(files(__package__).joinpath("examples.json").read_text("utf-8"))
    return examples


def _add_example(operation: Part) -> Part:
    example = read_examples().get(operation["operationId"])
    if example is None:
        return operation
    shown, given = dict(operation), example["parameters"]
    if "parameters" in operation:
        shown["parameters"] = [
            _show(each, given[each["name"]]) if each["name"] in given else each for each in shown["parameters"]
        ]
    if "body" in example and "requestBody" in operation:
        shown["requestBody"] = _show(operation["requestBody"], example["body"])
    shown["responses"] = {
        status: _show(response, example["response"]) if status == str(example["status"]) else response
        for status, response in operation["responses"].items()
    }
    return shown


def _show(part: Part, example: Any) -> Part:
    """Return a parameter, a body or a response with this example, which belongs beside its schema."""
    if "content" not in part:
        return {**part, "example": example}
    return {**part, "content": {media: _show(each, example) for media, each in part["content"].items()}}
