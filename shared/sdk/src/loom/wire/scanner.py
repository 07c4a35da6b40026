"""The JSON scanner: strict with the fields that Loom reads, without changing the payloads that it only carries (I4).

Fields that Loom reads must not have NUL, lone surrogates, duplicate keys, NaN, fractions or numbers of more than 63
bits. Payloads may be any JSON. Each is replaced by a string with its source text, so that a typed parser can read the
rest.

Most bodies are plainly valid, and the standard library's parser can show that quickly. All others are read value by
value, which finds the field to name in an error.
"""

from __future__ import annotations

import json
import re
from functools import cache
from itertools import accumulate, chain
from json.decoder import JSONDecodeError, scanstring  # type: ignore[attr-defined]
from typing import Any, NoReturn

from loom.errors import Invalid, TooLarge
from loom.kernel.model.store_limits import Limits

VALUE_BYTES = 12
"""A body may have one value that Loom reads for this many bytes of its limit. Parsed, a value takes far more."""

_SPACE = re.compile(r"[ \t\n\r]*")
_NEVER = "(?!)"
"""The last alternative of a group before `*+`. Without it, Python before 3.11.5 keeps a part of a failed repetition."""
_NEXT = re.compile(r"[ \t\n\r]*([,}\]])[ \t\n\r]*")
_NUMBER = re.compile(r"-?(?:0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?")
_WORD = re.compile(r"true|false|null")
_NO_MARKS = bytes(range(256)).translate(None, b'"[]{}')
_STRETCH = re.compile(rb'(?:"[^"]*+"?|[^"]{1,256}){1,256}')  # of marks; never ends inside a string
_STEPS = {ord("["): 1, ord("{"): 1, ord("]"): -1, ord("}"): -1}
_LONE = re.compile("[\ud800-\udfff]")
_GREATEST = 2**63 - 1
_quote = json.encoder.encode_basestring


def scan(body: bytes, limits: Limits, taken: frozenset[str] = frozenset(), *, carried: frozenset[str]) -> str:
    """Return the JSON object in `body`, with the value of each `carried` field replaced by a string of its source.

    Raises TooLarge if it is nested too deeply or has too many values, before anything is parsed, and Invalid with the
    field's name for anything else. Fields in `taken` are rejected in the outermost object, because they are elsewhere
    in the request.
    """
    try:
        text = body.decode("utf-8")
    except UnicodeDecodeError as error:
        raise Invalid(f"the body is not UTF-8: byte {error.start}") from None
    values_max = limits.json_bytes // VALUE_BYTES
    if text.count(",") < values_max and not _is_deeper(text, min(limits.depth_read, limits.depth_carried)):
        plain = carry_payloads(text, carried)
        if plain is not None and _is_plainly_valid(plain, taken):
            return plain
    _refuse_depth(text, limits.depth_read + limits.depth_carried, "the body")
    try:
        return _Scan(text, limits, taken, carried).run()
    except RecursionError:
        raise TooLarge("the body nests deeper than this process can read: flatten it") from None


def carry_payloads(text: str, carried: frozenset[str]) -> str | None:
    """Replace the values of `carried` fields by strings, without checking the rest. Invalid JSON stays invalid.

    Return None if the text needs a closer look: a payload can't be read, or the rest has a Unicode escape, which may be
    a NUL, a lone surrogate, or a part of a carried field's name.
    """
    parts: list[str] = []
    at, find_name = 0, _compile_names(carried).search
    while carried and (name := find_name(text, at)):
        start = name.end()
        before = text[at:start]
        try:
            at = _carried(text, start)[1]
        except (StopIteration, ValueError, RecursionError):
            return None
        parts += before, _quote(text[start:at])
    parts.append(text[at:])
    return None if "\\u" in "".join(parts[::2]) else "".join(parts)


@cache
def _compile_names(carried: frozenset[str]) -> re.Pattern[str]:
    """Return the pattern of a carried field's name. It can't match inside a string, where quotes are escaped."""
    names = "|".join(rf'"{name}"(?<!\\"{name}")' for name in carried)
    return re.compile(rf"(?:{names})[ \t\n\r]*+:[ \t\n\r]*+")


def _is_plainly_valid(text: str, taken: frozenset[str]) -> bool:
    try:
        outermost, end = _read_strictly(text, 0)
    except (StopIteration, ValueError, RecursionError):
        return False
    return end == len(text) and type(outermost) is dict and taken.isdisjoint(outermost)


