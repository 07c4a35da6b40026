"""pgbench, which inserts single rows. All calls are compared with it, because the disk limits both."""

from __future__ import annotations

import subprocess
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from math import ceil

from tests.fixtures.postgres import locate
from tools.bench.calls import PAYLOAD
from tools.bench.targets.measurements import Bench, Round

TABLE = "CREATE TABLE plain (id bigint, seq bigint, kind text, payload text, more text, PRIMARY KEY (id, seq))"
INSERT = f"""
\\set id random(1, 9000000000000000)
INSERT INTO plain VALUES (:id, 1, 'STEP_COMPLETED', '{PAYLOAD}', '{{}}');
"""


@asynccontextmanager
async def insert_rows(bench: Bench) -> AsyncIterator[Round]:
    """Measure pgbench with each number of clients."""
    database = await bench.server.create_database()
    await bench.server.execute(TABLE, database)

    async def run_round() -> None:
        for clients in bench.callers:
            bench.add(f"pgbench, {clients} at a time", run_pgbench(bench, database, clients))

    yield run_round


def run_pgbench(bench: Bench, database: str, clients: int) -> float:
    """Return how many rows pgbench inserts per second."""
    rows = ceil(bench.seconds * min(200, 4_000 / clients))  # a time limit would include connecting
    options = ["-n", "-M", "prepared", "-c", str(clients), "-j", str(min(2, clients)), "-t", str(rows), "-f", "-"]
    command = [locate("pgbench"), *options, bench.server.database_url(database)]
    output = subprocess.run(command, input=INSERT, check=True, capture_output=True, text=True).stdout
    return float(next(line for line in output.splitlines() if line.startswith("tps")).split()[2])
