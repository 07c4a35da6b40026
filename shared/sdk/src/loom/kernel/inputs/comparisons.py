"""The comparison of an input with a text. Stores and clients with a codec share it, so that both find the same."""

from __future__ import annotations

import json
from bisect import bisect_left
from enum import Enum, auto

from loom.kernel.model import coded_values
from loom.kernel.model.large_values import has_references
from loom.kernel.model.raw_json import RawJson

AROUND_CHARS = 30  # on each side of a match, and of its key


class Comparison(Enum):
    """The outcome of a search in one input."""

    MATCH = auto()
    NO_MATCH = auto()
    LARGE = auto()  # the text may be in a value that is stored apart
    CODED = auto()  # only a client with the codec can read the input


def compare_input(input: RawJson, text: str) -> Comparison:
    """Look for the text in the strings, keys and numbers of an input, ignoring case."""
    if coded_values.MARKER.fullmatch(input):
        return Comparison.CODED
    if has_references(input):
        return Comparison.LARGE
    if locate_match(input, text) is not None:
        return Comparison.MATCH
    return Comparison.NO_MATCH


def locate_match(input: RawJson, text: str) -> str | None:
    """Return a match with its key and its surroundings, such as `mail: ada@example.com`. None if there is none."""
    folded = text.casefold()
    if "\\" not in input and folded not in input.casefold():
        # Without escapes, each value is spelled as it reads. So most inputs need no parser.
        return None
    waiting = [("", json.loads(input, parse_int=str, parse_float=str))]
    while waiting:
        key, value = waiting.pop()
        if isinstance(value, dict):
            waiting += (("", name) for name in value)
            waiting += reversed(value.items())
        elif isinstance(value, list):
            waiting += ((key, item) for item in reversed(value))
        elif isinstance(value, str) and folded in value.casefold():
            start, end = locate_span(value, text)
            before = "…" if start > AROUND_CHARS else ""
            after = "…" if end + AROUND_CHARS < len(value) else ""
            match = before + value[max(0, start - AROUND_CHARS) : end + AROUND_CHARS] + after
            named = f"{key[:AROUND_CHARS]}: {match}" if key else match
            return named.encode(errors="backslashreplace").decode()
    return None


def locate_span(value: str, text: str) -> tuple[int, int]:
    """Return where the value has the text, ignoring case. The span is empty if the value lacks the text."""
    start = value.casefold().find(text.casefold())
    if start < 0:
        return 0, 0

    def unfold(position: int) -> int:
        # A letter such as ß becomes two, which shifts all positions after it.
        return bisect_left(range(len(value) + 1), position, key=lambda length: len(value[:length].casefold()))

    return unfold(start), unfold(start + len(text.casefold()))
