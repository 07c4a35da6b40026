"""`loom shard split`: its plan, its progress, and its new attempts while a server is down."""

from __future__ import annotations

import asyncio
import time
from argparse import Namespace
from collections.abc import Sequence

from loom.errors import Invalid, StoreUnavailable
from loom.variables import drop_login
from loom_cli.commands.shard.readiness import check_event_stores, list_retention_warnings
from loom_cli.frame.output import Output, TableBlock, TextBlock
from loom_event_store.postgres.shard_databases import ShardDatabase, open_database, open_shards
from loom_event_store.postgres.splits import Plan, Splitter, abort_split, locate_source
from loom_servicekit.database.connecting import connect

RETRY_S = 0.5
TABLES_SHOWN = 20

EFFECTS = """
These namespaces move from {source} to {shard}, at {url}.
- Their calls wait until the standby is promoted. {promoter}
- Their running steps may run again, as after a failover.
- A message over REST is refused if it names a sender whose namespace is on another shard.
- Afterwards, each database deletes the rows that the other keeps."""


class SplitCommand:
    """One run of the command."""

    def __init__(self, args: Namespace, databases: Sequence[str], output: Output) -> None:
        self._args = args
        self._databases = databases
        self._output = output
        self._plan = Plan(
            namespaces=frozenset(args.namespaces), shard=args.to, url=args.shard_url, main_url=args.main_url
        )
        self._wait_s = args.wait / 1000
        self._running: Splitter | None = None

    async def split(self) -> None:
        """Print the plan, or split. If an error or Ctrl-C leaves the namespaces unavailable, warn of that."""
        try:
            await self._attempt_patiently()
        finally:
            if self._running and self._running.is_switching:
                names = " ".join(self._args.namespaces)
                self._output.warn(f"no shard serves {names} until you repeat this command, or abort the split")

    async def _attempt_patiently(self) -> None:
        """Once the split has begun, wait for a server that is lost. Some providers restart a standby to promote it."""
        deadline = None
        while True:
            try:
                return await self._attempt()
            except StoreUnavailable as error:
                if self._running is None or (deadline and time.monotonic() > deadline):
                    raise
                if deadline is None:
                    deadline = time.monotonic() + self._wait_s
                    self._output.warn(f"{error}; trying again")
            await asyncio.sleep(RETRY_S)

    async def _attempt(self) -> None:
        plan, output = self._plan, self._output
        async with open_shards(self._databases, new=plan.shard) as shards, open_database(self._args.standby) as copy:
            splitter = Splitter(plan, shards, copy, report=output.say, wait_s=self._wait_s)
            for database in () if splitter.has_given else (splitter.source, copy):
                await database.check_rights()
            if not (splitter.has_given or self._running or self._args.no_check):
                await check_event_stores(splitter.urls, copy, plan.shard)
            if not self._args.yes:
                await self._show_plan(splitter, copy)
                return output.say("this was only the plan: add --yes to split")
            if plan.shard not in splitter.source.splits and not output.json:
                await self._show_plan(splitter, copy)
            self._running = splitter
            await splitter.run()
        show_owner(output, plan.shard, self._args.namespaces)
        for warning in (
            () if self._args.no_check else await list_retention_warnings(splitter.urls[splitter.source.name])
        ):
            output.warn(warning)

    async def _show_plan(self, splitter: Splitter, copy: ShardDatabase) -> None:
        plan, source = self._plan, splitter.source
        counts = {name: await source.count_executions(name) for name in sorted(plan.namespaces)}
        promoter = "This command promotes it." if copy.server.may_promote else "Promote it when this command asks you."
        facts = {"source": source.name, "shard": plan.shard, "url": drop_login(plan.url)}
        rows = tuple((name, f"{each['executions']:,}", f"{each['open']:,}") for name, each in counts.items())
        tables = await source.list_application_tables()
        self._output.result(
            {**facts, "namespaces": counts, "promotes": copy.server.may_promote, "application_tables": tables},
            TableBlock(("namespace", "executions", "open"), rows),
            TextBlock(EFFECTS.format(**facts, promoter=promoter)),
        )
        for name in (name for name, each in counts.items() if not each["executions"]):
            self._output.warn(f"{name} has no executions: check its spelling")
        if tables:
            self._output.warn(
                f"{plan.shard} keeps a copy of {len(tables)} tables that aren't Loom's, and never updates them "
                f"({', '.join(tables[:TABLES_SHOWN])}): keep your application on {source.name}, and drop the copies"
            )
        if source.server.hides_standbys:
            self._output.warn("this role can only wait for other standbys if they have a slot: grant it pg_monitor")

    async def abort(self) -> None:
        """Take the namespaces back. Raises Invalid while the standby exists, unless it never got them."""
        async with open_shards(self._databases, new=self._plan.shard) as shards:
            source = locate_source(self._plan, shards)
            if source and source.splits[self._plan.shard].stage != "planned" and await _exists(self._args.standby):
                raise Invalid("the standby still responds: finish the split, or destroy the standby first")
            owner = await abort_split(self._plan, shards, accepts_loss=self._args.accept_loss)
        show_owner(self._output, owner, self._args.namespaces)


def show_owner(output: Output, shard: str, namespaces: Sequence[str]) -> None:
    """Print the result of a move."""
    output.value({"shard": shard, "namespaces": namespaces}, f"the shard {shard} has {' '.join(namespaces)}")


async def _exists(database_url: str) -> bool:
    """Return whether a server responds, if only to reject the password."""
    try:
        (await connect(database_url)).terminate()
    except StoreUnavailable as error:
        return "unreachable" not in error.extensions
    return True
