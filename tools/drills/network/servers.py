"""Postgres and Kafka on hosts of the lab, with their default timeouts."""

from __future__ import annotations

import signal
from collections.abc import Callable
from itertools import count
from typing import Any

import asyncpg

from tests.fixtures import kafka
from tests.fixtures.kafka_jars import installation
from tests.fixtures.postgres import locate
from tools.drills.network.lab import NETWORK, UNPRIVILEGED, Lab
from tools.drills.waiting import wait_for

NAME = "db"  # which always resolves to the primary
KAFKA = "kafka"
KAFKA_PORT = 9092
READY_S = 180


class Database:
    """One database, which moves to another server with each failover. `primary` and `standby` are hosts."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab
        self._hosts = (f"postgres-{number}" for number in count(1))
        self.primary = next(self._hosts)
        self.standby = next(self._hosts)

    @property
    def owner_url(self) -> str:
        return f"postgresql://postgres@{NAME}/loom"

    async def create(self) -> None:
        """Start the primary, with an empty database."""
        data = self._lab.folder / self.primary
        options = ("-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C.UTF-8", "--no-sync")
        self._lab.run(self.primary, *UNPRIVILEGED, locate("initdb"), "-D", data, *options)
        (data / "pg_hba.conf").write_text(f"host all,replication all {NETWORK}.0/24 trust\n")
        await self._start(self.primary)
        self._lab.point_name(NAME, self._lab.addresses[self.primary])
        await _fetch(self.primary, "CREATE DATABASE loom", database="postgres")

    async def add_standby(self) -> None:
        """Start a synchronous standby, so that a failover loses no acknowledged write."""
        source = ("-h", self.primary, "-U", "postgres", "--write-recovery-conf", "--no-sync", "--checkpoint=fast")
        self._lab.run(
            self.standby, *UNPRIVILEGED, locate("pg_basebackup"), "-D", self._lab.folder / self.standby, *source
        )
        await self._start(self.standby)
        await self.fetch("ALTER SYSTEM SET synchronous_standby_names = '*'")
        await self.fetch("SELECT pg_reload_conf()")
        await insist("the standby", lambda: self.fetch("SELECT FROM pg_stat_replication WHERE sync_state = 'sync'"))

    async def fail_over(self) -> None:
        """Let the primary vanish, promote the standby, and give it the name."""
        self._lab.remove(self.primary)
        self._lab.processes.pop(self.primary).send_signal(signal.SIGQUIT)
        self.primary = self.standby
        self.standby = next(self._hosts)
        await self.fetch("SELECT pg_promote()")
        self._lab.point_name(NAME, self._lab.addresses[self.primary])

    async def fetch(self, statement: str, *arguments: object) -> list[Any]:
        """Run a statement on the primary, as the superuser, on a new connection."""
        return await _fetch(self.primary, statement, *arguments)

    async def _start(self, host: str) -> None:
        self._lab.start(
            host, *UNPRIVILEGED, locate("postgres"), "-D", self._lab.folder / host, "-h", "0.0.0.0", "-k", ""
        )
        await insist(host, lambda: "ready to accept" in (self._lab.folder / f"{host}.log").read_text())


async def _fetch(host: str, statement: str, *arguments: object, database: str = "loom") -> list[Any]:
    connection = await asyncpg.connect(host=host, user="postgres", database=database, timeout=30, ssl=False)
    try:
        return await connection.fetch(statement, *arguments)
    finally:
        await connection.close()


async def start_kafka(lab: Lab) -> str:
    """Start one broker, and return its address."""
    node = kafka.lay_out(lab.folder / KAFKA, 1, {}).node
    address = f"{lab.add_host(KAFKA)}:{KAFKA_PORT}"
    properties = node.folder / "properties"
    lines = properties.read_text().replace(f"127.0.0.1:{node.port}", address).splitlines()
    # The tests shorten a broker's session, which would let the broker fence itself on a busy machine.
    properties.write_text("\n".join(line for line in lines if not line.startswith("broker.")))
    lab.start(KAFKA, *installation().command("kafka.Kafka", str(properties), flags=kafka.FLAGS))
    await insist("Kafka", lambda: f":{KAFKA_PORT}" in lab.run(KAFKA, "ss", "--listening", "--tcp", "--numeric"))
    return address


async def insist(what: str, look: Callable[[], object]) -> None:
    """Wait until `look` returns something true. Raises TimeoutError after READY_S."""
    if not await wait_for(look, READY_S, every_s=0.25):
        raise TimeoutError(f"waited {READY_S} s for {what}")
