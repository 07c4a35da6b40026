"""The bus of processes that share a Postgres database: queues in memory, joined by `LISTEN` and `NOTIFY`."""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import get_args

from loom.errors import LoomError
from loom.ids import Instant
from loom.kernel.model.hints import ChildDone, Envelope, Hint, NotifyResume
from loom.kernel.model.raw_json import encode
from loom.wire.codec import decode_answer
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.port import Handler, OnGap, PublishResult, Subscription, ignore_gap
from loom_servicekit.database.notifications import PAYLOAD_BYTES, Listener, notify
from loom_servicekit.database.postgres import Database

log = logging.getLogger(__name__)

CHANNEL = "loom_hints_v1"

_KINDS: dict[str, type[Hint]] = {kind.TOPIC: kind for kind in get_args(Hint)}
_OF_POLLS = (ChildDone, NotifyResume)
DELIVER_S = 1.0  # after this time, a group without room misses the hints of a notification


class PostgresBus:
    """A bus and a `Bell`. Subscribers without a group get the hints of all processes.

    Groups only get those of their own process. So the embedded process that leads the relay also does the work of
    supervisor and timers. With `is_standalone`, groups are in other processes, and each member gets every hint.
    """

    system = "loom"

    def __init__(self, database: Database, *, is_standalone: bool = False) -> None:
        self._is_standalone = is_standalone
        self._database = database
        self._sender = secrets.token_hex(8)
        self._groups, self._tails = InProcessBus(), InProcessBus()
        self._on_gaps: list[OnGap] = []
        self._deliveries: set[asyncio.Task[object]] = set()
        self._listener: Listener | None = None
        self.on_ring: Callable[[], None] = lambda: None

    def make_listener(self, url: str, settings: Mapping[str, str]) -> Listener:
        """Return the background without which this process hears no other."""
        self._listener = Listener(url, settings, CHANNEL, self.receive, self.track_gap, waits=not self._is_standalone)
        return self._listener

    @property
    def is_listening(self) -> bool:
        return self._listener is not None and self._listener.is_listening

    async def publish(self, envelopes: Sequence[Envelope], *, within_s: float) -> tuple[PublishResult, ...]:
        """Only the groups decide the result. If a notification fails, polls find the work when they look again."""
        await self._tails.publish(envelopes, within_s=within_s)
        results = await self._groups.publish(envelopes, within_s=within_s)
        needed = (each.hint for each in envelopes if self._is_standalone or isinstance(each.hint, _OF_POLLS))
        if payloads := list(write_payloads(self._sender, needed)):
            await self._notify(payloads)
        return results

    async def ring(self) -> None:
        """Send a payload without hints."""
        await self._notify([self._sender])

    async def _notify(self, payloads: Sequence[str]) -> None:
        try:
            await notify(self._database, CHANNEL, payloads)
        except Exception as error:
            log.debug("could not notify the other processes: %r", error)

    def subscribe(
        self,
        topics: tuple[type[Hint], ...],
        handler: Handler,
        *,
        group: str | None,
        coalesce: bool = False,
        on_gap: OnGap = ignore_gap,
    ) -> Subscription:
        if group is not None:
            return self._groups.subscribe(topics, handler, group=group, coalesce=coalesce)
        self._on_gaps.append(on_gap)
        return self._tails.subscribe(topics, handler, group=None, coalesce=coalesce, on_gap=on_gap)

    def receive(self, payload: str) -> None:
        """Pass the hints of another process on to the subscribers."""
        if payload.startswith(self._sender):
            return
        if "\n" not in payload:
            self.on_ring()
        else:
            envelopes = [Envelope(hint=hint, created_at=Instant(0)) for hint in read_payload(payload)]
            for local in (self._tails, self._groups) if self._is_standalone else (self._tails,):
                delivery = asyncio.create_task(local.publish(envelopes, within_s=DELIVER_S))
                self._deliveries.add(delivery)
                delivery.add_done_callback(self._deliveries.discard)

    def track_gap(self) -> None:
        """Tell the subscribers without a group that they may have missed hints."""
        self.on_ring()
        for on_gap in self._on_gaps:
            on_gap()


def write_payloads(sender: str, hints: Iterable[Hint]) -> Iterator[str]:
    """Yield few payloads with these hints. The sender has the first line, and each hint another."""
    lines, size = [sender], len(sender)
    for line in (f"{hint.TOPIC} {encode(hint)}" for hint in hints):
        added = len(line.encode()) + 1
        if size + added > PAYLOAD_BYTES and lines[1:]:
            yield "\n".join(lines)
            lines, size = [sender], len(sender)
        if size + added <= PAYLOAD_BYTES:
            lines.append(line)
            size += added
    if lines[1:]:
        yield "\n".join(lines)


def read_payload(payload: str) -> Iterator[Hint]:
    """Yield the hints of a payload. Skip what this version can't read: any role of the database may have sent it."""
    for line in payload.split("\n")[1:]:
        topic, _, text = line.partition(" ")
        with suppress(KeyError, LoomError):
            yield decode_answer(_KINDS[topic], text.encode())
