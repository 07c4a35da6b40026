"""The databases on which systems are compared. Those beside the local Postgres only have some systems and shapes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from tools.bench.peers import systems
from tools.bench.peers.distance import FLUSH_MS, ROUND_TRIP_MS
from tools.bench.peers.protocol import POINTS

LOCAL = "local"


@dataclass(frozen=True, slots=True, kw_only=True)
class Database:
    """A kind of database. `introduction` begins its section of the page."""

    systems: Mapping[str, systems.Runner]
    shapes: Sequence[str]
    introduction: str = ""


DATABASES = {
    LOCAL: Database(systems=systems.SYSTEMS, shapes=tuple(POINTS)),
    "distant": Database(
        systems={
            "loom": partial(systems.running_loom, is_distant=True),
            "embedded": partial(systems.running_embedded, is_distant=True),
            "dbos": partial(systems.running_dbos, is_distant=True),
            "absurd": partial(systems.running_absurd, is_distant=True),
        },
        shapes=("three", "budget", "children", "message"),
        introduction="## A distant Postgres\n\n"
        f"As on a managed server, each round trip takes {ROUND_TRIP_MS} ms more, and each flush {FLUSH_MS} ms more."
        " A proxy and `commit_delay`\ncause these delays. The proxy shares the cores, but isn't in the CPU times.",
    ),
    "sqlite": Database(
        systems={"embedded": systems.embedded_on_sqlite, "dbos": systems.dbos_on_sqlite},
        shapes=("three",),
        introduction="## SQLite\n\nBoth libraries run in one process, with their default settings for SQLite.",
    ),
}
