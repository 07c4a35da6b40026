"""The comparison of an input with a text. Stores and clients with a codec share it, so that both find the same."""

from __future__ import annotations

import json
from enum import Enum, auto

from loom.kernel.model import coded_values
from loom.kernel.model.large_values import has_references
from loom.kernel.model.raw_json import RawJson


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
    if _contains(input, text.casefold()):
        return Comparison.MATCH
    return Comparison.NO_MATCH


def _contains(input: RawJson, folded: str) -> bool:
    if "\\" not in input and folded not in input.casefold():
        # Without escapes, each value is spelled as it reads. So most inputs need no parser.
        return False
    waiting = [json.loads(input, parse_int=str, parse_float=str)]
    while waiting:
        value = waiting.pop()
        if isinstance(value, dict):
            waiting += value.keys()
            waiting += value.values()
        elif isinstance(value, list):
            waiting += value
        elif isinstance(value, str) and folded in value.casefold():
            return True
    return False
