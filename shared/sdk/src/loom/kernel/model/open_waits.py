"""The waits of a running execution. Only a park puts them into the head, so its worker writes a notice for people."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import Token
from loom.kernel.model.parks import OperatorWait, Wait, waits_from
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/waits"
"""The name of the transcript with the notice. It decides nothing, and only counts under the token that it names."""


def write_notice(token: Token, waits: Iterable[Wait]) -> bytes:
    """Return the notice of the owner with this token."""
    return encode({"token": token, "waits": list(waits)}).encode()


def read_notice(data: bytes | None, token: Token) -> tuple[Wait, ...]:
    """Return the waits in a notice, or none if it is missing, unreadable or from an earlier owner."""
    try:
        form = RawJson((data or b"").decode()).parse()
        waits = waits_from(form["waits"]) if form["token"] == str(int(token)) else ()
    except (KeyError, TypeError, ValueError, RecursionError):
        return ()
    return tuple(wait for wait in waits if not isinstance(wait, OperatorWait))
