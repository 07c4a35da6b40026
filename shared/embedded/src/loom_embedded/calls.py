"""Calls without HTTP: each is carried out by the function that its route would call."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Sequence
from functools import partial
from typing import Any

from starlette.types import Message

from loom.retention.paths import PATHS as OF_RETENTION
from loom.wire.paths import PATHS
from loom_embedded.retries import repeat_call
from loom_servicekit.api.routes import Request
from loom_servicekit.service import Service
from loom_timers.routes import PATHS as OF_TIMERS


class Calls:
    """The calls of these services. Use it on their event loop."""

    def __init__(self, services: Sequence[Service]) -> None:
        acts = {(route.method, route.template): route.act for service in services for route in service.routes}
        paths = (*PATHS, *OF_RETENTION, *OF_TIMERS)
        self._acts = {path.call: acts[key] for path in paths if (key := (path.method, path.template)) in acts}

    def carry_out(self, call: Any, hung_up: asyncio.Event) -> Coroutine[Any, Any, Any]:
        """Return the response. A long poll ends early when `hung_up` is set."""
        act, request = self._acts[type(call)], _make_request(hung_up)
        return repeat_call(call, partial(act, call, request), hung_up)


def _make_request(hung_up: asyncio.Event) -> Request:
    async def receive() -> Message:
        await hung_up.wait()
        return {"type": "http.disconnect"}

    return Request(
        method="",
        path="",
        raw_path=b"",
        query=b"",
        headers=[],
        body=b"",
        caller=None,
        receive=receive,
        may_wait=lambda: True,
        take_room=_take_no_room,
    )


async def _take_no_room(size: int) -> None:
    """Do nothing, because the response isn't copied."""
