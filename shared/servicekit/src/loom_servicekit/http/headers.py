"""The headers of a request, read once for all middleware and its route."""

from __future__ import annotations

from collections.abc import Mapping

from starlette.types import Scope

from loom.errors import Invalid

HEADERS = "loom.headers"  # their key in the scope of a request


def read_headers(scope: Scope) -> Mapping[bytes, bytes]:
    """Return the headers by their names in lower case. Of several with the same name, the first one counts."""
    if HEADERS not in scope:
        scope[HEADERS] = dict(reversed(scope["headers"]))
    headers: Mapping[bytes, bytes] = scope[HEADERS]
    return headers


def count_headers(scope: Scope, name: bytes) -> int:
    """Return how often the request has this header."""
    return [each for each, _ in scope["headers"]].count(name)


def read_single_header(scope: Scope, name: str) -> str | None:
    """Return the value of a header, or None if it is missing. Raises Invalid if the request has it several times."""
    headers, key = read_headers(scope), name.lower().encode()
    if len(headers) < len(scope["headers"]) and (count := count_headers(scope, key)) > 1:
        raise Invalid(f"the request has {count} {name} headers: send one")
    return headers[key].decode("latin-1") if key in headers else None
