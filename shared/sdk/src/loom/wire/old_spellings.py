"""The requests, routes, settings and records of earlier releases, which the services still read.

They are apart from the old spellings of the Python API, whose module imports the whole worker.
"""

from __future__ import annotations

import json
import logging
import re
from collections.abc import Mapping, MutableMapping
from typing import Any

from loom import errors
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.model.store_limits import Limits
from loom.wire import codec
from loom.wire.members import carried_in, fields_of
from loom.wire.paths import Path
from loom.wire.scanner import scan

logger = logging.getLogger("loom.old_spellings")

MEMBERS = {
    "about": "kind",
    "close": "on_parent_close",
    "heard": "seen_cancel_seq",
    "nonce": "grant_secret",
    "release": "ignore_outcomes",
}
ROUTES = {"/v1/duties/": "/v1/leader-leases/"}
SETTINGS = {"LOOM_LIMITS_FRUITLESS_CLAIMS": "LOOM_LIMITS_CLAIMS_WITHOUT_PROGRESS"}

_CREDENTIALS = ("credential", "sender")
_find_old_member = re.compile(f'"({"|".join(MEMBERS)})"'.encode()).search


def read_call(path: Path, *, query: bytes, body: bytes, limits: Limits, **others: Any) -> Any:
    """Return the call in a request, as `loom.wire.codec.read_call` does. It may have old names of members."""
    try:
        return codec.read_call(path, query=query, body=body, limits=limits, **others)
    except errors.Invalid:
        fields = fields_of(path.call)
        names = {old: new for old, new in MEMBERS.items() if new in fields and old not in fields}
        respelled = _respell_query(query, names), _respell_body(path, body, names, limits)
        if respelled == (query, body):
            raise
    return codec.read_call(path, query=respelled[0], body=respelled[1], limits=limits, **others)


def _respell_query(query: bytes, names: Mapping[str, str]) -> bytes:
    pairs = [pair.partition("=") for pair in query.decode("latin-1").split("&")]
    rename({name: None for name, _, _ in pairs}, names, errors.Invalid)
    return "&".join(names.get(name, name) + mark + value for name, mark, value in pairs).encode("latin-1")


def _respell_body(path: Path, body: bytes, names: Mapping[str, str], limits: Limits) -> bytes:
    """Rename the members of the call and of its credentials. Payloads are never parsed, and keep their text."""
    if not codec.takes_body(path) or not _find_old_member(body):
        return body
    carried = carried_in(path.call)

    def respell(name: str, value: Any) -> Any:
        if name in _CREDENTIALS and isinstance(value, dict):
            return rename(value, {"nonce": MEMBERS["nonce"]}, errors.Invalid)
        return RawJson(value) if name in carried else value

    text = scan(body, limits, carried=carried)
    call = json.loads(text, object_pairs_hook=lambda pairs: {name: respell(name, value) for name, value in pairs})
    return encode(rename(call, names, errors.Invalid)).encode()


def respell_route(scope: MutableMapping[str, Any]) -> None:
    """Replace an old route in an ASGI scope. Call this before routing, so that the new route checks access."""
    for old, new in ROUTES.items():
        if scope["path"].startswith(old):
            scope["path"] = scope["path"].replace(old, new, 1)
            scope["raw_path"] = scope["raw_path"].replace(old.encode(), new.encode(), 1)


def respell_settings(environ: Mapping[str, str], error: type[Exception]) -> Mapping[str, str]:
    """Return the environment with today's names of settings. Raises `error` if one is set under both names."""
    used = {old: new for old, new in SETTINGS.items() if environ.get(old)}
    for old, new in used.items():
        logger.warning("%s is an old spelling of Loom: write %s", old, new)
    return rename({name: value for name, value in environ.items() if value}, used, error) if used else environ


def respell_record(text: str) -> str:
    """Return a manifest or a sweep's report as retention writes it today. They contain no payloads."""
    return text.replace('"ending":', '"final_status":')


def rename(given: Mapping[str, Any], names: Mapping[str, str], error: type[Exception]) -> dict[str, Any]:
    """Return `given` with new names for old ones. Raises `error` if it has both."""
    for old, new in names.items():
        if old in given and new in given:
            raise error(f"{old} is the old spelling of {new}, and both are given: remove {old}")
    return {names.get(name, name): value for name, value in given.items()}
