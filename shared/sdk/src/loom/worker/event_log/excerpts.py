"""Excerpts: the JSON of values that are only recorded for people. Any value has an excerpt, cut to fit its event."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields
from itertools import islice
from typing import Any

from loom.client.values.failures import RAISED_BY_USERS
from loom.client.values.plain import encode_plain, escape_look_alikes, name_keys
from loom.kernel.model.conversations import Message, Part, ToolCall, Usage
from loom.kernel.model.raw_json import RawJson

DEPTH_MAX = 24  # stores refuse JSON that is nested much deeper
CHARS_MIN = 256  # of a text; with fewer, the ids of tool calls would be cut
CHARS_PER_ITEM = 32  # a list may have one item for this many characters that a text may have


def make_excerpt(value: object, bytes_max: int) -> RawJson:
    """Return the value's JSON. If the JSON is too large, cut the longest texts and lists, and mark the cuts."""
    form, chars = _make_form(value, DEPTH_MAX, set()), bytes_max * CHARS_PER_ITEM
    while chars >= CHARS_MIN:
        text = escape_look_alikes(RawJson.of(_cut(form, min(chars, bytes_max), chars // CHARS_PER_ITEM, DEPTH_MAX)))
        if len(text.encode()) <= bytes_max:
            return text
        chars = min(chars, bytes_max) * 3 // 4
    return RawJson.of("[too large to record]")


def _make_form(value: object, depth: int, opened: set[int]) -> Any:
    """Return parsed JSON. A part without JSON becomes the name of its type, because its repr may have secrets."""
    if isinstance(value, Message | ToolCall | Usage | Part):
        given = ((each, getattr(value, each.name)) for each in fields(value))
        return {each.name: _make_form(item, depth, opened) for each, item in given if item is not each.default}
    if isinstance(value, list | tuple) and value and isinstance(value[0], Message | ToolCall | Usage):
        return [_make_form(item, depth, opened) for item in value]
    try:
        return encode_plain(value).parse()
    except RAISED_BY_USERS:
        if not depth or id(value) in opened or not isinstance(value, Mapping | list | tuple):
            return f"[{type(value).__name__}]"
    opened.add(id(value))
    if isinstance(value, Mapping):
        return dict(
            zip(name_keys(value), (_make_form(each, depth - 1, opened) for each in value.values()), strict=True)
        )
    return [_make_form(item, depth - 1, opened) for item in value]


def _cut(form: Any, chars: int, items: int, depth: int) -> Any:
    if isinstance(form, str):
        return _cut_text(form, chars)
    if not isinstance(form, dict | list):
        return form
    if not depth:
        return "[nested too deeply to record]"
    rest = [f"[{len(form) - items:,} more items not recorded]"] if len(form) > items else []
    if isinstance(form, list):
        return [_cut(item, chars, items, depth - 1) for item in form[:items]] + rest
    kept = {_cut_text(key, chars): _cut(item, chars, items, depth - 1) for key, item in islice(form.items(), items)}
    return kept | dict.fromkeys(rest)


def _cut_text(text: str, chars: int) -> str:
    """Cut the middle out of a long text, and replace lone surrogates, which UTF-8 can't encode.

    Both ends stay, because the question often follows a long document.
    """
    if len(text) > chars:
        half = chars // 2
        text = f"{text[:half]}\n[{len(text) - 2 * half:,} characters not recorded]\n{text[-half:]}"
    return text.encode(errors="replace").decode()
