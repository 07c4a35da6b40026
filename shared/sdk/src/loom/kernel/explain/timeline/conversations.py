"""The names and texts in the rows of agents. Their steps have names and results in the form of a framework."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from loom.kernel.explain.timeline.rows import Row
from loom.kernel.model.conversations import ANSWER, PART, UNDER
from loom.kernel.text.events import format_value, make_line


def name_part(row: Row, form: Mapping[str, Any]) -> Row:
    """Return a step's row under the name of its agent or tool. The tasks that a framework makes are left out."""
    match form.get(PART):
        case {"kind": "model", "agent": str(agent), "name": str(model)}:
            return replace(row, part="model", name=make_line(agent), label=make_line(model), branch="0")
        case {"kind": "tool", "name": str(tool)}:
            return replace(row, part="tool", name=make_line(tool), branch="0")
        case {"agent": str(agent), "name": str(chore)}:
            return replace(row, name=make_line(chore), label=make_line(agent), branch="0")
    return replace(row, branch="0") if UNDER in form else row


def outline_answer(form: Mapping[str, Any]) -> str:
    """Return the answer in the end of a step, or the tools for which it asks. Empty if it has none."""
    match form.get(ANSWER):
        case {"calls": [_, *_] as calls}:
            return "calls " + ", ".join(str(call.get("name")) for call in calls if isinstance(call, dict))
        case {"content": str(text)}:
            return make_line(text)
        case {"role": _, **members}:
            return format_value(members.get("content"))
    return ""
