"""Real servers that follow each other behind one address: by a promotion, by `pg_upgrade` or by a restored dump."""

from __future__ import annotations

import asyncio
import subprocess
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from signal import SIGQUIT

from tests.fixtures.postgres import (
    FAST,
    Postgres,
    account_options,
    free_port,
    initialised_folder,
    locate,
    start_postgres,
    stop_postgres,
)
from tools.drills.failover.address import Address, address_of
from tools.drills.failover.manual import restore_dump
from tools.drills.failover.standby import Pair, streaming_standby


class Servers:
    """The current primary. A promotion or restore loses what it wrote after the standby or dump was made."""

    def __init__(self, stack: AsyncExitStack, primary: Postgres, address: Address) -> None:
        self.primary = primary
        self._stack = stack
        self._address = address

    def url(self, database: str, user: str) -> str:
        """Return a URL that always leads to the current primary."""
        return f"postgresql://{user}@127.0.0.1:{self._address.port}/{database}"

    async def cut_off_standby(self) -> Pair:
        """Start a standby, let it catch up and disconnect it."""
        pair = Pair(self.primary, self._stack.enter_context(streaming_standby(self.primary, FAST)))
        await pair.await_shipped()
        await pair.disconnect()
        return pair

    async def promote(self, pair: Pair) -> None:
        """Kill the primary and promote the standby."""
        pair.kill_primary()
        await pair.promote()
        self._switch(pair.standby)

    async def upgrade(self) -> None:
        """Move the data to a new cluster with `pg_upgrade`."""
        stop_postgres(self.primary)
        assert self.primary.folder is not None
        data = self._stack.enter_context(initialised_folder())
        programs = Path(locate("pg_upgrade")).parent
        clusters = ["-b", programs, "-B", programs, "-d", self.primary.folder / "data", "-D", data, "-U", "postgres"]
        ports = ["-p", str(free_port()), "-P", str(free_port())]
        await _run(locate("pg_upgrade"), *clusters, *ports, "--no-sync", "--jobs=2", cwd=data.parent)
        self._switch(_start(self._stack, data))

    async def dump(self, database: str) -> bytes:
        """Return a dump of the database."""
        return await _run(locate("pg_dump"), "--format=custom", self.primary.database_url(database))

    async def restore(self, database: str, owner: str, dump: bytes) -> None:
        """Replace the database by a dump, with the commands of the manual. The restore isn't finished yet."""
        self._switch(self.primary)  # the services stop
        await restore_dump(self.primary, database, owner, dump)

    def _switch(self, primary: Postgres) -> None:
        self.primary = primary
        self._address.lead_to(primary.port)


@asynccontextmanager
async def running_servers() -> AsyncIterator[Servers]:
    """Start the first primary, and stop all servers at the end."""
    async with AsyncExitStack() as stack:
        primary = _start(stack, stack.enter_context(initialised_folder()))
        yield Servers(stack, primary, await stack.enter_async_context(address_of(primary.port)))


def _start(stack: AsyncExitStack, data: Path) -> Postgres:
    server = start_postgres(data.parent, FAST)
    stack.callback(stop_postgres, server, SIGQUIT)
    return server


async def _run(*command: str | Path, stdin: bytes = b"", cwd: Path = Path("/")) -> bytes:
    done = await asyncio.to_thread(
        subprocess.run, command, input=stdin, cwd=cwd, capture_output=True, **account_options()
    )
    assert done.returncode == 0, (done.stdout[-2000:] + done.stderr).decode(errors="replace")
    return done.stdout
