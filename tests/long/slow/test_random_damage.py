"""Stores that are damaged in random ways: in any member of a family, at any event, and up to three at once."""

from random import Random

import pytest

from tests.fixtures.damage import check_damage, draw_ways, open_store


@pytest.mark.parametrize("kind", ["sqlite", "postgres"])
async def test_200_random_damages_are_found_and_the_sound_ones_repaired(kind, postgres, tmp_path):
    """I8: the finding has the right class, others are spared, and repaired workflows finish with the right result."""
    rng = Random(200)
    async with open_store(kind, postgres, tmp_path) as (subject, sql):
        assert 70 < await check_damage(subject, sql, [draw_ways(rng) for _ in range(200)], rng) < 130
