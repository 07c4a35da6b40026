"""The check between two pages of a long job that this replica still leads."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

Proceed = Callable[[], Awaitable[bool]]
"""Renews the leader lease, and returns whether that has worked."""


class Deposed(Exception):
    """Another replica has become the leader."""


async def check_leadership(proceed: Proceed) -> None:
    """Raise Deposed unless this replica may go on."""
    if not await proceed():
        raise Deposed
