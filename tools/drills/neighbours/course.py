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
from loom_cli.frame.output import Output, TableBlock
from tests.fixtures.cli.processes import loom_dev
from tools.drills.findings import Findings
from tools.drills.neighbours import workflows
from tools.drills.neighbours.verdict import RUNS_MAX, End, Evidence
from tools.drills.waiting import wait_for
from tools.drills.workers import Worker, running_workers

CULPRITS = {
    "killer": "the step die ended its process: killed, signal 9",
    "busy_killer": "ended its process: killed, signal 9",
    "blocker": "step spin",
    "unreadable": "its worker failed at event 0 of the log",
    "stranger": "can't read what it waits for",
}
LOOK_S = 2.0
SECONDS = 480  # limit; a run ends when nothing changes any more, after about two minutes
CONTROL = "negative control: harms without a quarantine"


def run_course(folder: Path) -> Findings:
    """Check that the quarantine protects every healthy execution, and that they suffer without it."""
    harms = {}
    for title, alone in (("With a quarantine", True), ("Without a quarantine", False)):
        (place := folder / title.partition(" ")[0].lower()).mkdir()
        evidence = run(place, healthy=50, parents=10, culprits=tuple(CULPRITS), seconds=SECONDS, alone=alone)
        Output().result(None, _draw(evidence, title))
        harms[alone] = evidence.list_harms()
    return Findings((CONTROL,), Counter({CONTROL: len(harms[False])}), harms[True])


def _draw(evidence: Evidence, title: str) -> TableBlock:
    """Return a table with a row for the healthy executions and one for each harmful one."""
    healthy = len(evidence.healthy)
    rows = [(f"{healthy} healthy", f"{evidence.completed} completed", f"a step ran at most {evidence.most_runs} times")]
    rows += [(name, evidence.ends[name].shown, evidence.ends[name].why) for name in evidence.culprits]
    caption = f"{title}: {evidence.seconds:.0f} s, {evidence.crashes} crashes"
    return TableBlock(("execution", "state", "why"), tuple(rows), caption)


def run(
    folder: Path, *, healthy: int, parents: int, culprits: tuple[str, ...], seconds: float, alone: bool
) -> Evidence:
    """Return the evidence when nothing changes any more, a healthy step ran too often, or the time is over.

    If `alone` is False, nothing is quarantined and no step is suspected.
    """
    limits = {} if alone else {"LOOM_LIMITS_CLAIMS_WITHOUT_PROGRESS": "1000000"}
    variables = {"NEIGHBOURS_BEGUN": str(folder / "begun")} | ({} if alone else {"NEIGHBOURS_TOGETHER": "1"})
    with loom_dev(folder, **limits) as (_, output):
        words = ["run", workflows.__file__, "--url", output["url"], "--lease", "5s"]
        with running_workers(folder, "loom_cli", words, start=False, variables=variables) as (worker,):
            course = Course(output["url"], folder, {name: CULPRITS[name] for name in culprits}, worker)
            return asyncio.run(course.run(healthy, parents, seconds))


class Course:
    """One run over the Loom at `url`, whose state is in `folder`."""

    def __init__(self, url: str, folder: Path, culprits: dict[str, str], worker: Worker) -> None:
        self._url = url
        self._folder = folder
        self._culprits = culprits
        self._worker = worker
        self._crashes = 0
        self._began = time.monotonic()

    async def run(self, healthy: int, parents: int, seconds: float) -> Evidence:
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
        while True:
            self._worker.start()
            await wait_for(lambda: not self._worker.runs)
            self._crashes += 1

    async def _watch(self, client: loom.Client, names: list[str], seconds: float) -> Evidence:
        while True:
            await asyncio.sleep(LOOK_S)
            evidence = await self._look(client, names)
            if evidence.are_settled or evidence.most_runs > RUNS_MAX or evidence.seconds > seconds:
                return evidence

    async def _look(self, client: loom.Client, names: list[str]) -> Evidence:
        begun = self._folder / "begun"
        heads = await client.store.ask(c.ListExecutions(namespace=Namespace("default"), limit=1_000))
        ends = {head.execution_id: End(head.display_status) for head in heads.items if head.execution_id in names}
        return Evidence(
            ends=ends | {name: await _explain(client, name) for name in self._culprits},
            runs=Counter(begun.read_text().splitlines() if begun.exists() else ()),
            culprits=self._culprits,
            crashes=self._crashes,
            seconds=time.monotonic() - self._began,
        )


async def _explain(client: loom.Client, name: str) -> End:
    """Prefer the reason of a block to the sentence, which only names the audit's finding once there is one."""
    why = await client.store.ask(c.ReadWhy(namespace=Namespace("default"), execution_id=ExecutionId(name)))
    blocks = [f"{name} {reason.text}." for reason in why.reasons if reason.code == "blocked"]
    return End(why.head.display_status, " ".join(blocks) or why.sentence)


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
