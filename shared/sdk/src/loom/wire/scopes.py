"""The scopes of API keys: what a caller may do in a namespace."""

from __future__ import annotations

from enum import Flag, auto


class Scope(Flag):
    """Scopes of an API key. `READ | WORK` is written `read,work`.

    Each REST path lists its scopes, and a key needs one of them. `SERVE` is for Loom's own services: leader leases,
    sweeps, heartbeats, and their changes to executions.
    """

    READ = auto()
    START = auto()
    SEND = auto()
    WORK = auto()
    OPERATE = auto()
    ADMIN = auto()
    SERVE = auto()
    DECIDE = auto()

    def __str__(self) -> str:
        return ",".join(scope.name.lower() for scope in Scope if scope in self and scope.name)


NONE = Scope(0)


def parse_scope(text: str) -> Scope:
    """Parse `read` or `read,work`. Raises ValueError for an unknown scope; the message lists all scopes."""
    found = NONE
    for word in text.split(","):
        if word.strip().upper() not in Scope.__members__:
            raise ValueError(f"{word.strip()!r} is not a scope; use one or more of {Scope(-1)}")
        found |= Scope[word.strip().upper()]
    return found
