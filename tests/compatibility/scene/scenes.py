"""The scenes of a release. Each has a namespace of its own, and runs on a thread of its own, because it blocks.

The first one has executions in every state. The second one has the features that came with 0.2.0, so its modules can't
be imported with the code of 0.1.0.
"""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from importlib import import_module
from types import ModuleType
from typing import Any

import loom
from tests.compatibility.scene.place import Place

FEATURES = "-features"
"""The end of the second scene's namespace."""


def stage(place: Place, soon_s: float) -> None:
    """Stage the scenes that the imported Loom can have. Their timers are due `soon_s` from now."""
    places = _list_places(place) if hasattr(loom, "Cron") else [place]
    _run_all(_import(each, "staging").stage(each, soon_s) for each in places)


def list_staged(place: Place) -> list[Place]:
    """Return the places of the scenes that `stage` has staged for this place."""
    return [each for each in _list_places(place) if each.notes.exists()]


def finish(places: Iterable[Place]) -> list[str]:
    """Finish the scenes in these places. Return a line for each fault."""
    return [line for lines in _run_all(_import(each, "finishing").finish(each) for each in places) for line in lines]


def _list_places(first: Place) -> list[Place]:
    return [first, replace(first, namespace=first.namespace + FEATURES)]


def _import(place: Place, module: str) -> ModuleType:
    return import_module(f".features.{module}" if place.namespace.endswith(FEATURES) else f".{module}", __package__)


def _run_all(works: Iterable[Coroutine[Any, Any, Any]]) -> list[Any]:
    with ThreadPoolExecutor() as threads:
        return list(threads.map(asyncio.run, list(works)))
