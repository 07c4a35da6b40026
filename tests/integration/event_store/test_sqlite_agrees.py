"""Random scripts of calls, on the store in memory and on SQLite: the same responses, the same refusals,
the same rows.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.fixtures.agreement import why_sqlite_differs
from tests.fixtures.scripts import SEEDS


@pytest.mark.exhaustive(every=31, for_release=True)
@pytest.mark.parametrize("seed", SEEDS)
async def test_sqlite_store_behaves_like_the_memory_store(seed: int, tmp_path: Path):
    """The store in memory is the oracle for random scripts of calls."""
    assert (difference := await why_sqlite_differs(seed, tmp_path / "a.db")) is None, difference
