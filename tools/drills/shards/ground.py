"""The ground of a round: a stack, and a second one on its standby. They share keys, Kafka and the archive."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from loom.wire.scopes import Scope
from loom_servicekit.access.judge import Allowance
from loom_servicekit.bus.kafka.topics import create_topics
from loom_servicekit.bus.settings import KafkaSettings
from tests.fixtures.postgres import DURABLE
from tests.fixtures.stack import Stack, running_beside, running_stack
from tools.drills.access.matrix import ALL, Keys
from tools.drills.failover.standby import streaming_standby


@dataclass(frozen=True, slots=True)
class Ground:
    """The two shards, the folder of their archive, and a key with all scopes."""

    main: Stack
    east: Stack
    archive: Path
    key: str


@contextmanager
def running_ground(folder: Path) -> Iterator[Ground]:
    """Start everything, with the logs in `folder`. Retention archives and deletes executions as soon as they end."""
    (folder / "east").mkdir(parents=True)
    keys = Keys(folder)
    key = keys.make(Allowance(ALL))
    environ = {
        "LOOM_DEV": "",
        "LOOM_ACCESS_KEYS": str(keys.file),
        "LOOM_API_KEY": keys.make(Allowance(Scope.READ | Scope.SERVE)),
        "LOOM_ARCHIVE": str(folder / "archive"),
        "LOOM_KEEP_COMPLETED": "2s",
        "LOOM_RETENTION_EVERY_MS": "3000",
    }
    with (
        running_stack(environ=environ, folder=folder, ready=False) as main,
        streaming_standby(main.postgres, DURABLE) as standby,
    ):
        assert main.kafka is not None
        asyncio.run(
            create_topics(KafkaSettings(bootstrap=(main.kafka.bootstrap,), topic_prefix="east."), replication=1)
        )
        environ |= {"LOOM_SHARD": "east", "LOOM_KAFKA_TOPIC_PREFIX": "east."}
        with running_beside(main, standby, folder / "east", environ) as east:
            main.await_ready()
            east["event-store-1"].await_ready()
            yield Ground(main, east, folder / "archive", key)
