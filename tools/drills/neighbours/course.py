"""Harmful executions among healthy ones under `loom run`, which is restarted whenever it exits."""

from __future__ import annotations

import asyncio
import sqlite3
import time
from collections import Counter
from contextlib import closing, suppress
from pathlib import Path

import loom
from loom.ids import ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.parks import Message, MessageWait
from tests.fixtures.cli.processes import LOOM, environ, loom_dev
from tools.drills.neighbours import workflows
from tools.drills.neighbours.verdict import RUNS_MAX, End, Findings

CULPRITS = {
    "killer": "the step die ended its process: killed, signal 9",
    "busy_killer": "ended its process: killed, signal 9",
    "blocker": "step spin",
    "unreadable": "its worker failed at event 0 of the log",
    "stranger": "can't read what it waits for",
}
LOOK_S = 2.0


def run(
    folder: Path, *, healthy: int, parents: int, culprits: tuple[str, ...], seconds: float, alone: bool
) -> Findings:
    """Return the findings when nothing changes any more, a healthy step ran too often, or the time is over.

    If `alone` is False, nothing is quarantined and no step is suspected.
    """
    limits = {} if alone else {"LOOM_LIMITS_CLAIMS_WITHOUT_PROGRESS": "1000000"}
    with loom_dev(folder, **limits) as (_, output):
        course = Course(output["url"], folder, {name: CULPRITS[name] for name in culprits}, alone)
        return asyncio.run(course.run(healthy, parents, seconds))


class Course:
    """One run over the Loom at `url`, whose state is in `folder`."""

    def __init__(self, url: str, folder: Path, culprits: dict[str, str], alone: bool) -> None:
        self._url = url
        self._folder = folder
        self._culprits = culprits
        self._environ = environ(LOOM_URL=url, **({} if alone else {"NEIGHBOURS_TOGETHER": "1"}))
        self._crashes = 0
        self._began = time.monotonic()

    async def run(self, healthy: int, parents: int, seconds: float) -> Findings:
        """Start the executions, then the worker, and watch them."""
        async with loom.Client(self._url) as client:
            names = [f"healthy-{number}" for number in range(healthy)]
            names += [f"parent-{number}" for number in range(parents)]
            names[2:2] = self._culprits
            for name in names:
                await client.start(loom.workflow_ref(name.partition("-")[0]).options(id=name))
            if "unreadable" in self._culprits:
                self._write("UPDATE events SET payload = '{' WHERE head = ?", "unreadable")
            if "stranger" in self._culprits:
                await _park(client, "stranger")
                self._write("""UPDATE heads SET waits = '[{"id": "0", "weather": "dry"}]' WHERE head = ?""", "stranger")
            working = asyncio.create_task(self._work_forever())
            try:
                return await self._watch(client, names, seconds)
            finally:
                working.cancel()
                with suppress(asyncio.CancelledError):
                    await working

    def _write(self, statement: str, execution_id: str) -> None:
        """Damage the row of an execution, as a broken disk or a newer version of Loom might."""
        with closing(sqlite3.connect(self._folder / ".loom/event-store.db", timeout=30)) as database, database:
            (head,) = database.execute("SELECT head FROM heads WHERE execution_id = ?", (execution_id,)).fetchone()
            database.execute(statement, (head,))

    async def _work_forever(self) -> None:
        """Run `loom run`, and restart it whenever it exits."""
        words = [*LOOM, "run", workflows.__file__, "--lease", "5s"]
        with (self._folder / "worker.log").open("wb") as log:
            while True:
                worker = await asyncio.create_subprocess_exec(
                    *words, cwd=self._folder, env=self._environ, stdout=log, stderr=log
                )
                try:
                    await worker.wait()
                finally:
                    with suppress(ProcessLookupError):
                        worker.kill()
                    await worker.wait()
                self._crashes += 1

    async def _watch(self, client: loom.Client, names: list[str], seconds: float) -> Findings:
        while True:
            await asyncio.sleep(LOOK_S)
            findings = await self._look(client, names)
            if findings.are_settled or findings.most_runs > RUNS_MAX or findings.seconds > seconds:
                return findings

    async def _look(self, client: loom.Client, names: list[str]) -> Findings:
        begun = self._folder / "begun"
        heads = await client.store.ask(c.ListExecutions(namespace=Namespace("default"), limit=1_000))
        ends = {head.execution_id: End(head.display_status) for head in heads.items if head.execution_id in names}
        return Findings(
            ends=ends | {name: await _explain(client, name) for name in self._culprits},
            runs=Counter(begun.read_text().splitlines() if begun.exists() else ()),
            culprits=self._culprits,
            crashes=self._crashes,
            seconds=time.monotonic() - self._began,
        )


async def _explain(client: loom.Client, name: str) -> End:
    why = await client.store.ask(c.ReadWhy(namespace=Namespace("default"), execution_id=ExecutionId(name)))
    return End(why.head.display_status, why.sentence)


async def _park(client: loom.Client, name: str) -> None:
    """Claim it and wait for a message that nobody sends."""
    head = await client.get(name)
    claim = c.Claim(
        namespace=head.namespace,
        execution_id=head.execution_id,
        incarnation=head.incarnation,
        token=head.token,
        grant_secret=GrantSecret("n" * 32),
        owner="neighbours",
        ttl_ms=60_000,
    )
    own = (await client.store.ask(claim)).credential
    park = c.Park(
        namespace=head.namespace,
        execution_id=head.execution_id,
        credential=own,
        batch_id="park",
        waits=(MessageWait(id="0", message=Message(name="never")),),
    )
    await client.store.ask(park)
