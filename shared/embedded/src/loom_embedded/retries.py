"""The retries and errors of a client over HTTP, so that programs behave the same with a database's URL."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable
from typing import TypeVar

from loom.client.http.connection import ATTEMPTS, back_off_after
from loom.errors import Busy, Contended, LoomError, StoreUnavailable
from loom.stores.event_store import add_doubt, is_in_doubt

log = logging.getLogger("loom_embedded.calls")

A = TypeVar("A")


async def repeat_call(call: object, make: Callable[[], Awaitable[A]], hung_up: asyncio.Event | None = None) -> A:
    """Return the response of `make`. After a passing error, try again unless the caller has `hung_up`."""
    attempts = 0
    may_have_written = False
    while True:
        try:
            return await make()
        except Contended as error:
            attempts += 1
            has_hung_up = hung_up is not None and hung_up.is_set()
            if attempts == ATTEMPTS or has_hung_up or not isinstance(error, Busy | StoreUnavailable):
                if may_have_written:
                    raise add_doubt(error) from error.__cause__
                raise
            may_have_written |= is_in_doubt(error)
        except LoomError:
            raise
        except Exception as error:
            log.exception("the call %s failed", type(call).__name__)
            failure = StoreUnavailable(f"the call failed with {type(error).__name__}: read the log")
            raise (add_doubt(failure) if may_have_written else failure) from None
        await back_off_after(attempts)
