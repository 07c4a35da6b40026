"""The two ways to run Loom, each with default settings: the four services, and the library in its workers."""

from __future__ import annotations

import asyncio
import sys
from abc import ABC, abstractmethod
from contextlib import suppress
from itertools import count
from pathlib import Path

from loom_servicekit.database.migrations import APPLICATION
from tools.drills.network.balancer import Balancer
from tools.drills.network.lab import BALANCER, Lab
from tools.drills.network.servers import NAME, Database, insist, start_kafka

LOOM = (sys.executable, "-m", "loom_cli")
CLIENT = "client"
WORKERS = ("worker-1", "worker-2")
PORTS = {"event-store": 7300, "supervisor": 7301, "timers": 7302, "retention": 7303}
REPLICAS = {"event-store": 2, "supervisor": 2, "timers": 2, "retention": 1}
URLS = {role: f"http://{BALANCER}:{port}" for role, port in PORTS.items()}

_LEADER = """
SELECT owner FROM event_store.leader_leases WHERE name LIKE $1 AND owner IS NOT NULL ORDER BY name LIMIT 1
"""
_FRESH_STEPS = """
SELECT FROM event_store.heads
 WHERE workflow = 'storm.child' AND starts_with(owner, $1) AND status_at > event_store.instant() - 500
"""


class Site(ABC):
    """Loom in a lab, with two workers and a client. Each of these three writes its calls to a file in `histories`."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.database = Database(lab)
        self.balancer = Balancer(lab)
        self.histories = lab.folder / "histories"
        self.orders = lab.folder / "orders.jsonl"
        self._starts = count(1)
        self._hosts: list[str] = []  # of Loom's processes, in the order of their starts
        self.histories.mkdir()
        self.orders.touch()

    @abstractmethod
    async def install(self) -> None:
        """Start the servers, and migrate the database."""

    @abstractmethod
    async def _serve(self, hosts: str) -> str:
        """Start the processes that serve workers and clients, and return the URL for those."""

    async def start(self, hosts: str = NAME) -> None:
        """Start Loom and its load. `hosts`: that part of the database's URL."""
        url, start = await self._serve(hosts), next(self._starts)
        for host in WORKERS:
            self._start_program(host, "worker", url, self.histories / f"{host}-{start}.jsonl")
        self._start_program(CLIENT, "customers", url, self.histories / f"{CLIENT}-{start}.jsonl", self.orders)

    async def stop(self) -> None:
        """Stop Loom's processes one after another. The client comes first, and waits for its orders."""
        while self._hosts:
            process = self.lab.processes.pop(host := self._hosts.pop())
            process.terminate()
            with suppress(TimeoutError):  # the books show an order that never ends
                await insist(f"the end of {host}", lambda: process.poll() is not None)  # noqa: B023 - awaited at once
            process.kill()

    async def locate_leader(self, lease: str) -> str:
        """Return the host whose process has a leader lease. `lease` is a pattern of SQL."""
        ((owner,),) = await self.database.fetch(_LEADER, lease)
        return next(host for host in self._hosts if host in owner)

    async def await_step(self, host: str) -> None:
        """Wait until the worker on this host has just begun a step, so that a fault can leave work behind."""
        await insist(f"a step on {host}", lambda: self.database.fetch(_FRESH_STEPS, host))

    def _start_program(self, host: str, module: str, *words: str | Path) -> None:
        self.lab.start(host, sys.executable, "-m", f"tools.drills.network.{module}", *words)
        self._hosts.append(host)


class Services(Site):
    """Two replicas of each service, apart from retention, with Kafka and behind a balancer."""

    async def install(self) -> None:
        self.lab.environ["LOOM_KAFKA_BOOTSTRAP"], _ = await asyncio.gather(start_kafka(self.lab), self.migrate())
        self.lab.run(CLIENT, *LOOM, "topics", "create", "--replication", "1")

    async def migrate(self) -> None:
        """Start Postgres, migrate the database, and create a key for all processes."""
        await self.database.create()
        key = self.lab.folder / "key"
        self.lab.environ["LOOM_ACCESS_KEYS"] = str(self.lab.folder / "keys")
        self.lab.run(CLIENT, *LOOM, "migrate", "--database", self.database.owner_url)
        self.lab.run(
            CLIENT, *LOOM, "key", "create", "lab", "--scope", "read,start,send,work,operate,serve", "--out", key
        )
        self.lab.environ["LOOM_API_KEY"] = key.read_text().strip()

    async def _serve(self, hosts: str) -> str:
        addresses = {
            "LOOM_EVENT_STORE_URL": URLS["event-store"],
            "LOOM_REDRIVERS": URLS["supervisor"],
            "LOOM_TIMERS_URL": URLS["timers"],
            "LOOM_RETENTION_URL": URLS["retention"],
        }
        await self.start_replicas(["event-store"], hosts, addresses)
        await self.start_replicas(["supervisor", "timers", "retention"], hosts, addresses)
        return URLS["event-store"]

    async def start_replicas(self, roles: list[str], hosts: str, settings: dict[str, str]) -> None:
        """Start the replicas of these services, and wait until they are ready."""
        environ = {"LOOM_HOST": "0.0.0.0", "LOOM_DB_URL": f"postgresql://{APPLICATION}@{hosts}/loom", **settings}
        replicas = {f"{role}-{number + 1}": role for role in roles for number in range(REPLICAS[role])}
        for host, role in replicas.items():
            self.lab.start(host, *LOOM, role, environ=environ)
            self.balancer.add(host, PORTS[role])
            self._hosts.append(host)
        await insist(", ".join(replicas), lambda: replicas.keys().isdisjoint(self.balancer.list_unready()))


class Library(Site):
    """Workers that hold all services, as `loom run` does on Postgres, and a client on the database."""

    async def install(self) -> None:
        await self.database.create()
        self.lab.run(CLIENT, *LOOM, "migrate", "--embedded", "--database", self.database.owner_url)

    async def _serve(self, hosts: str) -> str:
        return f"postgresql://postgres@{hosts}/loom"
