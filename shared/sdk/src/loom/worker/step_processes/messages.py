"""The messages between a worker and a step's process. Both are the same program, so they trust each other's pickles."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from loom.worker.step_options.processes import Address
from loom.worker.step_processes.errors import SentError

Ask = Callable[..., Any]
"""Sends a `Question` with this topic and these values, and returns the worker's reply."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Attempt:
    """The worker's request for an attempt at a step that the process has loaded."""

    step: Address
    values: bytes
    """The pickle of the arguments, the keyword arguments and the user's context variables."""
    view: dict[str, Any]
    """The parts of `this_step()` that don't change."""
    trace: dict[str, str]
    """The headers with the attempt's span and its baggage."""
    growth_bytes_max: int | None
    """The further memory that Linux may give to the process, or None for any amount."""


@dataclass(frozen=True, slots=True)
class Question:
    """A request of the process during an attempt or a load. The worker replies with a value or a SentError."""

    topic: str
    values: tuple[Any, ...]


@dataclass(frozen=True, slots=True)
class Answer:
    """The end of an attempt or a load."""

    outcome: bytes | SentError
    """The pickle of the result, or the exception."""
    size_bytes: int
    """The memory that the process still uses."""
