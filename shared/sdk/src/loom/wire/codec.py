"""Conversion of calls and answers to HTTP and back: which field is in the path, the query, the header or the body."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import Field, dataclass, fields, is_dataclass, replace
from functools import cache
from typing import Any, TypeVar
from urllib.parse import parse_qsl, quote, unquote, urlencode

from pydantic import TypeAdapter, ValidationError

from loom.errors import Invalid
from loom.ids import DecimalString
from loom.kernel.calls import StoredBytes
from loom.kernel.limits import Limits
from loom.kernel.raw_json import RawJson, encode
from loom.wire.members import NAMES, carried_in, fields_of, parts_of
from loom.wire.paths import Path
from loom.wire.scanner import scan

KEY_HEADER = "Idempotency-Key"
CREDENTIAL_HEADER = "Loom-Credential"
BYTES_TYPE = "application/octet-stream"

_quote = json.encoder.encode_basestring
_NO_ITEM = ""  # how a query writes an empty tuple

_Answer = TypeVar("_Answer")


@cache
def _fields(cls: type[Any]) -> tuple[Field[Any], ...]:
    return tuple(field for field in fields(cls) if not field.metadata.get("hidden"))


# --- client -----------------------------------------------------------------------------------------------------------


def url_of(path: Path, call: Any) -> str:
    """Return the URL path of `call`, with its query."""
    address = path.template.format(**{name: quote(getattr(call, name), safe="") for name in path.in_path})
    query = [(name, text) for name, value in _read_fields(_fields_for(path).query, call) for text in _texts(value)]
    return f"{address}?{urlencode(query)}" if query else address


def body_of(path: Path, call: Any) -> bytes | None:
    """Return the body of `call`, which is JSON unless it has `data`, or None if it has none."""
    if path.has_bytes:
        data: bytes = call.data
        return data
    given = {name: _without_defaults(value) for name, value in _read_fields(_fields_for(path).body, call)}
    return encode(given).encode() if given or path.has_body else None


def headers_of(path: Path, call: Any) -> dict[str, str]:
    """Return the headers that have a field of `call`. Raises UnicodeEncodeError if its key isn't ASCII."""
    headers: dict[str, str] = {"Content-Type": BYTES_TYPE} if path.has_bytes else {}
    key: str | None = getattr(call, "batch_id", None)
    if key is not None:
        key.encode("ascii")
        headers[KEY_HEADER] = key
    if path.credential_header and call.credential is not None:
        headers[CREDENTIAL_HEADER] = json.dumps(json.loads(encode(call.credential)))
    return headers


def decode_answer(kind: type[_Answer], body: bytes) -> _Answer:
    """Return the answer in `body`, without fields that this version doesn't know. Raises Invalid for anything else."""
    if issubclass(kind, StoredBytes):
        return kind(data=body)
    carried = carried_in(kind)
    try:
        text = scan(body, _ANSWERS, carried=carried) if carried else body
        answer: _Answer = _adapter(kind).validate_json(text, strict=True, extra="ignore")
        return answer
    except ValidationError as error:
        raise _invalid(error) from None


_ANSWERS = Limits(depth_carried=1 << 20)  # the store has accepted these payloads, so a client must not reject them


def _without_defaults(value: Any) -> Any:
    """Return the value without fields that have their default, because an older store may not know them."""
    if isinstance(value, tuple):
        return [*map(_without_defaults, value)]
    if isinstance(value, (str, int)) or not is_dataclass(value):  # the first test is much faster
        return value
    return {
        field.name: _without_defaults(member)
        for field in _fields(value.__class__)
        if (member := getattr(value, field.name)) != field.default
    }


@dataclass(frozen=True, slots=True)
class _Places:
    """The fields of a call that are in the query, and those in the body."""

    query: tuple[Field[Any], ...]
    body: tuple[Field[Any], ...]


