"""The form of notes. A note says what the JSON of a value can't, and is JSON itself. Plain values have none."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, TypedDict


class Members(TypedDict):
    """The values of an enum's members, by name."""

    sent: dict[str, int | str]
    near: dict[str, int | str]  # the neighbours, which move if a sent member is removed instead of renamed


class Names(TypedDict, total=False):
    """The names that the sender's source has for the positions and numbers in the JSON."""

    parameters: str  # of the function that gets the arguments
    keywords: list[str]  # the arguments that the sender has passed by name
    enums: dict[str, Members]  # by class
    tuples: dict[str, list[str]]  # the fields of named tuples, by class


Note = TypedDict(
    "Note",
    {
        "type": str,  # the name of a standard type
        "exact": Any,  # data that the usual JSON loses, such as a time zone; or the only JSON that a model reads
        "content": Any,  # of a secret: [JSON, note]
        "items": dict[str, Any],  # the notes of items and fields, by index, key or name
        "each": Any,  # the note of all items, if it is the same
        "keys": Any,  # keys that aren't strings: `int`, or [JSON, note] by their text
        "class": list[str],  # the class and its bases, as `module:name`
        "record": str,  # the class is a model or dataclass, and the JSON has its `fields` or its `root`
        "unset": list[str],  # fields of a model that nobody has set
        "kept": dict[str, Any],  # fields that serializers or validators would change: [JSON, note] by name
        "lost": str,  # why the value can't be restored. Readers that only want the JSON can still use it
        "text": str,  # the value as somebody typed it
        "names": Names,  # only in the note of a whole value
        "table": list[dict[str, Any]],  # stands for all other members but `names`, see `note_tables.py`
    },
    total=False,
)

NO_NOTE: Note = {}

Described = tuple[Any, Note]
"""The parsed JSON of a value, and its note."""


def note_items(notes: Mapping[str, Note], count: int) -> Note:
    """Return the note of a container with `count` items, given the notes of those that have one."""
    if not notes:
        return {}
    first = next(iter(notes.values()))
    if len(notes) == count > 1 and all(note == first for note in notes.values()):
        return {"each": first}
    return {"items": dict(notes)}


def read_item_note(note: Note, key: int | str) -> Note:
    """Return the note of a container's item."""
    found: Note = note.get("each") or note.get("items", {}).get(str(key), NO_NOTE)
    return found
