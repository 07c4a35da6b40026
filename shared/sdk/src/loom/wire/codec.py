"""Conversion of calls and answers to HTTP and back: which field is in the path, the query, the header or the body."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Collection
from contextvars import ContextVar
from dataclasses import Field, dataclass, fields, replace
from functools import cache
from typing import Any, TypeVar
from urllib.parse import parse_qsl, quote, quote_plus, unquote

from pydantic import ValidationError

from loom.errors import Invalid
from loom.ids import DecimalString
from loom.kernel.calls import StoredBytes
from loom.kernel.model.raw_json import Encoder, Encoders, Members, RawJson, encode
from loom.kernel.model.store_limits import Limits
from loom.wire.members import carried_in, fields_of, list_names, parts_of
from loom.wire.paths import Path
from loom.wire.scanner import carry_payloads, scan
from loom.wire.shapes import FAULTS_MAX, parse_request, parser_of

KEY_HEADER = "Idempotency-Key"
CREDENTIAL_HEADER = "Loom-Credential"
RELAYED_HEADER = "Loom-Relayed"  # the key's owner only passes on this start or message, and isn't its caller
FAIL_FAST_HEADER = "Loom-Fail-Fast"  # the caller repeats for long, so a store without its database refuses at once
VERSION_HEADER = "Loom-Version"  # the release of the sender, in requests and in responses
VIA_HEADER = "Loom-Via"  # the shards that have forwarded a request
NOWHERE = "*"  # its value for a request that only concerns the shard that gets it
SHARD_HEADER = "Loom-Shard"  # the shard for which a request is meant; the services of others refuse it

is_relaying: ContextVar[bool] = ContextVar("is_relaying", default=False)
"""True in a client's task that passes on the calls of others, who aren't the owner of its key."""
BYTES_TYPE = "application/octet-stream"

_quote = json.encoder.encode_basestring
_UNRESERVED = "[A-Za-z0-9._~-]+"  # needs no escapes, neither in a URL nor in JSON
_is_unreserved = re.compile(_UNRESERVED).fullmatch
_NO_ITEM = ""  # how a query writes an empty tuple

_Answer = TypeVar("_Answer")


@dataclass(frozen=True, slots=True, kw_only=True)
class _Layout:
    """The locations of a call's fields in its request, worked out once."""

    query: Members
    encode_body: Encoder
    takes_body: bool
    elsewhere: frozenset[str]  # fields that the body never has
    carried: frozenset[str]
    path: re.Pattern[str]
    plain_path: re.Pattern[str]  # whose values are all unreserved
    plain_pairs: str  # their JSON, with a %s for each value


@cache
def _layout_of(path: Path) -> _Layout:
    elsewhere = frozenset({*path.in_path, "batch_id"})
    rest: dict[str, tuple[Any, ...]] = {}  # the values that a request omits, by field
    for field in _fields(path.call):
        if field.name in elsewhere:
            continue
        if field.default == () or field.default is False:
            # An older store rejects a newer field, even if it is empty or false.
            rest[field.name] = (None, field.default)
        else:
            rest[field.name] = (None,)
    query = {name: omitted for name, omitted in rest.items() if is_in_query(path, name)}
    plain_path = _pattern(path.template, lambda name: _UNRESERVED)
    return _Layout(
        query=query,
        encode_body=_BRIEF.make_encoder({name: omitted for name, omitted in rest.items() if name not in query}),
        takes_body=takes_body(path),
        elsewhere=elsewhere,
        carried=carried_in(path.call),
        path=_pattern(path.template, lambda name: ".+" if name == "ref" else "[^/]+"),  # transcripts may have slashes
        plain_path=plain_path,
        plain_pairs="".join(f'"{name}":"%s",' for name in plain_path.groupindex),
    )


def _fields(cls: type[Any]) -> list[Field[Any]]:
    return [field for field in fields(cls) if not field.metadata.get("hidden")]


def _pattern(template: str, form_of: Callable[[str], str]) -> re.Pattern[str]:
    parts = enumerate(re.split(r"\{(\w+)\}", template))
    return re.compile(
        "".join(f"(?P<{part}>{form_of(part)})" if index % 2 else re.escape(part) for index, part in parts)
    )


_BRIEF = Encoders(lambda cls: {field.name: (field.default,) for field in _fields(cls)})
"""Leaves out the fields that have their default, because an older store may not know them."""


# --- client -----------------------------------------------------------------------------------------------------------


