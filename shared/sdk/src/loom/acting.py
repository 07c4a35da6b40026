"""The operator who makes the current call. Stores keep the name with the events that it writes."""

from __future__ import annotations

from contextvars import ContextVar

_actor: ContextVar[str | None] = ContextVar("actor", default=None)


def set_operator(name: str | None) -> None:
    """Set the name for the rest of the current task."""
    if name != _actor.get():  # reading is much faster, and few calls have an operator
        _actor.set(name)


def current_operator() -> str | None:
    """Return the operator's name, or None if the call is not an operator's."""
    return _actor.get()
