"""Heartbeats: a service reports its version and features to the event store, and learns which features are on."""

from __future__ import annotations

from importlib.metadata import version

from loom import metrics
from loom.errors import LoomError
from loom.kernel.calls import Heartbeat
from loom.kernel.model.gates import FEATURES
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.bus.topics import ServiceName
from loom_servicekit.database.tables import CannotWrite

EVERY_MS = 5_000
RETRY_MS = 1_000


class Heartbeats:
    """A background that sends a heartbeat at start and every `every_ms`.

    The service is unready while a feature is on that this version doesn't know (I56), and while the storage is
    read-only. With `requires_store` it is also unready while the event store can't be reached.
    """

    def __init__(
        self,
        store: EventStore,
        role: ServiceName,
        owner: str,
        *,
        requires_store: bool,
        features: tuple[str, ...] = FEATURES,
        every_ms: int = EVERY_MS,
    ) -> None:
        self._store = store
        self._heartbeat = Heartbeat(
            instance=f"{role}.{owner}", role=role, version=version("loom-durable"), features=features
        )
        self._requires_store = requires_store
        self._every_ms = every_ms
        self._unknown: tuple[str, ...] = ()
        self._failure: str | None = "no heartbeat has reached the event store yet"
        self._is_read_only = False
        self._loop = Loop("heartbeat", self.step, every_ms=every_ms)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> str | None:
        if self._unknown:
            return f"this version doesn't know the enabled features {', '.join(self._unknown)}: upgrade the service"
        return self._failure if self._requires_store or self._is_read_only else None

    async def step(self) -> int:
        """Send one heartbeat. A failed one is repeated soon, so that readiness follows the event store closely."""
        try:
            on = (await self._store.ask(self._heartbeat)).features
        except LoomError as error:
            self._failure = f"the heartbeat to the event store failed: {error.detail}"
            self._is_read_only = isinstance(error, CannotWrite)
            return min(RETRY_MS, self._every_ms)
        self._failure = None
        self._is_read_only = False
        for name in self._heartbeat.features:
            metrics.FEATURE_ENABLED.set(int(name in on), feature=name)
        self._unknown = tuple(name for name in on if name not in self._heartbeat.features)
        return self._every_ms
