"""JSON of many megabytes, checked in small pieces. A parser would keep all its values, and stop all other threads."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import NoReturn, cast

from loom.errors import Invalid, TooLarge
from loom.kernel.model.raw_json import RawJson

_STRING = r'"(?:[^"\\]++|\\.|(?!))*+"?'  # Python before 3.11.5 needs the last alternative
_PIECE = re.compile(rf'(?:{_STRING}|[^"]{{1,256}}){{1,256}}(?:{_STRING}|[^",]++|(?!))*+,?', re.DOTALL)
_TO_BRACKET = re.compile(rf'(?:{_STRING}|[^"\[\]{{}}]++|(?!))*+(.?)', re.DOTALL)
_BEGINS = {"[": "[", "{": '{"":'}
_ENDS = {"[": "]", "{": "}"}


def split_json(text: str, depth_max: int) -> Iterator[RawJson]:
    """Yield a JSON value for each piece of the text. Raises Invalid or TooLarge unless the text is one JSON value.

    Pieces end after a comma, and get the brackets that they lack: `[1, 2]` may become `[1,0]` and `[0, 2]`. So each
    member of the outermost object is in the outermost object of a piece.
    """
    brackets: list[str] = []
    for piece in _PIECE.finditer(text):
        before = "".join(map(_BEGINS.__getitem__, brackets)) + "0," if piece.start() else ""
        _follow_brackets(brackets, piece[0], depth_max)
        whole = before + piece[0] + (_close(brackets) if piece.end() < len(text) else "")
        try:
            json.loads(whole, parse_int=str, parse_float=str, parse_constant=_refuse_constant)
        except json.JSONDecodeError as error:
            position = piece.start() + error.pos - len(before)
            raise Invalid(f"the body is not JSON at byte {position}: send JSON or a form") from None
        yield cast(RawJson, whole)  # one string may be the whole body, so don't copy it


def _follow_brackets(brackets: list[str], piece: str, depth_max: int) -> None:
    """Update the list of open brackets. The parser finds those that don't match."""
    for found in _TO_BRACKET.finditer(piece):
        if found[1] in _BEGINS:
            brackets.append(found[1])
            if len(brackets) > depth_max:
                raise TooLarge(f"the body nests deeper than {depth_max}: flatten it")
        elif found[1]:
            del brackets[-1:]


def _close(brackets: list[str]) -> str:
    return ('"":0' if brackets[-1:] == ["{"] else "0") + "".join(map(_ENDS.__getitem__, reversed(brackets)))


def _refuse_constant(name: str) -> NoReturn:
    raise Invalid(f"the body is not JSON, which has no {name}: send it as a string")
