"""Each way to damage a store, once. `make drill NAME=slow` draws 200 more."""

from random import Random

import pytest

from tests.fixtures.damage import WAYS, check_damage, open_store


@pytest.mark.parametrize("kind", ["sqlite", "postgres"])
async def test_each_damage_is_found_and_each_sound_one_repaired(kind, postgres, tmp_path):
    """I8: the finding has the right class, others are spared, and repaired workflows finish with the right result."""
    async with open_store(kind, postgres, tmp_path) as (subject, sql):
        assert await check_damage(subject, sql, [(way.roles[-1], (way,)) for way in WAYS], Random(1)) > 20
