"""The search for a lost contact with the database."""

from __future__ import annotations

import asyncio
import logging
from math import ceil
from time import monotonic

from loom.errors import StoreUnavailable
from loom_servicekit.background.loops import Loop
from loom_servicekit.contact import Contact

log = logging.getLogger(__name__)

LOST_S = 10.0  # without a response; with less, one slow call could pass for an outage
LOGIN_S = 3.0  # for the fresh connection, which is tried in the last seconds of LOST_S
EVERY_MS = 1_000
STOP_MS = 1_000


class ContactWatch:
    """A background that declares the contact lost after LOST_S without a response, if a fresh connection fails, too.

    That connection is outside the pool and runs no statement. So a slow database or a full pooler never causes a loss.
    """

    def __init__(self, contact: Contact, url: str) -> None:
        self._contact = contact
        self._url = url
        self._loop = Loop("contact", self._look, every_ms=EVERY_MS, stop_ms=STOP_MS)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> None:
        """Return None. If the database is down, all replicas would leave the balancer, and give no reason."""

    async def _look(self) -> int | None:
        from loom_servicekit.database.connecting import NO_RESPONSE  # with the driver, which files don't need

        contact = self._contact
        heard_at = contact.heard_at
        left_s = heard_at + LOST_S - LOGIN_S - monotonic()
        if left_s > 0:
            # Look on time. A call that has timed out would otherwise come again before the loss, and wait once more.
            return ceil(left_s * 1000)
        reason = await _why_unreachable(self._url)
        if reason is None:
            contact.heard_at = monotonic()
            contact.loss = None
        elif contact.heard_at == heard_at and monotonic() >= heard_at + LOST_S:
            if contact.loss is None:
                log.warning("the event store closes the connections of its clients, because %s", reason)
            contact.loss = reason
            contact.is_silent = reason == NO_RESPONSE
        return None


async def _why_unreachable(url: str) -> str | None:
    """Return None if the server responds. The refusal of a login is a response, too."""
    from loom_servicekit.database.connecting import NO_RESPONSE, log_in

    try:
        async with asyncio.timeout(LOGIN_S):
            connection = await log_in(url)
    except TimeoutError:
        return NO_RESPONSE
    except StoreUnavailable as error:
        return error.detail if "unreachable" in error.extensions else None
    connection.terminate()
    return None
