"""Puts the labels of steps beside their ids, in texts that only have the ids."""

from __future__ import annotations

import re
from collections.abc import Mapping

_STEP = re.compile(r"(--[a-z]+ '?)?(?<![\w./])(0(?:\.\d+)*/[^/\n]{1,200}/\d+)(?![\w/#=])")
"""The id of a step, perhaps after the flag of a command."""


def format_step(id: str, label: str | None) -> str:
    """Return a step's id, with its label if it has one: `0.7/parse/0 (invoice 8)`."""
    return f"{id} ({label})" if label else id


def list_step_ids(text: str) -> list[str]:
    """Return what looks like the id of a step."""
    return [found[2] for found in _STEP.finditer(text)]


def add_labels(text: str, labels: Mapping[str, str]) -> str:
    """Return the text with a label after the first mention of each step. `labels`: by the ids of the steps."""
    seen = set()

    def label_step(found: re.Match[str]) -> str:
        flag, id = found.groups()
        if flag or id in seen:  # a command must stay fit for pasting
            return found[0]
        seen.add(id)
        return format_step(id, labels.get(id))

    return _STEP.sub(label_step, text) if labels else text
