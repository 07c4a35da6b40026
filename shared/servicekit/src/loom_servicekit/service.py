"""A service: its routes, and the backgrounds that run beside them."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol

from fastapi import APIRouter

from loom.errors import LoomError
from loom_servicekit.api.routes import Route
from loom_servicekit.contact import Contact
from loom_servicekit.http.bodies import BODIES_BYTES

log = logging.getLogger(__name__)


class Background(Protocol):
    """A part of a service that runs beside its routes: a loop, a relay, a consumer, open polls."""

    async def start(self) -> None: ...

    async def stop(self) -> None:
        """End open polls at once, finish accepted work, resign leadership."""

    def why_unready(self) -> str | None:
        """Return why the service should get no traffic, or None if it should."""


@dataclass(frozen=True, kw_only=True)
class Service:
    """One service of a process.

    `routes`: its API. `build_schemas`: returns the OpenAPI components that they refer to. `build_routers`: its pages.
    `pages`: their names by address, for the header of every page. `body_bytes`: the maximum size of a request body.
    `bodies_bytes`: that of all bodies at a time. `signed_prefixes`: those of paths whose callers sign the body instead
    of sending a key. `contact`: that with a database, whose loss sends clients to other replicas.
    """

    name: str
    routes: tuple[Route, ...] = ()
    build_routers: Callable[[], tuple[APIRouter, ...]] = tuple
    background: tuple[Background, ...] = ()
    build_schemas: Callable[[], Mapping[str, Any]] = dict
    pages: Mapping[str, str] = field(default_factory=dict)
    body_bytes: int = 1 << 20
    bodies_bytes: int = BODIES_BYTES
    signed_prefixes: tuple[str, ...] = ()
    contact: Contact | None = None


class Lifecycle:
    """The backgrounds of all services in a process. They are started in order, and stopped once in reverse order.

    Those of one service are stopped at the same time, because none depends on another. So one that hangs doesn't use up
    the time of the others.
    """

    def __init__(self, services: Sequence[Service]) -> None:
        self._services = services
        self._running: list[tuple[str, list[Background]]] = []
        self.stopping = False

    async def start(self) -> None:
        self.stopping = False
        for service in self._services:
            started: list[Background] = []
            self._running.append((service.name, started))
            for background in service.background:
                started.append(background)
                await background.start()

    async def stop(self) -> None:
        self.stopping = True
        while self._running:
            name, backgrounds = self._running.pop()
            await asyncio.gather(*(_stop(name, background) for background in reversed(backgrounds)))

    def why_unready(self) -> dict[str, str]:
        """Return the reasons by service; empty if all are ready."""
        if self.stopping:
            return {service.name: "stopping" for service in self._services}
        reasons: dict[str, str] = {}
        for name, backgrounds in self._running:
            for background in backgrounds:
                if reason := background.why_unready():
                    reasons.setdefault(name, reason)  # the first one usually causes the others
        return reasons

    def why_cut_off(self) -> dict[str, str]:
        """Return by service why it can't reach its database. The same may hold for all replicas."""
        return {each.name: each.contact.loss for each in self._services if each.contact and each.contact.loss}


async def _stop(name: str, background: Background) -> None:
    try:
        await background.stop()
    except Exception as error:
        bug = None if isinstance(error, LoomError) else error
        level = logging.WARNING if bug is None else logging.ERROR
        log.log(level, "%s: %s did not stop cleanly: %r", name, type(background).__name__, error, exc_info=bug)
