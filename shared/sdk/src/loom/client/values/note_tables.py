"""A second form of a note, which has each distinct part once. Workers and clients of 0.5.0 would misread it.

`{"table": [...]}` lists the notes of items and fields, and ends with the note of the whole. In that list, `each` and
`items` have indexes instead of notes. If all items of a list have a note, `items` is a list, too.
"""

from __future__ import annotations

import json
from typing import Any, cast

from loom.client.values.notes import Note

REPEATS_MIN = 4  # with fewer, a table saves too little to be worth its reading


def make_table(note: Note) -> Note:
    """Return the note of a whole value as a table. Return the note itself if it repeats little."""
    if "items" not in note and "each" not in note:
        return note
    table = _Table()
    table.add(cast(Note, {key: part for key, part in note.items() if key != "names"}))
    if table.uses - len(table.entries) < REPEATS_MIN:
        return note
    if "names" in note:
        return {"table": table.entries, "names": note["names"]}
    return {"table": table.entries}


def read_table(note: Note) -> Note:
    """Return the usual form of a table. Equal parts are one object, so nobody may change them."""
    notes: list[Any] = []
    for entry in note["table"]:
        whole = dict(entry)
        if "each" in entry:
            whole["each"] = notes[entry["each"]]
        if isinstance(items := entry.get("items"), list):
            whole["items"] = {str(position): notes[index] for position, index in enumerate(items)}
        elif items is not None:
            whole["items"] = {key: notes[index] for key, index in items.items()}
        notes.append(whole)
    if "names" in note:
        notes[-1]["names"] = note["names"]
    return cast(Note, notes[-1])


class _Table:
    def __init__(self) -> None:
        self.entries: list[dict[str, Any]] = []
        self.uses = 0
        self._by_text: dict[str, int] = {}
        self._by_id: dict[int, int] = {}  # columns give many items the same object

    def add(self, note: Note) -> int:
        """Add the note after its parts, unless the table has an equal one. Return its index."""
        self.uses += 1
        if id(note) in self._by_id:
            return self._by_id[id(note)]
        entry: dict[str, Any] = dict(note)
        if "each" in note:
            entry["each"] = self.add(note["each"])
        if "items" in note:
            indexes = {key: self.add(part) for key, part in note["items"].items()}
            is_full_list = list(indexes) == list(map(str, range(len(indexes))))
            entry["items"] = list(indexes.values()) if is_full_list else indexes
        index = self._by_text.setdefault(json.dumps(entry), len(self.entries))
        if index == len(self.entries):
            self.entries.append(entry)
        self._by_id[id(note)] = index
        return index