def depth_of(text: str) -> int:
    """Return how deep brackets nest in JSON text. Takes linear time and doesn't parse it."""
    # In stretches, because a list of all pieces would take many times the memory of the text.
    outside_strings = (b"".join(stretch[0].split(b'"')[::2]) for stretch in _STRETCH.finditer(_keep_marks(text)))
    return max(accumulate(map(_STEPS.__getitem__, chain.from_iterable(outside_strings)), initial=0))


def _keep_marks(text: str) -> bytes:
    """Return the brackets of JSON text, and the quotes that show which of them are inside strings."""
    data = text.encode("utf-8", "surrogatepass")
    if b"\\" in data:
        # An escaped backslash goes first, or it would seem to escape the quote that ends its string.
        data = data.replace(b"\\\\", b"").replace(b'\\"', b"")
    # Few strings have a bracket. Without two adjacent quotes, each bracket is still inside or outside of a string.
    return data.translate(None, _NO_MARKS).replace(b'""', b"")


def _is_deeper(text: str, limit: int) -> bool:
    return text.count("[") + text.count("{") > limit and depth_of(text) > limit


def _refuse_depth(text: str, limit: int, what: str) -> None:
    if _is_deeper(text, limit):
        raise TooLarge(f"{what} nests deeper than {limit}: flatten it")


class _Scan:
    """One pass over a body. `path`: the field being read. `parts`: the text for the typed parser."""

    def __init__(self, text: str, limits: Limits, taken: frozenset[str], carried: frozenset[str]) -> None:
        self.text = text
        self.limits = limits
        self.taken = taken
        self.carried = carried
        self.path: list[str] = []
        self.parts: list[str] = []
        self.copied = 0
        self.values_left = limits.json_bytes // VALUE_BYTES

    def run(self) -> str:
        start = self.skip_space(0)
        if not self.text.startswith("{", start):
            raise Invalid("the body should be a JSON object")
        end = self.skip_space(self.read_object(start, 1))
        if end != len(self.text):
            self.refuse(end, "something follows the JSON object")
        return "".join([*self.parts, self.text[self.copied :]])

    def read_value(self, at: int, depth: int) -> int:
        """Check the value at `at`, which Loom reads. Return its end."""
        match self.text[at : at + 1]:
            case "{":
                return self.read_object(at, depth + 1)
            case "[":
                return self.read_array(at, depth + 1)
            case '"':
                return self.read_string(at)[1]
        return self.read_scalar(at)

    def read_object(self, at: int, depth: int) -> int:
        self.check_depth(depth)
        seen: set[str] = set()
        at = self.skip_space(at + 1)
        if self.text.startswith("}", at):
            return at + 1
        while True:
            name, at = self.read_name(at)
            self.check_name(name, seen, depth)
            self.path.append(name)
            at = self.carry_value(at) if name in self.carried else self.read_value(at, depth)
            self.path.pop()
            at, is_last = self.read_next(at, "}")
            if is_last:
                return at

    def read_array(self, at: int, depth: int) -> int:
        self.check_depth(depth)
        at = self.skip_space(at + 1)
        if self.text.startswith("]", at):
            return at + 1
        index = 0
        while True:
            self.path.append(str(index))
            at = self.read_value(at, depth)
            self.path.pop()
            at, is_last = self.read_next(at, "]")
            if is_last:
                return at
            index += 1

    def read_name(self, at: int) -> tuple[str, int]:
        """Return the name of a field and where its value begins."""
        if not self.text.startswith('"', at):
            self.refuse(at, "a field's name is missing")
        name, at = self.read_string(at)
        return name, self.skip_space(self.expect(":", self.skip_space(at)))

    def read_next(self, at: int, end: str) -> tuple[int, bool]:
        """Read the comma or the `end` after a value. Return what follows, and whether it was the end."""
        self.count_value()
        mark = _NEXT.match(self.text, at)
        if mark is None or mark[1] not in (",", end):
            self.refuse(self.skip_space(at), "',' is missing")
        return mark.end(), mark[1] == end

    def read_string(self, at: int) -> tuple[str, int]:
        try:
            value, end = scanstring(self.text, at + 1, True)
        except JSONDecodeError as error:
            self.refuse(error.pos, "a string is broken")
        if "\0" in value or _LONE.search(value):
            raise Invalid(f"{self.here} holds a NUL or a lone surrogate")
        return value, end

    def read_scalar(self, at: int) -> int:
        if word := _WORD.match(self.text, at):
            return word.end()
        number = _NUMBER.match(self.text, at)
        if number is None:
            self.refuse(at, "a value is missing or is not JSON")
        if number[1] or number[2]:
            raise Invalid(f"{self.here} is a fraction: only whole numbers are read here")
        if len(number[0]) > 20 or not -_GREATEST - 1 <= int(number[0]) <= _GREATEST:
            raise Invalid(f"{self.here} is not a number from -2^63 to 2^63-1")
        return number.end()

    def carry_value(self, at: int) -> int:
        """Replace the value at `at` by a string of its source. Return its end."""
        end = self.end_of_carried(at)
        source = self.text[at:end]
        _refuse_depth(source, self.limits.depth_carried, self.here)
        self.parts += self.text[self.copied : at], _quote(source)
        self.copied = end
        return end

    def end_of_carried(self, at: int) -> int:
        try:
            return int(_carried(self.text, at)[1])
        except RecursionError:
            end = _end_of_deep(self.text, at)
        except (StopIteration, ValueError):
            end = None
        if end is None:
            raise Invalid(f"{self.here} is not JSON")
        return end

    def count_value(self) -> None:
        self.values_left -= 1
        if self.values_left < 0:
            raise TooLarge(f"the body has too many values, the last of them in {self.here}: send less at a time")

    def check_depth(self, depth: int) -> None:
        if depth > self.limits.depth_read:
            raise TooLarge(f"{self.here} nests deeper than {self.limits.depth_read}: flatten it")

    def check_name(self, name: str, seen: set[str], depth: int) -> None:
        if name in seen:
            raise Invalid(f"{self.here} has the field {name[:60]!r} twice")
        if depth == 1 and name in self.taken:
            raise Invalid(f"{name} belongs in the path, the query or the header Idempotency-Key, not in the body")
        seen.add(name)

    def skip_space(self, at: int) -> int:
        space = _SPACE.match(self.text, at)
        assert space is not None
        return space.end()

    def expect(self, mark: str, at: int) -> int:
        if not self.text.startswith(mark, at):
            self.refuse(at, f"{mark!r} is missing")
        return at + 1

    def refuse(self, at: int, what: str) -> NoReturn:
        raise Invalid(f"the body is not JSON: {what}, at character {at}")

    @property
    def here(self) -> str:
        return ".".join(name[:60] for name in self.path).encode("ascii", "backslashreplace").decode() or "the body"


