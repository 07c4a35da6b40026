"""The file of a stored log. Its first line describes it, and each further line is a row of the store in memory.

Payloads stay texts, so that the file has the bytes that were stored. Earlier releases import this file.
"""

import json
from dataclasses import fields, is_dataclass
from pathlib import Path

import loom
from loom.ids import Chain, Incarnation, Token

LOGS = Path(__file__).parent / "logs"
_FOLDERS = (Path(loom.__file__).parents[1], Path(__file__).parents[3])  # tracebacks mustn't name a machine's folders


def write_log(name, about, rows):
    """Write the heads, events, edges and messages among the rows. `about` becomes the first line."""
    lines = [about]
    for row_id, head in rows.heads.items():
        lines.append({"head": _make_plain(head)})
        lines += [{"of": row_id, "event": _make_plain(event)} for event in rows.log[row_id]]
        lines += [{"of": row_id, "message": _make_plain(message)} for message in rows.inboxes[row_id].values()]
    lines += [{"edge": _make_plain(edge)} for edge in rows.edges.values()]
    text = "".join(json.dumps(line) + "\n" for line in lines)
    for folder in _FOLDERS:
        text = text.replace(f"{folder}/", "")
    with (LOGS / f"{name}.jsonl").open("x") as file:  # a stored log never changes
        file.write(text)


def read_log(name):
    """Return the first line of the file, and the others."""
    about, *rows = map(json.loads, (LOGS / f"{name}.jsonl").read_text().splitlines())
    return about, rows


def _make_plain(value):
    if is_dataclass(value):
        given = [each.name for each in fields(value) if getattr(value, each.name) != each.default]
        return {name: _make_plain(getattr(value, name)) for name in given}
    if isinstance(value, tuple):
        return [_make_plain(item) for item in value]
    if isinstance(value, Incarnation | Chain | Token):
        return str(int(value))  # as in a response
    return value
