"""The table of the functions that make a successful call of each path. `calls.py` fills it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

from loom.wire.paths import BY_CALL, Path
from loom_conformance.harness import Harness

Make = Callable[[Harness], Awaitable[Any]]

MAKERS: dict[Path, Make] = {}


def makes(path: Path | type[Any]) -> Callable[[Make], Make]:
    """Register a function that makes a call of this path."""

    def register(make: Make) -> Make:
        MAKERS[path if isinstance(path, Path) else BY_CALL[path]] = make
        return make

    return register