def _refuse_number(text: str) -> NoReturn:
    raise ValueError(f"{text} isn't allowed here")


def _refuse_long(digits: str) -> None:
    if len(digits.removeprefix("-")) > 18:
        raise ValueError("the number may have more than 63 bits")


def _refuse_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    if len(unique := dict(pairs)) < len(pairs):
        raise ValueError("an object has a field twice")
    return unique


_Decoder: Any = json.JSONDecoder  # its scanner has no declared type
_carried = _Decoder(parse_int=str, parse_float=str, parse_constant=_refuse_number).scan_once
_read_strictly = _Decoder(
    object_pairs_hook=_refuse_duplicates,
    parse_int=_refuse_long,
    parse_float=_refuse_number,
    parse_constant=_refuse_number,
).scan_once


_STEP = re.compile(
    r"[ \t\n\r]*(?:(?P<open>[\[{])|(?P<close>[\]}])|(?P<mark>[,:])"
    rf'|(?P<string>"(?:[^"\\\x00-\x1f]++|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{{4}})|{_NEVER})*+")'
    r"|(?P<scalar>-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?|true|false|null))"
)


def _end_of_deep(text: str, at: int) -> int | None:
    """Return the end of the JSON value at `at`, however deeply it is nested. None if it isn't valid JSON.

    Only needed if a store's depth limit exceeds the recursion limit of the standard library's scanner. `due` is what
    may come next: a value (v), a first value or the end (V), a name (n), a first name or the end (N), a colon (:), a
    comma or the end (,).
    """
    nest: list[str] = []
    due = "v"
    while True:
        step = _STEP.match(text, at)
        if step is None:
            return None
        at, token = step.end(), step[0].lstrip(" \t\n\r")
        if step["open"] and due in "vV":
            nest.append("}" if token == "{" else "]")
            due = "N" if token == "{" else "V"
            continue
        if step["close"] and nest and nest[-1] == token and due in ("," + ("N" if token == "}" else "V")):
            nest.pop()
        elif step["string"] and due in "nN":
            due = ":"
            continue
        elif step["mark"] and token == due:
            due = "v" if token == ":" or nest[-1] == "]" else "n"
            continue
        elif not ((step["string"] or step["scalar"]) and due in "vV"):
            return None
        if not nest:
            return at
        due = ","
