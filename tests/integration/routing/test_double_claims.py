"""`loom restore finish` and `loom doctor` notice that two shards claim one namespace."""

import loom
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.routing import run_shards
from tests.fixtures.shards import make_shards, run_loom


async def test_database_from_before_a_split_is_noticed(postgres):
    """At first it has no record of the other shard, then none of the namespace's move."""
    async with (
        run_shards({"orders": "b"}) as shards,
        migrated_database(postgres) as main,
        migrated_database(postgres) as b,
    ):
        await loom.Client(shards["b"].client, namespace="orders").start("w")
        finish = ("restore", "finish", "--reason", "test", "--database", main.owner)
        doctor = ("doctor", "--url", shards["main"].url, "--db-url", main.application)
        places = {"main": (main.owner, shards["main"].url), "b": (b.owner, shards["b"].url)}

        code, printed = await run_loom(*finish, "--shard-url", shards["b"].url)
        assert (code, "both claim orders" in printed) == (1, True)

        await make_shards(places, {})
        assert "both claim orders" in (await run_loom(*doctor))[1]

        await make_shards(places, {"orders": "b", "own": "main"})
        code, printed = await run_loom(*finish)
        assert (code, "warning" in printed) == (0, False)
