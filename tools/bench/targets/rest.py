"""Calls over REST to one process of the service, with access control and sampled traces."""

from __future__ import annotations

import secrets
import tempfile
import time
from collections.abc import AsyncIterator, Iterable, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import count, cycle, takewhile
from pathlib import Path
from typing import Any

from loom.ids import Credential
from loom.kernel import calls as c
from loom.wire.batches import BATCH_CALLS
from loom.wire.codec import decode_answer
from loom.wire.scopes import Scope
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import new_key
from tests.fixtures.doubles.collector import running_collector
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.ports import keepable_ports
from tests.fixtures.replicas import Replica
from tools.bench import calls
from tools.bench.load import CONNECTIONS, Responses, encode_batch, encode_request, send_all
from tools.bench.targets.measurements import Bench, Round

PER_S = 300
"""Executions for each second that appends are repeated."""

MARKER = "idempotency!"
"""Stands for the idempotency key, which has as many characters."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Client:
    """A client of a running service. `suffix`: added to the names of measurements. `numbers`: idempotency keys."""

    bench: Bench
    service: Replica
    key: str
    suffix: str
    numbers: Iterator[int] = field(default_factory=count)

    async def send(self, name: str, calls: Iterable[c.Call[Any]]) -> Responses:
        """Make these calls over many connections, and measure them."""
        return await self._send(name, iter([encode_request(call, self.key) for call in calls]))

    async def _send(
        self, name: str, requests: Iterator[bytes], *, each: int = 1, connections: int = CONNECTIONS
    ) -> Responses:
        """Send these requests, each with so many calls."""
        with self.bench.measure(f"{name} {self.suffix}", self.service.pid) as took:
            responses = await send_all(self.service.port, requests, connections)
            took += responses.took * each
        return responses

    async def start_owned(self) -> list[Credential]:
        """Start executions and claim them."""
        queue = secrets.token_hex(8)
        ids = [f"{queue}-{number}" for number in range(int(PER_S * self.bench.seconds))]
        await self.send("start", [calls.start(id, queue) for id in ids])
        claimed = await self.send("claim", [calls.claim_from(queue) for _ in ids])
        return [item.credential for body in claimed.bodies.values() for item in decode_answer(c.Claims, body).items]

    async def append(self, owners: Sequence[Credential]) -> None:
        """Append to one execution after the other until the time is over."""
        appends = [encode_request(calls.append(owner, MARKER), self.key) for owner in owners]
        await self._send("append", self._repeat(appends))

    async def append_in_batches(self, owners: Sequence[Credential]) -> None:
        """Append to several executions with each request."""
        batches = zip(*[map(partial(calls.append, batch_id=MARKER), owners)] * BATCH_CALLS, strict=False)
        requests = [encode_batch(batch, self.key) for batch in batches]
        responses = await self._send("append in batches", self._repeat(requests), each=BATCH_CALLS, connections=8)
        assert all(body.count(b'"status":201') == BATCH_CALLS for body in responses.bodies.values())

    def _repeat(self, requests: Sequence[bytes]) -> Iterator[bytes]:
        """Yield one request after the other until the time is over, with new idempotency keys."""
        until = time.perf_counter() + self.bench.seconds
        for request in takewhile(lambda _: time.perf_counter() < until, cycle(requests)):
            yield request.replace(MARKER.encode(), b"%012d" % next(self.numbers))


@asynccontextmanager
async def call_over_rest(bench: Bench) -> AsyncIterator[Round]:
    """Measure the frequent calls of a worker."""
    async with migrated_database(bench.server) as database:
        with running_service(bench, Replica, database.application, "over REST") as client:

            async def run_round() -> None:
                owners = await client.start_owned()
                await client.append(owners)
                await client.append_in_batches(owners)
                await client.send("renew", map(calls.renew, owners))
                await client.send("read", map(calls.read, owners))
                parked = await client.send("park", map(calls.park, owners))
                parks = [decode_answer(c.Parked, parked.bodies[number]) for number in range(len(owners))]
                await client.send("resume", map(calls.resume, owners, parks))

            yield run_round


@contextmanager
def running_service(bench: Bench, kind: type[Replica], database: str, suffix: str) -> Iterator[Client]:
    """Run the event store with a key of a service. Those of people are slower, because the log names them."""
    allowance = Allowance(Scope.READ | Scope.START | Scope.WORK | Scope.SERVE)
    key, line = new_key(Caller("bench", (allowance,), rate=1_000_000))
    with tempfile.TemporaryDirectory() as name, running_collector() as collector:
        keys, (port,) = Path(name) / "keys", keepable_ports(1)
        keys.write_text(f"{line}\n")
        environ = {
            "LOOM_DB_URL": database,
            "LOOM_PORT": str(port),
            "LOOM_ACCESS_KEYS": str(keys),
            "OTEL_EXPORTER_OTLP_ENDPOINT": collector.url,
        }
        service = kind(name="event-store-1", role="event-store", port=port, log=Path(name) / "log", environ=environ)
        service.start()
        try:
            service.await_ready()
            yield Client(bench=bench, service=service, key=key, suffix=suffix)
        finally:
            service.stop()
