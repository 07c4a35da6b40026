"""Routed steps: those with a `queue`, whose attempts a child on that queue makes.

The caller's log has the step's start and end, as for any step, and the child's events between them. The child's key
marks them. So a rerun needs nothing of a child whose step has ended, and a deploy may add or remove the queue.
"""

from __future__ import annotations

import re
from typing import NamedTuple

KEY_PREFIX = "~step:"
WORKFLOW_PREFIX = "step:"
"""The child's workflow is this and the step's name."""

PATCH = "loom.routed"
"""Loom's own patch. It gives an older log the replay number 7, because older workers can't replay such a child."""

_KEY = re.compile(rf"{KEY_PREFIX}(0[.0-9]*/.+?/[0-9]+)#([0-9]+\.[0-9]+)@(.+)")


class Route(NamedTuple):
    """The parts of a child's key. `number` is `<run>.<n>`: a step gets a further child after a bug or a move."""

    command: str
    number: str
    queue: str

    @property
    def key(self) -> str:
        return f"{KEY_PREFIX}{self.command}#{self.number}@{self.queue}"


def read_route(key: str | None) -> Route | None:
    """Return the parts of a child's key, or None if the child isn't that of a step."""
    found = key and _KEY.fullmatch(key)
    return Route(*found.groups()) if found else None


def is_withdrawn(outcome: object) -> bool:
    """Return whether the outcome of a cancelled child proves that the child has begun no attempt at its step."""
    return isinstance(outcome, dict) and outcome.get("by") in ("parent", "request") and not outcome.get("detail")


def name_step(workflow: str) -> str | None:
    """Return the step whose attempts this workflow makes, or None for other workflows."""
    return workflow.removeprefix(WORKFLOW_PREFIX) if workflow.startswith(WORKFLOW_PREFIX) else None
