"""The end of a caller's connection."""

from __future__ import annotations

from starlette.types import Receive


async def wait_for_hang_up(receive: Receive) -> None:
    """Return when the caller has hung up, or when its response is complete."""
    while (await receive())["type"] != "http.disconnect":
        pass
