"""A request to a route for clients: its parameters, its body and its caller."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NoReturn, TypeVar, cast

from loom.errors import Invalid, TooLarge
from loom.ids import ExecutionId, Namespace
from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.model.store_limits import Limits
from loom.wire.codec import explain_unknown_parameter, split_query
from loom.wire.scanner import depth_of
from loom.wire.scopes import Scope
from loom_event_store.api.streams import read_last_id
from loom_event_store.clients.parameters import EXECUTION_ID, NAMESPACE, Parameter
from loom_servicekit.access.gate import admit_scope
from loom_servicekit.api.routes import Request
from loom_servicekit.http.headers import JSON, read_single_header

T = TypeVar("T")

_SEND_JSON = """send JSON, such as '["Ada"]' or '{"name": "Ada"}', in quotes that your shell leaves alone"""


class ClientRequest:
    """A request whose parameters are valid, otherwise the constructor raises Invalid. `http` has all the rest."""

    def __init__(self, http: Request, parameters: Sequence[Parameter[Any]], limits: Limits) -> None:
        self.http = http
        self._limits = limits
        query = _read_query(http.query, [each.name for each in parameters if each.location == "query"])
        self._values = {each: _read(each, http, query) for each in parameters}

    def get(self, parameter: Parameter[T]) -> T | None:
        """Return the value of one of the route's parameters, or None if the request has none."""
        return cast("T | None", self._values[parameter])

    def get_all(self, parameter: Parameter[T]) -> tuple[T, ...]:
        """Return the values of a repeatable parameter."""
        return cast("tuple[T, ...]", self._values[parameter])

    def __getitem__(self, parameter: Parameter[T]) -> T:
        """Return the value of a parameter in the path."""
        return cast(T, self._values[parameter])

    @property
    def namespace(self) -> Namespace:
        return Namespace(self[NAMESPACE])

    @property
    def execution_id(self) -> ExecutionId:
        return ExecutionId(self[EXECUTION_ID])

    def require(self, scope: Scope) -> None:
        """Raise Forbidden unless the caller also has one of these scopes."""
        admit_scope(self.http.caller, scope, self.namespace)

    def read_body(self) -> RawJson:
        """Return the JSON in the body, whatever its media type, or null if it is empty. Raises Invalid or TooLarge."""
        if len(self.http.body) > self._limits.json_bytes:
            raise TooLarge(f"the body has more than {self._limits.json_bytes} bytes: send a reference to your data")
        try:
            text = as_json(self.http).read_json().decode().strip(" \t\r\n")
        except UnicodeDecodeError as error:
            raise Invalid(f"the body is not UTF-8: byte {error.start}") from None
        if text:
            check_json(text, self._limits)
        return RawJson(text or NULL)

    def forget_body(self) -> None:
        """Free the body's memory before a long wait, which would otherwise take room from the polls of workers."""
        self.http.body = b""
        self.http.drop_body()


def as_json(request: Request) -> Request:
    """Return the request as if it had the media type of JSON. Call `refuse_other_origins`, too."""
    return replace(request, headers=[(b"content-type", JSON), *request.headers])


def _read_query(query: bytes, known: Sequence[str]) -> dict[str, list[str]]:
    texts: dict[str, list[str]] = {}
    for name, text in split_query(query):
        if name not in known:
            raise Invalid(explain_unknown_parameter(name, known))
        texts.setdefault(name, []).append(text)
    return texts


def _read(parameter: Parameter[Any], request: Request, query: dict[str, list[str]]) -> object:
    if parameter.location != "query":
        return _parse(parameter, _locate_text(parameter, request))
    texts = query.get(parameter.name, [])
    if parameter.is_repeatable:
        return tuple(_parse(parameter, text) for text in texts)
    if len(texts) > 1:
        raise Invalid(f"the query has {parameter.name} several times: send it once")
    return _parse(parameter, texts[0] if texts else None)


def _locate_text(parameter: Parameter[Any], request: Request) -> str | None:
    if parameter.name == "Last-Event-ID":
        return read_last_id(request.headers)
    if parameter.location == "header":
        return read_single_header(request.headers, parameter.name)
    return request.names.get(parameter.name)


def _parse(parameter: Parameter[T], text: str | None) -> T | None:
    try:
        return None if text is None or text in parameter.blanks else parameter.parse(text)
    except ValueError as error:
        raise Invalid(f"{parameter.name}: {error}", member=parameter.name) from None


def check_json(text: str, limits: Limits, remedy: str = _SEND_JSON) -> None:
    """Raise Invalid or TooLarge unless the text of a body is one JSON value."""
    if text.count("[") + text.count("{") > limits.depth_carried and depth_of(text) > limits.depth_carried:
        raise TooLarge(f"the body nests deeper than {limits.depth_carried}: flatten it")
    try:
        json.loads(text, parse_int=_skip, parse_float=_skip, object_pairs_hook=_skip, parse_constant=_refuse_constant)
    except json.JSONDecodeError as error:
        raise Invalid(f"the body is not JSON at character {error.pos}: {remedy}") from None


def _skip(parsed: object) -> None:
    """Keep nothing of a value, which would take far more memory than its text."""


def _refuse_constant(name: str) -> NoReturn:
    raise Invalid(f"the body is not JSON, which has no {name}: send it as a string")
