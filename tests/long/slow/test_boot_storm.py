from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from tests.compatibility.dumps.keeping import POSTGRES, name_dump
from tests.fixtures.postgres import Postgres
from tools.drills.boot_storm.storm import DOCUMENTED, Round, run


@pytest.mark.parametrize(
    "dump", [None, *sorted(POSTGRES.glob("*.sql.xz"))], ids=lambda dump: "empty" if dump is None else name_dump(dump)
)
async def test_migrations_and_services_started_at_once_all_succeed(postgres: Postgres, dump: Path | None) -> None:
    """Every exit code is allowed, each migration has one row, and every service becomes ready."""
    found = await run(postgres, dump)

    assert found.holds, found


async def test_without_the_migration_lock_concurrent_migrations_fail(postgres: Postgres) -> None:
    """Negative control for the boot storm: the migrations meet each other's incomplete tables."""
    exits: Counter[int] = Counter()
    for _ in range(5):
        exits += (await run(postgres, locked=False)).exits
        if set(exits) - DOCUMENTED:
            break

    assert set(exits) - DOCUMENTED


def test_a_boot_storm_with_an_unready_service_counts_as_broken() -> None:
    """Negative control for the check of a round."""
    assert not Round("empty", Counter({0: 10}), ("not yet",), Counter({0: 10}), Counter(), 1.0).holds
