"""The warning about feature gates that an upgrade has left off."""

from __future__ import annotations

import logging

from loom.kernel import calls as c
from loom.kernel.model.gates import describe_risk, list_pending
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop

EVERY_MS = 24 * 3600 * 1000

log = logging.getLogger(__name__)


class GateReminder(Loop):
    """A background that warns of each pending gate at the start, and then daily."""

    def __init__(self, store: EventStore) -> None:
        super().__init__("pending gates", self._warn, every_ms=EVERY_MS)
        self._store = store

    def why_unready(self) -> None:
        return None

    async def _warn(self) -> None:
        info = await self._store.ask(c.ReadStore())
        url = "the URL of Loom or of its Postgres database" if info.database == "postgres" else "the URL of Loom"
        for name in list_pending(info.features, info.kept_off):
            remedy = f"upgrade all services and workers, then run `loom features on {name} --url URL` with {url}"
            log.warning("%s: %s", describe_risk(name), remedy)