def url_of(path: Path, call: Any) -> str:
    """Return the URL path of `call`, with its query."""
    address = path.template.format_map({name: _escape(name, str(getattr(call, name))) for name in path.in_path})
    query = []
    for name, omitted in _layout_of(path).query.items():
        value = getattr(call, name)
        if value in omitted:
            continue
        for text in _texts(value):
            query.append(f"{name}={text if _is_unreserved(text) else quote_plus(text)}")
    return f"{address}?{'&'.join(query)}" if query else address


def _escape(name: str, text: str) -> str:
    """Keep the slashes in a transcript's name, because some proxies refuse %2F. A proxy would resolve `..` or `//`."""
    if _is_unreserved(text):
        return text
    return quote(text, safe="/" if name == "ref" and {"", ".", ".."}.isdisjoint(text.split("/")) else "")


def body_of(path: Path, call: Any) -> bytes | None:
    """Return the body of `call`, which is JSON unless it has `data`, or None if it has none."""
    if path.has_bytes:
        data: bytes = call.data
        return data
    text = _layout_of(path).encode_body(call)
    return text.encode() if path.has_body or text != "{}" else None


def headers_of(path: Path, call: Any) -> dict[str, str]:
    """Return the headers that have a field of `call`. Raises UnicodeEncodeError if its key isn't ASCII."""
    headers: dict[str, str] = {"Content-Type": BYTES_TYPE} if path.has_bytes else {}
    key: str | None = getattr(call, "batch_id", None)
    if key is not None:
        key.encode("ascii")
        headers[KEY_HEADER] = key
    if is_relaying.get():
        headers[RELAYED_HEADER] = "1"
    if path.credential_header and call.credential is not None:
        headers[CREDENTIAL_HEADER] = json.dumps(json.loads(encode(call.credential)))
    return headers


def decode_answer(kind: type[_Answer], body: bytes) -> _Answer:
    """Return the answer in `body`, without fields that this version doesn't know. Raises Invalid for anything else."""
    if issubclass(kind, StoredBytes):
        return kind(data=body)
    carried = carried_in(kind)
    try:
        text = _carry(body, carried) if carried else body
        answer: _Answer = parser_of(kind)(text, strict=True, extra="ignore")
        return answer
    except ValidationError as error:
        raise _invalid(error) from None


_ANSWERS = Limits(depth_carried=1 << 20, append_bytes=1 << 40)  # a client must not reject what the store has accepted


def _carry(body: bytes, carried: frozenset[str]) -> str:
    try:
        plain = carry_payloads(body.decode(), carried)
    except UnicodeDecodeError:
        plain = None
    return plain or scan(body, _ANSWERS, carried=carried)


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
    layout = _layout_of(path)
    pairs = _from_path(layout, raw_path.decode("latin-1"))
    taken = layout.elsewhere
    if query:
        given = _from_query(path, query)
        pairs += "".join([f'"{name}":{value},' for name, value in given.items()])
        taken = taken.union(given)
    if key is not None and path.has_key:
        pairs += f'"batch_id":{_quote(key)},'
    if credential is not None and path.credential_header:
        pairs += f'"credential":{scan(credential.encode("latin-1"), limits, carried=frozenset())},'
        taken |= {"credential"}
    if path.has_bytes:
        return replace(_validate(path, pairs, '{"data":""}', limits), data=body)
    text = scan(body, limits, taken, carried=layout.carried) if body and layout.takes_body else "{}"
    return _validate(path, pairs, text, limits)


def _validate(path: Path, pairs: str, text: str, limits: Limits) -> Any:
    """Return the call with the fields of the JSON object in `text`, and with `pairs`, which each end in a comma."""
    rest = text.lstrip()[1:].lstrip()
    try:
        return parse_request(path.call, f"{{{pairs[:-1] if rest[0] == '}' else pairs}{rest}", limits)
    except ValidationError as error:
        raise _invalid(error) from None


def _from_path(layout: _Layout, address: str) -> str:
    if found := layout.plain_path.fullmatch(address):
        return layout.plain_pairs % found.groups()
    if found := layout.path.fullmatch(address.partition("?")[0]):
        return "".join(f'"{name}":{_quote(_unquote(name, value))},' for name, value in found.groupdict().items())
    raise Invalid("the path is malformed: write a '/' inside a name as %2F")


