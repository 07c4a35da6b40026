"""Hints to the other event stores that an execution has ended, because its client may wait there."""

from __future__ import annotations

import asyncio

from loom import tracing
from loom.clock import Clock, SystemClock
from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.hints import Envelope, NotifyResume
from loom_servicekit.bus.port import MessageBus

PUBLISH_S = 5.0


class EndHints:
    """Publishes hints about ends. Those that arrive while others are being published go together.

    They skip the outbox, which would cost each execution a row. If one is lost, the client gets the result a little
    later, because its poll looks again.
    """

    def __init__(self, bus: MessageBus, clock: Clock | None = None) -> None:
        self._bus = bus
        self._clock = clock or SystemClock()
        self._waiting: list[Envelope] = []
        self._publishing: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Do nothing: `announce` starts the work."""

    async def stop(self) -> None:
        if self._publishing is not None:
            await self._publishing

    def why_unready(self) -> str | None:
        return None

    def announce(self, call: c.Append) -> None:
        """Publish that this call has ended its execution. Ends of children are left out: few clients wait for them."""
        if call.credential is None or "~" in call.execution_id:
            return
        hint = NotifyResume(
            namespace=call.namespace,
            execution=call.execution_id,
            incarnation=call.credential.incarnation,
            queue=None,
            workflow="",
            reason="ended",
            sequence=Sequence((call.expected_seq or 0) + len(call.events)),
        )
        self._waiting.append(Envelope(hint=hint, created_at=self._clock.now(), traceparent=tracing.current()))
        if self._publishing is None or self._publishing.done():
            self._publishing = asyncio.create_task(self._publish())

    async def _publish(self) -> None:
        while self._waiting:
            envelopes, self._waiting = self._waiting, []
            await self._bus.publish(envelopes, within_s=PUBLISH_S)
