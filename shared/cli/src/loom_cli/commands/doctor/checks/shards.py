"""The check that no other shard claims a namespace of this database, as one does after a restore to before a split."""

from __future__ import annotations

from collections.abc import Sequence

from loom.client.event_store import HttpEventStore
from loom.errors import LoomError, StoreUnavailable
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.variables import drop_login
from loom_cli.commands.doctor.checks.findings import Finding, ok, warn, wrong
from loom_event_store.placements import Placements
from loom_event_store.postgres.shard_databases import open_database
from loom_servicekit.database.tables import is_elsewhere


async def check_shards(
    database_url: str, more_urls: Sequence[str] = (), databases: Sequence[str] = ()
) -> list[Finding]:
    """Ask the event stores in the database's map, and those at `more_urls`. A single database has no findings.

    A shard that is among the `databases` is read there instead, so its services may be stopped.
    """
    async with open_database(database_url, locks=False) as database:
        placements, unfinished = database.placements, database.unfinished
        leftovers = [] if unfinished else await database.list_leftovers()
    names = dict.fromkeys(more_urls, "") | {url: name for name, url in placements.urls.items()}
    coming = {split.shard for split in unfinished if split.stage == "given"}
    read = [await _read_map(url) for url in databases]
    maps = {each.own: each for each in read if isinstance(each, Placements) and each.own != placements.own}
    unasked = {placements.own, *coming, *maps}
    findings = [each for each in read if isinstance(each, Finding)]
    findings += [_compare_maps(placements, other) for other in maps.values()]
    findings += [await _compare(placements, url, name) for url, name in names.items() if name not in unasked]
    if leftovers:
        found = f"{placements.own} still has old rows of {', '.join(leftovers)}, which no erasure reaches"
        findings.append(warn("shards", found, "when you no longer need them, delete them with loom shard clean"))
    for split in unfinished:
        findings.append(warn("shards", f"the split to {split.shard} isn't finished", "repeat its command"))
    return findings


async def _read_map(database_url: str) -> Placements | Finding:
    try:
        async with open_database(database_url, locks=False) as database:
            return database.placements
    except LoomError as error:
        return wrong(
            "shards", f"can't read a database of LOOM_SHARD_DB_URLS: {error.detail}", "start it, or remove its URL"
        )


def _compare_maps(own: Placements, other: Placements) -> Finding:
    twice = [name for name in sorted({*own.shards, *other.shards}) if own.is_here(name) and other.is_here(name)]
    return _judge(own, f"the shard {other.own}", twice)


async def _compare(placements: Placements, url: str, shard: str) -> Finding:
    try:
        async with HttpEventStore(url, own_shard=shard or True) as other:
            known = {*(await other.ask(c.ListNamespaces())).items, *placements.shards}
            twice = [name for name in sorted(known) if placements.is_here(name) and await _is_served(other, name)]
    except LoomError as error:
        fix = "check that it runs, and that LOOM_API_KEY has `read` in all namespaces; or compare with loom shard list"
        return wrong(
            "shards", f"can't ask the shard at {drop_login(url)} which namespaces it claims: {error.detail}", fix
        )
    return _judge(placements, f"the shard at {drop_login(url)}", twice)


def _judge(placements: Placements, other: str, twice: Sequence[str]) -> Finding:
    if twice:
        found = f"{placements.own} and {other} both claim {', '.join(twice)}"
        return wrong("shards", found, "give each to the shard with its latest writes: loom shard place --settle")
    return ok("shards", f"{other} claims no namespace of {placements.own}")


async def _is_served(store: HttpEventStore, namespace: str) -> bool:
    try:
        await store.ask(c.ListExecutions(namespace=Namespace(namespace), limit=1))
    except StoreUnavailable as error:
        if is_elsewhere(error):
            return False
        raise
    return True
