"""The fields of a form. The standard library's parser needs a hundred bytes of memory for each byte of escapes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from urllib.parse import unquote_to_bytes

_PIECE = re.compile(rb".{1,16384}[^%]{0,2}", re.DOTALL)  # never ends inside an escape


def split_form(body: bytes, fields_max: int) -> Iterator[tuple[bytes, bytes]]:
    """Yield the name and value of each field. Raises ValueError if there are too many."""
    if body.count(b"&") >= fields_max:
        raise ValueError("the form has too many fields")
    for field in filter(None, body.split(b"&")):
        name, _, value = field.partition(b"=")
        yield _unquote(name), _unquote(value)


def _unquote(text: bytes) -> bytes:
    return b"".join(unquote_to_bytes(piece[0].replace(b"+", b" ")) for piece in _PIECE.finditer(text))