def _unquote(name: str, value: str) -> str:
    try:
        return unquote(value.encode("ascii"), errors="strict")
    except UnicodeError:
        raise Invalid(f"{name} is not UTF-8") from None


def split_query(query: bytes) -> list[tuple[str, str]]:
    """Return the names and texts in a query. Raises Invalid if it is malformed."""
    try:
        return parse_qsl(query.decode("ascii"), keep_blank_values=True, strict_parsing=True, errors="strict")
    except ValueError:
        raise Invalid("the query is malformed: write name=value&name=value, in UTF-8") from None


def explain_unknown_parameter(name: str, known: Collection[str]) -> str:
    """Return the message for a query parameter that the call doesn't have."""
    remedy = f"use {', '.join(known)}" if known else "leave the query out"
    return f"{name[:60]!a} is not a query parameter of this call: {remedy}"


def _from_query(path: Path, query: bytes) -> dict[str, RawJson]:
    values: dict[str, list[str]] = {}
    for name, text in split_query(query):
        if name not in _layout_of(path).query:
            raise Invalid(explain_unknown_parameter(name, _layout_of(path).query))
        values.setdefault(name, []).append(text)
    return {name: _query_value(name, _kind_in_query(path, name), texts) for name, texts in values.items()}


def _query_value(name: str, kind: type, texts: list[str]) -> RawJson:
    if kind is tuple:
        return encode([] if texts == [_NO_ITEM] else texts)
    if len(texts) > 1:
        raise Invalid(f"the query has {name} {len(texts)} times")
    text = texts[0]
    if kind is bool and text in ("true", "false"):
        return RawJson(text)
    if kind is int and re.fullmatch(r"-?(0|[1-9][0-9]{0,18})", text):
        return RawJson(text)
    return encode(text)


@cache
def _kind_in_query(path: Path, name: str) -> type:
    parts = list(parts_of(fields_of(path.call)[name]))
    if tuple in (getattr(part, "__origin__", None) for part in parts):
        return tuple
    return bool if bool in parts else int if _is_number(parts) else str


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


_MESSAGES = {
    "missing": "is missing",
    "unexpected_keyword_argument": "is not known here",
    "extra_forbidden": "is not known here",
    "string_pattern_mismatch": "should be a number of 63 bits, written as a decimal string",
    "value_error": "should be a number of 63 bits, written as a decimal string",
}
_RANK = {"unexpected_keyword_argument": 1, "extra_forbidden": 1, "missing": 2}


def _invalid(error: ValidationError) -> Invalid:
    """Describe the most useful fault: a wrong type, else an unknown field. Also name the missing ones."""
    faults = _drop_unlikely([dict(fault) for fault in error.errors(include_url=False, include_input=False)])
    first = min(faults, key=lambda fault: _RANK.get(fault["type"], 0))
    missing = _format_missing(faults)
    if first["type"] == "missing":
        return Invalid(missing)
    messages = dict.fromkeys(_message_of(fault) for fault in faults if _field_of(fault) == _field_of(first))
    return Invalid(f"{_field_of(first)} {', or '.join(messages)}" + (missing and f"; {missing}"))


def _format_missing(faults: list[dict[str, Any]]) -> str:
    """Name up to FAULTS_MAX missing fields. Of a wait that may be of several types, name those of the first."""
    chosen = {branch[:-1]: branch for fault in reversed(faults) if (branch := _branch(fault))}
    likely = (fault for fault in faults if not (branch := _branch(fault)) or chosen[branch[:-1]] == branch)
    names = list(dict.fromkeys(_field_of(fault) for fault in likely if fault["type"] == "missing"))
    if len(names) > FAULTS_MAX:
        names[FAULTS_MAX:] = [f"{len(names) - FAULTS_MAX} more"]
    if len(names) > 1:
        return f"{', '.join(names[:-1])} and {names[-1]} are missing"
    return f"{names[0]} is missing" if names else ""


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
    kept = []
    for depth, part in enumerate(loc):
        is_unknown_field = unknown and depth == len(loc) - 1  # no class has its name, but the caller must see it
        if isinstance(part, int) or part in list_names() or is_unknown_field:
            kept.append(str(part))
    if kept == ["batch_id"]:
        return f"the header {KEY_HEADER}"
    return ".".join(ascii(part[:60])[1:-1] for part in kept) or "the body"


def _message_of(fault: dict[str, Any]) -> str:
    return _MESSAGES.get(fault["type"]) or str(fault["msg"]).removeprefix("Input ")
