"""The declaration of a route for clients, from which come both the reading of its requests and its OpenAPI."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from starlette.responses import Response

from loom.kernel.model.raw_json import encode
from loom.wire.scopes import Scope
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.parameters import EXECUTION_ID, NAMESPACE, Parameter
from loom_servicekit.access.gate import Need
from loom_servicekit.api.routes import Request, Route
from loom_servicekit.api.schemas import responses_of
from loom_servicekit.http.addresses import root_of
from loom_servicekit.http.headers import JSON
from loom_servicekit.http.long_responses import PiecewiseResponse
from loom_servicekit.http.origins import refuse_other_origins

TAG = "clients"
BELOW = "/v1/namespaces/{namespace}"

Schema = Mapping[str, Any]


@dataclass(frozen=True, slots=True, kw_only=True)
class Operation:
    """A route for clients. Unless it is a GET, it refuses requests from pages of other origins.

    - `template` is below the namespace. `parameters` has all but `namespace` and `execution_id`.
    - `act` returns a Response, or a document that is sent with the status 200. Its name is the operation's id.
    - `body` is the schema of the body, if there is one. It may be empty, unless `needs_body`.
    - `responses` has a description and a schema for each status.
    """

    method: str
    template: str
    scope: Scope
    act: Callable[[Backend, ClientRequest], Awaitable[Any]]
    summary: str
    description: str
    parameters: Sequence[Parameter[Any]] = ()
    body: Schema | None = None
    needs_body: bool = False
    responses: Mapping[int, tuple[str, Schema | None]]
    media_type: str = "application/json"  # of these responses

    @property
    def full_template(self) -> str:
        return BELOW + self.template

    def _list_parameters(self) -> tuple[Parameter[Any], ...]:
        in_path = (NAMESPACE, EXECUTION_ID) if "{execution_id}" in self.template else (NAMESPACE,)
        return (*in_path, *self.parameters)

    def make_route(self, backend: Backend) -> Route:
        """Return the route that carries the operation out with this backend."""
        parameters = self._list_parameters()

        async def act(call: None, request: Request) -> Any:
            if self.method != "GET":
                refuse_other_origins(request.headers)
            return await self.act(backend, ClientRequest(request, parameters, backend.limits))

        return Route(
            method=self.method,
            template=self.full_template,
            need=Need(self.scope),
            act=act,
            describe=self.describe,
        )

    def describe(self) -> dict[str, Any]:
        """Return the operation as OpenAPI has it."""
        problems = {status: problem for status, problem in responses_of({}).items() if status != "200"}
        own = {str(status): describe_content(*response, self.media_type) for status, response in self.responses.items()}
        described: dict[str, Any] = {
            "tags": [TAG],
            "operationId": self.act.__name__,
            "summary": self.summary,
            "description": self.description,
            "parameters": [parameter.describe() for parameter in self._list_parameters()],
            "responses": {**problems, **own},
        }
        if self.body is not None:
            described["requestBody"] = describe_content(self.body["description"], self.body)
            if self.needs_body:
                described["requestBody"]["required"] = True
        return described


def respond(document: Any, status: int) -> Response:
    """Return a response with this document."""
    return PiecewiseResponse(encode(document).encode(), status, [(b"content-type", JSON)])


def respond_later(document: Any, request: ClientRequest, address: str) -> Response:
    """Return a 202 whose Location leads to this address below the namespace."""
    response = respond(document, 202)
    response.headers["Location"] = f"{root_of(request.http.raw_path)}v1/namespaces/{request.namespace}{address}"
    return response


def refer_to(name: str) -> Schema:
    """Return the reference to one of the `SCHEMAS` in `routes.py`."""
    return {"$ref": f"#/components/schemas/{name}"}


def describe_text(description: str) -> Schema:
    """Return the schema of a member that is a text."""
    return {"type": "string", "description": description}


def describe_optional(kind: str, description: str) -> Schema:
    """Return the schema of a member that has this JSON type, or is null."""
    return {"anyOf": [{"type": kind}, {"type": "null"}], "description": description}


def describe_content(description: str, schema: Schema | None, media_type: str = "application/json") -> dict[str, Any]:
    """Return a body or a response as OpenAPI has it."""
    return {"description": description} | ({} if schema is None else {"content": {media_type: {"schema": schema}}})
