"""The commands of the restore in docs/operate/failover.md, run as they are written, but for a database of any name."""

from __future__ import annotations

import asyncio
import io
import os
import re
import shlex
import subprocess
import tempfile
from pathlib import Path
from textwrap import dedent

from loom_cli.frame.command import connect
from loom_cli.running import run
from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import Postgres, locate

_SECTION = (ROOT / "docs/operate/failover.md").read_text("utf-8").partition("\n## Restore\n")[2]
RESTORE, MIGRATE, FINISH, DROP = map(dedent, re.findall(r"```shell\n(.*?)```", _SECTION, re.DOTALL))


async def restore_dump(server: Postgres, database: str, owner: str, dump: bytes) -> None:
    """Replace the database by the dump, migrate it, and drop the old one."""
    owner_url = server.database_url(database, owner)

    def adapt(block: str) -> str:
        return block.replace("DATABASE loom", f"DATABASE {database}").replace("loom_replaced", f"{database}_replaced")

    await run_shell(
        adapt(RESTORE).replace("loom_owner", owner), dump, ADMIN_URL=server.url, LOOM_DB_OWNER_URL=owner_url
    )
    await _run_loom(MIGRATE, owner_url)
    await run_shell(adapt(DROP), dump, ADMIN_URL=server.url)


async def finish_restore(owner_url: str) -> None:
    """Lock out the workers from before the restore."""
    await _run_loom(FINISH, owner_url)


async def run_shell(script: str, dump: bytes, **variables: str) -> None:
    """Run a script with Postgres' programs, in a folder that has `loom.dump`. Raises RuntimeError if a line fails."""
    path = f"{Path(locate('pg_restore')).parent}{os.pathsep}{os.environ['PATH']}"

    def run_in_folder() -> subprocess.CompletedProcess[str]:
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "loom.dump").write_bytes(dump)
            environ = {"PATH": path, **variables}
            return subprocess.run(["sh", "-ec", script], cwd=folder, env=environ, capture_output=True, text=True)

    if (done := await asyncio.to_thread(run_in_folder)).returncode:
        raise RuntimeError(f"the manual's commands failed: {done.stderr}")


async def _run_loom(line: str, owner_url: str) -> None:
    """Run a command of `loom` in this process, which is quicker."""
    output = io.StringIO()
    if await run([*shlex.split(line)[1:], "--database", owner_url], connect, output, output):
        raise RuntimeError(f"`{line.strip()}` failed: {output.getvalue()}")
