"""The short form of the protocol's route that cancels: it needs no body, no `chain` and no media type."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from loom.ids import ANY
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom.wire.paths import BY_CALL
from loom.wire.scanner import scan
from loom_event_store.clients.client_request import as_json
from loom_event_store.clients.operations import TAG
from loom_servicekit.api.routes import Request, Route
from loom_servicekit.api.schemas import operation
from loom_servicekit.http.origins import refuse_other_origins

PATH = BY_CALL[c.Cancel]


def allow_short_form(route: Route, limits: Limits) -> Route:
    """Return the route that cancels with its short form, and any other route as it is."""
    if (route.method, route.template) != (PATH.method, PATH.template):
        return route

    def read(request: Request) -> Any:
        if len(request.body) > limits.json_bytes:
            return route.read(request)  # which refuses it
        members = json.loads(scan(as_json(request).read_json() or b"{}", limits, carried=frozenset()))
        if "chain" in members and request.has_json:
            return route.read(request)
        refuse_other_origins(request.headers)
        return route.read(replace(as_json(request), body=json.dumps({"chain": ANY, **members}).encode()))

    def describe() -> dict[str, Any]:
        described = operation(PATH, limits)
        return {"tags": [TAG], **described, "requestBody": {**described["requestBody"], "required": False}}

    return replace(route, read=read, describe=describe)


def describe_short_form(schemas: Mapping[str, Any]) -> dict[str, Any]:
    """Return the protocol's schemas, in which a cancel request needs no `chain`."""
    return {**schemas, c.Cancel.__name__: {**schemas[c.Cancel.__name__], "required": []}}