@cache
def _fields_for(path: Path) -> _Places:
    call: Any = path.call
    rest = [field for field in _fields(call) if field.name not in {*path.in_path, "batch_id"}]
    return _Places(
        query=tuple(field for field in rest if is_in_query(path, field.name)),
        body=tuple(field for field in rest if not is_in_query(path, field.name)),
    )


def _read_fields(chosen: tuple[Field[Any], ...], call: Any) -> Iterator[tuple[str, Any]]:
    """Yield the fields that aren't empty, for the same reason."""
    for field in chosen:
        value = getattr(call, field.name)
        if value is not None and not value == field.default == ():
            yield field.name, value


def _texts(value: Any) -> list[str]:
    if isinstance(value, tuple):
        return [text for item in value for text in _texts(item)] or [_NO_ITEM]
    if isinstance(value, bool):
        return ["true" if value else "false"]
    return [str(int(value)) if isinstance(value, int) else str(value)]


# --- server -----------------------------------------------------------------------------------------------------------


def read_call(
    path: Path,
    *,
    raw_path: bytes,
    query: bytes,
    key: str | None = None,
    credential: str | None = None,
    body: bytes,
    limits: Limits,
) -> Any:
    """Return the call in a request. Raises Invalid or TooLarge with the name of the wrong field, never its value.

    `key` and `credential` are the headers with these fields.
    """
    given = _from_path(path, raw_path)
    if query:
        given |= _from_query(path, query)
    if path.has_key and key is not None:
        given["batch_id"] = _quote(key)
    if path.credential_header and credential is not None:
        given["credential"] = scan(credential.encode("latin-1"), limits)
    if path.has_bytes:
        return replace(_validate(path, {**given, "data": '""'}, "{}"), data=body)
    taken = frozenset({"batch_id", *given})
    text = scan(body, limits, taken, carried_in(path.call)) if takes_body(path) and body else "{}"
    return _validate(path, given, text)


def _validate(path: Path, given: dict[str, str], text: str) -> Any:
    try:
        return _adapter(path.call).validate_json(_merge(given, text), strict=True)
    except ValidationError as error:
        raise _invalid(error) from None


def _merge(given: dict[str, str], text: str) -> str:
    """Add fields, whose values are JSON, to the text of an object."""
    pairs = [f'"{name}":{value}' for name, value in given.items()]
    if inner := text.strip()[1:-1].strip():
        pairs.append(inner)
    return "{" + ",".join(pairs) + "}"


def _from_path(path: Path, raw_path: bytes) -> dict[str, str]:
    found = _pattern(path.template).fullmatch(raw_path.split(b"?")[0])
    if found is None:
        raise Invalid("the path is malformed: write a '/' inside a name as %2F")
    return {name: _quote(_unquote(name, value)) for name, value in found.groupdict().items()}


def _unquote(name: str, value: bytes) -> str:
    try:
        return unquote(value.decode("ascii"), errors="strict")
    except UnicodeDecodeError:
        raise Invalid(f"{name} is not UTF-8") from None


def _from_query(path: Path, query: bytes) -> dict[str, RawJson]:
    try:
        pairs = parse_qsl(query.decode("ascii"), keep_blank_values=True, strict_parsing=True, errors="strict")
    except ValueError:
        raise Invalid("the query is malformed: write name=value&name=value, in UTF-8") from None
    values: dict[str, list[str]] = {}
    for name, text in pairs:
        if not is_in_query(path, name):
            raise Invalid(f"{name[:60]!a} is not a query parameter of this call")
        values.setdefault(name, []).append(text)
    return {name: _query_value(name, fields_of(path.call)[name], texts) for name, texts in values.items()}


def _query_value(name: str, hint: Any, texts: list[str]) -> RawJson:
    parts = list(parts_of(hint))
    if tuple in (getattr(part, "__origin__", None) for part in parts):
        return encode([] if texts == [_NO_ITEM] else texts)
    if len(texts) > 1:
        raise Invalid(f"the query has {name} {len(texts)} times")
    text = texts[0]
    if bool in parts and text in ("true", "false"):
        return RawJson(text)
    if _is_number(parts) and re.fullmatch(r"-?(0|[1-9][0-9]{0,18})", text):
        return RawJson(text)
    return encode(text)


