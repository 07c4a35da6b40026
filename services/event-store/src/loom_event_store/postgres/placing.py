"""Changes of the map that move no rows. Each can be repeated after a crash."""

from __future__ import annotations

import asyncio
from functools import partial

from loom.errors import Busy, Invalid
from loom.variables import drop_login
from loom_event_store.placements import FRESH_S
from loom_event_store.postgres.placements import install_fence
from loom_event_store.postgres.shard_databases import ShardDatabase, Shards, list_owners
from loom_event_store.postgres.split_cleanup import PARENTS
from loom_event_store.postgres.statements import return_row

STANDBYS_S = 60.0

NOT_SEARCHED = ("event_store.edges", "event_store.approvals", "event_store.value_uses", "retention.archive_copies")
"""Large tables without an index by namespace. They only have rows if another table has some."""


async def place_namespace(shards: Shards, namespace: str, to: str, *, settles: bool = False) -> None:
    """Put an empty namespace on a shard. Raises Invalid if it has rows.

    `settles`: if `to` and another shard both claim the namespace, the other yields. Its rows stay behind its fence.
    """
    target, urls, moved = _require(shards, to), _merge_urls(shards), {namespace: to}
    owners = list_owners(shards, namespace)
    if settles and target not in owners:
        raise Invalid(f"{to} doesn't claim {namespace}: choose a shard that does, or leave out --settle")
    if len(owners) > 1 and not settles:
        names = " and ".join(owner.name for owner in owners)
        raise Invalid(f"{names} both claim {namespace}: pass the one with its latest writes as --to, and add --settle")
    for shard in shards.values():
        if shard is not target:
            await shard.check_rights()
    for shard in shards.values():
        if target not in owners:
            await _check_empty(shard, namespace)
        elif len(owners) > 1:
            await shard.at.run("forget_split", shard=to)  # its cleanup could delete writes that only one side has
    for shard in sorted(shards.values(), key=lambda shard: shard not in owners):
        if shard is not target:
            await install_fence(shard.at)
            await shard.change_map(urls, moved, partial(_check_empty, shard, namespace) if owners == [shard] else None)
            if not await shard.wait_for_standbys(STANDBYS_S):
                raise Busy(f"a standby of {shard.name} lags, and a failover would undo this: repair or remove it")
    await asyncio.sleep(FRESH_S)
    await target.change_map(urls, moved)


async def set_url(shards: Shards, name: str, url: str) -> None:
    """Change the URL at which the other shards reach this one's event store."""
    urls = {**_merge_urls(shards), _require(shards, name).name: url}
    if len(set(urls.values())) < len(urls):
        raise Invalid(f"another shard has the URL {drop_login(url)}: pass that of the event store of {name}")
    for shard in shards.values():
        await shard.change_map(urls, {})


def check_owners(shards: Shards) -> None:
    """Raise Invalid unless each namespace has one owner. Otherwise a cleanup could delete the only copy of a row."""
    for namespace in sorted({namespace for shard in shards.values() for namespace in shard.placements.shards}):
        if (count := len(list_owners(shards, namespace))) != 1:
            raise Invalid(f"{count} shards claim {namespace}: give it to one with `loom shard place` first")


def _require(shards: Shards, name: str) -> ShardDatabase:
    if name not in shards:
        raise Invalid(
            f"none of these databases is the shard {name}: add its --database, or choose {' or '.join(shards)}"
        )
    return shards[name]


def _merge_urls(shards: Shards) -> dict[str, str]:
    """Return the URLs of all shards. A restored database may lack some."""
    return {name: url for shard in shards.values() for name, url in shard.placements.urls.items()}


async def _check_empty(shard: ShardDatabase, namespace: str) -> None:
    tables = await shard.at.all("placed_tables", return_row)
    for table in reversed(tables):
        name, key = table["name"], table["key"]
        if table["is_guarded"] and key not in PARENTS and name not in NOT_SEARCHED:
            column = f"event_store.namespace_of({key})" if name == "retention.policies" else key
            if await shard.at.connection.fetchval(f"SELECT true FROM {name} WHERE {column} = $1 LIMIT 1", namespace):
                raise Invalid(f"{namespace} has rows in {name} of {shard.name}: move it with `loom shard split`")
