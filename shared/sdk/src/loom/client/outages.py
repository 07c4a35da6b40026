"""Waits that outlast an outage of the store. The execution goes on afterwards, so its caller should, too."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from random import SystemRandom
from typing import TypeVar

from loom.errors import Contended
from loom.kernel import calls as c
from loom.kernel.model.backoff import full_jitter_ms
from loom.stores.event_store import EventStore

BACKOFF_CAP_MS = 2_000
WARN_S = 30  # between two warnings of a process, in which thousands may wait

A = TypeVar("A")

logger = logging.getLogger("loom.client")


class PatientStore:
    """Repeats each read until it works. Use it under a timeout."""

    _warn_at = 0.0

    def __init__(self, store: EventStore) -> None:
        self._store = store

    async def ask(self, call: c.Call[A]) -> A:
        return await self.repeat(lambda: self._store.ask(call))

    async def repeat(self, read: Callable[[], Awaitable[A]]) -> A:
        failures = 0
        while True:
            try:
                return await read()
            except Contended as error:
                if time.monotonic() >= PatientStore._warn_at:
                    PatientStore._warn_at = time.monotonic() + WARN_S
                    logger.warning("could not read a result, retrying until its timeout: %s", error)
                failures += 1
                await asyncio.sleep(full_jitter_ms(failures, SystemRandom(), cap_ms=BACKOFF_CAP_MS) / 1000)
