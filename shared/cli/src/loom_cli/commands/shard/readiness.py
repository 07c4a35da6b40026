"""The checks of the services around a split. A wrong name, URL or key would end it in an outage."""

from __future__ import annotations

from collections.abc import Mapping

from loom.client.event_store import HttpEventStore
from loom.errors import Invalid, LoomError, Unauthenticated
from loom.kernel import calls as c
from loom.retention.policies import ReadPolicies
from loom_event_store.postgres.shard_databases import ShardDatabase


async def check_event_stores(urls: Mapping[str, str], copy: ShardDatabase, new: str) -> None:
    """Raise Invalid unless the source's event store serves, and that of the `new` shard waits on the copy."""
    for shard, copy_of in ((copy.name, None), (new, copy.name)):
        if reason := await _why_unfit(urls[shard], shard, copy_of):
            raise Invalid(
                f"the split hasn't begun, because {urls[shard]} doesn't respond as the event store of {shard} "
                f"({reason}): correct that, or add --no-check if only this machine can't reach it"
            )
    await copy.refresh()
    if not copy.server.is_used:
        raise Invalid(f"the split hasn't begun, because no service uses the standby: correct LOOM_DB_URL of {new}")


async def _why_unfit(url: str, shard: str, copy_of: str | None) -> str | None:
    try:
        async with HttpEventStore(url, attempts=1, own_shard=shard) as store:
            await store.ask(c.ReadStore())
    except Unauthenticated:
        return "it needs a key in LOOM_API_KEY, and all shards must have the same keys"
    except LoomError as error:
        return None if copy_of and error.extensions.get("copy_of") == copy_of else error.detail
    return copy_of and f"it serves a database that isn't a copy of {copy_of}"


async def list_retention_warnings(url: str) -> tuple[str, ...]:
    """Compare the retention of all shards. That of a new shard only responds after the split."""
    try:
        async with HttpEventStore(url, attempts=2) as store:
            return (await store.ask(ReadPolicies())).warnings
    except LoomError as error:
        return (f"the retention times of the shards weren't compared, so run `loom policy list`: {error.detail}",)