def _is_number(parts: list[Any]) -> bool:
    """Return whether the field is an int in JSON, and not a decimal string."""
    plain = [getattr(part, "__supertype__", part) for part in parts]
    return int in plain and not any(isinstance(part, type) and issubclass(part, DecimalString) for part in plain)


# --- shared -----------------------------------------------------------------------------------------------------------


def is_in_query(path: Path, name: str) -> bool:
    """Return whether this field is in the query, like all fields of a GET or DELETE except a credential."""
    elsewhere = {*path.in_path, "batch_id", "credential", "data"}
    named = name in fields_of(path.call) and name not in elsewhere
    return named and not path.has_body


def takes_body(path: Path) -> bool:
    """Return whether this call can have a JSON body."""
    return path.has_body or ("credential" in fields_of(path.call) and not path.credential_header)


_adapter: Callable[[Any], TypeAdapter[Any]] = cache(TypeAdapter)


@cache
def _pattern(template: str) -> re.Pattern[bytes]:
    parts = re.split(r"\{(\w+)\}", template)
    return re.compile(
        "".join(_part(part) if index % 2 else re.escape(part) for index, part in enumerate(parts)).encode()
    )


def _part(name: str) -> str:
    """Return the pattern of a field in a path. Only the name of a transcript may have slashes that are not encoded."""
    return f"(?P<{name}>.+)" if name == "ref" else f"(?P<{name}>[^/]+)"


_MESSAGES = {
    "missing": "is missing",
    "unexpected_keyword_argument": "is not known here",
    "extra_forbidden": "is not known here",
    "string_pattern_mismatch": "should be a number of 63 bits, written as a decimal string",
    "value_error": "should be a number of 63 bits, written as a decimal string",
}
_RANK = {"unexpected_keyword_argument": 1, "extra_forbidden": 1, "missing": 2}


def _invalid(error: ValidationError) -> Invalid:
    """Describe the most useful fault: a wrong type, else an unknown field, else a missing one."""
    faults = _drop_unlikely([dict(fault) for fault in error.errors(include_url=False, include_input=False)])
    first = min(faults, key=lambda fault: _RANK.get(fault["type"], 0))
    messages = dict.fromkeys(_message_of(fault) for fault in faults if _field_of(fault) == _field_of(first))
    return Invalid(f"{_field_of(first)} {', or '.join(messages)}")


def _drop_unlikely(faults: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """For a wait, keep only the faults of the wait types that have the fewest."""
    counts = Counter(branch for fault in faults if (branch := _branch(fault)))
    best: dict[tuple[Any, ...], int] = {}
    for branch, count in counts.items():
        best[branch[:-1]] = min(count, best.get(branch[:-1], count))
    return [fault for fault in faults if not (branch := _branch(fault)) or counts[branch] == best[branch[:-1]]]


def _branch(fault: dict[str, Any]) -> tuple[Any, ...]:
    loc: tuple[Any, ...] = fault["loc"]
    for depth, part in enumerate(loc):
        if isinstance(part, str) and part.endswith("Wait"):
            return loc[: depth + 1]
    return ()


def _field_of(fault: dict[str, Any]) -> str:
    """Return the path of the field as the caller wrote it, without the type names that pydantic adds for unions."""
    loc: tuple[Any, ...] = fault["loc"]
    unknown = _RANK.get(fault["type"]) == 1
    kept = [
        str(part)
        for depth, part in enumerate(loc)
        if isinstance(part, int) or part in NAMES or (unknown and depth == len(loc) - 1)
    ]
    if kept == ["batch_id"]:
        return f"the header {KEY_HEADER}"
    return ".".join(ascii(part[:60])[1:-1] for part in kept) or "the body"


def _message_of(fault: dict[str, Any]) -> str:
    return _MESSAGES.get(fault["type"]) or str(fault["msg"]).removeprefix("Input ")
