"""Calls for the notices under `loom/`. A notice only explains an execution, so a run never waits long for one."""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import lru_cache
from typing import TypeVar

from loom.errors import Invalid, Refused
from loom.kernel import calls as c
from loom.worker.event_log.owned_log import OwnedLog, Unreadable

ATTEMPTS = 3

logger = logging.getLogger("loom.worker")

_Answer = TypeVar("_Answer")


async def ask_for_notice(log: OwnedLog, call: c.Call[_Answer]) -> _Answer | None:
    """Write the recorded events, and make the call. Return None if it is refused, or fails although other calls work.

    An outage delays the call like any other, so that the notice is right afterwards.
    """
    with suppress(Invalid, Refused, Unreadable):
        await log.flush()
        for _ in range(ATTEMPTS):
            try:
                return await log.ask_aside(call, once=True)
            except Unreadable as error:
                cause = str(error)
            await log.ask(c.ReadHead(namespace=log.credential.namespace, execution_id=log.credential.execution_id))
        _warn(cause)
    return None


@lru_cache(maxsize=1)  # the cause is mostly the same for all executions
def _warn(cause: str) -> None:
    logger.warning("can't keep a note, so `loom why` may lack details, but the execution goes on: %s", cause)
