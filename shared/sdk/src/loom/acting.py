"""The caller and the operator of the current call. No body carries them, so nobody can claim to be another."""

from __future__ import annotations

from contextvars import ContextVar

from loom.kernel.model.callers import Identity

caller: ContextVar[Identity | None] = ContextVar("caller", default=None)
"""The owner of the request's key or token. None without access control."""
_actor: ContextVar[str | None] = ContextVar("actor", default=None)


def set_operator(name: str | None) -> None:
    """Set the name for the rest of the current task."""
    if name != _actor.get():  # reading is much faster, and few calls have an operator
        _actor.set(name)


def current_operator() -> str | None:
    """Return the operator's name, or None if the call is not an operator's."""
    return _actor.get()
