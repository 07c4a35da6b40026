"""The databases of all shards, as `loom shard` sees them. Each names its own shard, so their order doesn't matter."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, fields, replace
from functools import partial
from typing import Literal, TypeVar, cast

import asyncpg

from loom.errors import Invalid
from loom_event_store.placements import Placements
from loom_event_store.postgres.placements import read_placements, write_placements
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.storage.rows import Row
from loom_servicekit.background.retries import poll
from loom_servicekit.database import migrations
from loom_servicekit.database.postgres import Connection, open_session

LOCK_S = 3.0  # for the server to notice that an earlier command was killed

Stage = Literal["planned", "given", "handed", "cleaning", "done"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Split:
    """A row of `splits`. The source and its copy each have their own."""

    shard: str
    id: str
    source: str
    namespaces: list[str]
    stage: Stage
    epoch: int | None
    mark: str | None
    heir: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """The state of a database's server, and the rights of the connected role."""

    is_standby: bool
    epoch: int | None
    features: list[str]
    may_promote: bool
    hides_standbys: bool
    is_used: bool  # by any other connection
    lacks_retention: bool  # it has swept, but has written its report to another database


T = TypeVar("T", Server, Split)


def _fill(kind: type[T], row: Row) -> T:
    return kind(**{field.name: row[field.name] for field in fields(kind)})


class ShardDatabase:
    """A connection to a database, and what it contained at the last `refresh`."""

    server: Server
    placements: Placements
    splits: dict[str, Split]

    def __init__(self, at: Statements) -> None:
        self.at = at

    @property
    def name(self) -> str:
        return self.placements.own

    @property
    def unfinished(self) -> list[Split]:
        return [split for split in self.splits.values() if split.stage != "done"]

    async def refresh(self) -> None:
        """Read the server first. If it is promoted by then, the rest has all that it will ever get from its primary."""
        (self.server,) = await self.at.all("read_server", lambda row: _fill(Server, row))
        self.placements = await read_placements(self.at)
        self.splits = {split.shard: split for split in await self.at.all("read_splits", lambda row: _fill(Split, row))}

    async def list_leftovers(self) -> list[str]:
        """Return the namespaces of other shards that still have executions here."""
        return list(await self.at.all("foreign_namespaces", lambda row: str(row[0])))

    async def count_executions(self, namespace: str) -> dict[str, int]:
        """Return the number of the namespace's `executions` in this database, and of `open` ones."""
        (row,) = await self.at.all("count_moving", return_row, namespace=namespace)
        return {name: row[name] for name in ("executions", "open")}

    async def change_map(
        self, urls: Mapping[str, str], moved: Mapping[str, str], beside: Callable[[], Awaitable[None]] | None = None
    ) -> None:
        """Replace the URLs of the shards, and place the `moved` namespaces. `beside` shares the transaction."""
        changed = replace(self.placements, urls=urls, shards={**self.placements.shards, **moved})
        await write_placements(self.at, changed, beside)
        await self.refresh()

    async def list_application_tables(self) -> list[str]:
        """Return the tables that aren't Loom's."""
        return list(await self.at.all("application_tables", lambda row: str(row[0])))

    async def check_rights(self) -> None:
        """Raise Invalid if a move would fail halfway here, while no shard serves its namespaces."""
        if tables := await self.at.all("unwritable_tables", lambda row: str(row[0])):
            raise Invalid(f"this role may not change {tables[0]}: use the URL of the database's owner")
        try:
            await self.at.number("count_standbys_behind", position=0)
            await self.at.number("wal_position")
        except asyncpg.PostgresError as error:
            if self.server.is_standby and isinstance(error, asyncpg.ObjectNotInPrerequisiteStateError):
                return  # only a primary has a position, but the right to ask was checked first
            if error.sqlstate.startswith(("08", "57")):  # the server is going away
                raise
            raise Invalid(
                f"the server of {self.name} doesn't show how far its standbys are ({error.message}), which a move must "
                "wait for: let this role use pg_current_wal_flush_lsn, pg_stat_replication and pg_replication_slots"
            ) from None

    async def wait_for_standbys(self, within_s: float) -> bool:
        """Return whether the connected standbys get all that is committed now, so that no failover undoes it."""
        position = await self.at.number("wal_position")

        async def have_it() -> bool:
            return not await self.at.number("count_standbys_behind", position=position)

        return bool(await poll(have_it, every_s=0.05, within_s=within_s))


Shards = Mapping[str, ShardDatabase]


@asynccontextmanager
async def open_database(url: str, *, locks: bool = True) -> AsyncIterator[ShardDatabase]:
    """Connect to a primary or a standby. Raises StoreUnavailable, also if a connection is lost in the block.

    The lock keeps migrations and other such commands out. It also proves that two URLs lead to different databases.
    """
    async with open_session(url) as connection:
        database = ShardDatabase(Statements(cast(Connection, connection)))
        if locks:
            await connection.execute(migrations.SQL["lift_time_limits"].text)
            await database.at.run("commit_durably")
            take_lock = partial(connection.fetchval, migrations.SQL["take_lock"].text)
            if not await poll(take_lock, every_s=0.1, within_s=LOCK_S):
                raise Invalid(
                    "two of the URLs lead to the same database, or another `loom shard` or `loom migrate` is running: "
                    "correct the URLs, or wait for that command"
                )
        await database.refresh()
        yield database


@asynccontextmanager
async def open_shards(urls: Sequence[str], *, new: str | None = None, settles: bool = False) -> AsyncIterator[Shards]:
    """Lock the primaries of all shards but the `new` one. Raises Invalid if the URLs are of any other databases.

    No other split may be under way, unless the caller `settles` a double claim.
    """
    async with AsyncExitStack() as opened:
        databases = [await opened.enter_async_context(open_database(url)) for url in urls]
        shards = {database.name: database for database in databases}
        for database in databases:
            if not settles and (others := [split.shard for split in database.unfinished if split.shard != new]):
                raise Invalid(f"the split to the shard {others[0]} isn't finished: repeat its command first")
            _check_member(database, shards, new)
        yield shards


def _check_member(database: ShardDatabase, shards: Shards, new: str | None) -> None:
    if database.server.is_standby:
        raise Invalid(f"--database names a standby of the shard {database.name}: pass its primary")
    if shards[database.name] is not database:
        raise Invalid(f"two of the databases are the shard {database.name}: pass only the one that its services use")
    if database.name == new:
        raise Invalid(f"--database names the shard {new}: choose another name, or pass it as --standby to continue")
    if missing := database.placements.urls.keys() - {*shards, new}:
        raise Invalid(f"every shard must learn of this change: add --database for {', '.join(sorted(missing))}")


def list_owners(shards: Shards, namespace: str) -> list[ShardDatabase]:
    """Return the shards that claim the namespace. After a restore there may be two, and during a move none."""
    return [shard for shard in shards.values() if shard.placements.is_here(namespace)]
