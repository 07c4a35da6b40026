"""The body of a delivery as a workflow's argument. Its bytes tell JSON from a form, as no media type is signed."""

from __future__ import annotations

import codecs
import re
from collections import defaultdict
from collections.abc import Collection, Iterator
from json import detect_encoding
from typing import NamedTuple

from loom.errors import Invalid, TooLarge
from loom.kernel.model.raw_json import RawJson, split_members
from loom.kernel.model.store_limits import Limits
from loom.text_files import decode_text
from loom_event_store.webhooks.pieces import split_json
from loom_servicekit.http.forms import split_form

FIELDS_MAX = 10_000
PIECE_BYTES = 1 << 16

_FORM = re.compile(rb"[^\s=\"<\[{][^\s=]*+=")  # no JSON begins like this, and no XML


class Argument(NamedTuple):
    """JSON in UTF-8, and that of some of its members. As a text, one emoji would make it four times as large."""

    json: bytes
    members: dict[str, bytes]


def read_argument(body: bytes, form_field: str | None, wanted: Collection[str], limits: Limits) -> Argument:
    """Return JSON as it was sent, and a form as an object, with the `wanted` members. Raises Invalid or TooLarge.

    `form_field`: if a form has only this field, its value is the JSON.
    """
    try:
        is_utf8 = detect_encoding(body).startswith("utf-8") and b"\0" not in body
        data = (body.removeprefix(codecs.BOM_UTF8) if is_utf8 else decode_text(body).encode()).strip(b" \t\r\n")
        if _FORM.match(data):
            data = _convert_form(data, form_field, limits)
        for _ in codecs.iterdecode(_cut(data), "utf-8"):
            pass
    except ValueError:
        raise Invalid("the body isn't UTF-8: send JSON or a form") from None
    members: dict[str, bytes] = {}
    for piece in split_json(data.decode("latin-1"), limits.depth_carried):
        found = split_members(piece) if wanted else {}
        members |= {name: found[name].encode("latin-1") for name in wanted if name in found}
    return Argument(data or b"null", members)


def _convert_form(form: bytes, form_field: str | None, limits: Limits) -> bytes:
    fields = _read_form(form)
    if form_field is not None and fields.keys() == {form_field.encode()}:
        return fields[form_field.encode()][0]
    data = bytearray()
    for part in _write_object(fields):
        data += part.encode("latin-1")
        if len(data) > limits.value_bytes:
            raise TooLarge(f"as JSON, the form has more than {limits.value_bytes} bytes: send less")
    return bytes(data)


def _read_form(form: bytes) -> dict[bytes, list[bytes]]:
    fields = defaultdict[bytes, list[bytes]](list)
    try:
        for name, value in split_form(form, FIELDS_MAX):
            fields[name].append(value)
    except ValueError:
        raise Invalid(f"the form has more than {FIELDS_MAX} fields: send JSON") from None
    return fields


def _write_object(fields: dict[bytes, list[bytes]]) -> Iterator[str]:
    """Yield the JSON in small parts, because an escape has up to six characters. A repeated name gets a list."""
    for index, (name, (first, *others)) in enumerate(fields.items()):
        yield from _write_string("," if index else "{", name)
        yield from _write_string(":[" if others else ":", first)
        for text in others:
            yield from _write_string(",", text)
        yield "]" if others else ""
    yield "}"


def _write_string(before: str, text: bytes) -> Iterator[str]:
    yield f'{before}"'
    yield from (RawJson.of(piece.decode("latin-1"))[1:-1] for piece in _cut(text))
    yield '"'


def _cut(data: bytes) -> Iterator[bytes]:
    return (data[at : at + PIECE_BYTES] for at in range(0, len(data), PIECE_BYTES))
