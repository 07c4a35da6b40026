"""The retries and errors of a client over HTTP, so that programs behave the same with a database's URL."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import TypeVar

from loom.client.http.connection import ATTEMPTS, back_off_after
from loom.errors import Busy, LoomError, StoreUnavailable

log = logging.getLogger("loom_embedded.calls")

A = TypeVar("A")


async def repeat_call(call: object, make: Callable[[], Awaitable[A]], hung_up: asyncio.Event | None = None) -> A:
    """Return the response of `make`. After a passing error, try again unless the caller has `hung_up`."""
    attempts = 0
    while True:
        try:
            return await make()
        except (Busy, StoreUnavailable):
            attempts += 1
            if attempts == ATTEMPTS or (hung_up is not None and hung_up.is_set()):
                raise
        except LoomError:
            raise
        except Exception as error:
            log.exception("the call %s failed", type(call).__name__)
            raise StoreUnavailable(f"the call failed with {type(error).__name__}: read the log") from None
        await back_off_after(attempts)
