"""`loom shard clean`: each database deletes the rows of the namespaces that another shard owns."""

from __future__ import annotations

from collections.abc import Sequence

from loom_cli.frame.output import Output, TableBlock
from loom_event_store.postgres.placing import check_owners
from loom_event_store.postgres.shard_databases import open_shards
from loom_event_store.postgres.split_cleanup import delete_foreign_rows

COLUMNS = ("shard", "namespace", "executions", "open")


async def clean_shards(databases: Sequence[str], output: Output, *, deletes: bool) -> None:
    """Print the old executions, and delete all old rows if `deletes`. Raises Invalid during a split or a dispute."""
    async with open_shards(databases) as shards:
        check_owners(shards)
        items = [
            {"shard": shard.name, "namespace": namespace, **await shard.count_executions(namespace)}
            for shard in shards.values()
            for namespace in await shard.list_leftovers()
        ]
        output.result({"items": items}, TableBlock(COLUMNS, tuple(tuple(map(str, item.values())) for item in items)))
        if not deletes:
            return output.say("nothing was deleted: add --yes to delete the old rows for good")
        for shard in shards.values():
            rows = await delete_foreign_rows(shard.at, None, output.say)
            output.say(f"{shard.name} has deleted {rows:,} rows of other shards")
