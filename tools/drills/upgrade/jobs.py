"""An upgrade of jobs on Postgres under load and its rollback, without services or Kafka, as the upgrade page has it."""

from __future__ import annotations

import asyncio
import subprocess
import sys
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable
from pathlib import Path

import loom
from loom.kernel import calls as c
from loom.kernel.model.gates import NEWEST_RULES, QUIET_MS
from tests.fixtures.cli.processes import environ
from tests.fixtures.postgres import Postgres, running_postgres
from tools.drills.findings import Findings
from tools.drills.upgrade.clocks import advance_database
from tools.drills.upgrade.course import list_faults
from tools.drills.upgrade.jobs_program import ACCEPTED, CALLED, DONE, RATE
from tools.drills.upgrade.releases import Release
from tools.drills.waiting import wait_for

PROGRAM = str(Path(__file__).with_name("jobs_program.py"))
LOOM = ("-m", "loom_cli")
JOBS = 20  # in each phase, for each pair of a web process and a worker
PHASE_S = 120.0
WINDOW_S = 10  # in which the rate is checked; in a shorter one, a late call would count against the next permits
PAIRS = [(web, worker) for web in ("old-web", "new-web") for worker in ("old-worker", "new-worker")]


def upgrade_jobs(release: Release, folder: Path, say: Callable[[str], None]) -> Findings:
    """Run the course on a database of its own. The logs and ledgers are in `folder`."""
    with running_postgres() as server:
        course = _Upgrade(release, folder, server, say)
        try:
            asyncio.run(course.go_through())
        except TimeoutError as error:
            course.violations.append(str(error))
        finally:
            course.kill()
    return course.check_ledgers()


class _Upgrade:
    """Web processes and workers on one database. A process whose name begins with `old` runs the release."""

    def __init__(self, release: Release, folder: Path, server: Postgres, say: Callable[[str], None]) -> None:
        self._release = release
        self._folder = folder
        self._server = server
        self._database = asyncio.run(server.create_database())
        self._url = server.database_url(self._database)
        self._say = say
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self.violations: list[str] = []
        for ledger in (ACCEPTED, DONE, CALLED):
            (folder / ledger).touch()

    async def go_through(self) -> None:
        """Raises TimeoutError if a phase doesn't end."""
        old_to_old, old_to_new, new_to_old, new_to_new = PAIRS
        await self._run("old-migrate", "migrate", "--embedded", f"--database={self._url}")
        self._start("old-worker", *LOOM, "run", PROGRAM)
        self._start("old-web", PROGRAM)
        await self._see("running only the release", old_to_old)

        await self._run("new-migrate", "migrate", "--embedded")
        await self._see("running only the release, on the migrated database", old_to_old)

        self._start("new-worker", *LOOM, "run", PROGRAM)
        await self._see("running workers of both versions", old_to_old, old_to_new)
        self._start("new-web", PROGRAM)
        await self._see("running web processes of both versions, too", new_to_old, new_to_new)

        await self._stop("old-worker")
        await self._see("running without the release's worker, which has led", old_to_new, new_to_new)
        await self._stop("old-web")
        await self._see("running only today's version", new_to_new)

        # The clock may only jump while nothing runs, or leases would expire.
        await self._stop("new-web")
        await self._finish_jobs()
        if await self._is_gate_on():
            self.violations.append("the gate was on just after the release's last process had stopped")
        self._say("moving the clock, and waiting for the gate to turn on by itself")
        await advance_database(self._server, self._database, QUIET_MS // 1000)
        await self._await("turning on the gate", self._is_gate_on)

        self._start("old-web", PROGRAM)
        await self._see("rolling back only the application, with the gate on", old_to_new)

        await self._run("new-features", "features", "off", NEWEST_RULES)
        self._start("old-worker", *LOOM, "run", PROGRAM)
        await self._see("rolling back the workers, too", old_to_old)
        await self._stop("old-web")
        await self._finish_jobs()
        await self._stop("new-worker")
        await self._stop("old-worker")

    def check_ledgers(self) -> Findings:
        """Each accepted job must have run once. No process is killed, so nothing may repeat."""
        runs = Counter((web, number) for web, number, _ in self._read(DONE))
        names = {pair: "jobs of the {} on the {}".format(*pair) for pair in PAIRS}
        violations = [
            *self.violations,
            *(f"job {number} of the {web} never ran" for web, number in self._list_lost()),
            *(f"job {number} of the {web} ran {times} times" for (web, number), times in runs.items() if times > 1),
            *self._list_excesses(),
            *list_faults(self._folder),
        ]
        counts = Counter({names[pair]: number for pair, number in self._count_pairs().items()})
        return Findings(tuple(names.values()), counts, violations)

    def _list_excesses(self) -> list[str]:
        """The workers of both versions must keep the rate together."""
        times = sorted(float(at) for at, _ in self._read(CALLED))
        most = max((bisect_left(times, at + WINDOW_S) - first for first, at in enumerate(times)), default=0)
        workers = Counter(worker for _, worker in self._read(CALLED))
        self._say(f"calls at a rate of {RATE} a second: {dict(workers)}, and at most {most} in {WINDOW_S} s")
        return [f"{most} calls in {WINDOW_S} s have exceeded the rate"] if most > RATE * (WINDOW_S + 1) else []

    def kill(self) -> None:
        """End the processes that a failed course has left."""
        for process in self._running.values():
            process.kill()
            process.wait()

    def _start(self, name: str, *words: str) -> None:
        variables = environ(LOOM_URL=self._url, UPGRADE_NAME=name)
        if name.startswith("old"):
            variables["PYTHONPATH"] = self._release.python_path
        with (self._folder / f"{name}.log").open("a") as log:
            command = [sys.executable, *words]
            self._running[name] = subprocess.Popen(command, env=variables, cwd=self._folder, stdout=log, stderr=log)

    async def _wait_for_exit(self, name: str) -> int:
        await self._await(f"waiting for the exit of {name}", lambda: self._running[name].poll() is not None)
        return self._running.pop(name).returncode

    async def _expect_success(self, name: str) -> None:
        if code := await self._wait_for_exit(name):
            self.violations.append(f"{name} has exited with code {code}")

    async def _run(self, name: str, *words: str) -> None:
        self._start(name, *LOOM, *words)
        await self._expect_success(name)

    async def _stop(self, name: str) -> None:
        self._running[name].terminate()
        await self._expect_success(name)

    async def _finish_jobs(self) -> None:
        await self._await("finishing the accepted jobs", lambda: not self._list_lost())

    async def _is_gate_on(self) -> bool:
        async with loom.Client(self._url) as client:
            return NEWEST_RULES in (await client.store.ask(c.ReadStore())).features

    async def _see(self, phase: str, *pairs: tuple[str, str]) -> None:
        self._say(phase)
        before = self._count_pairs()
        await self._await(phase, lambda: all(self._count_pairs()[pair] >= before[pair] + JOBS for pair in pairs))

    async def _await(self, phase: str, look: Callable[[], object]) -> None:
        if not await wait_for(look, PHASE_S, every_s=0.5):
            raise TimeoutError(f"{phase} has taken more than {PHASE_S:g} s")

    def _read(self, ledger: str) -> list[tuple[str, ...]]:
        *whole, _ = (self._folder / ledger).read_text().split("\n")
        return [tuple(line.split()) for line in whole]

    def _count_pairs(self) -> Counter[tuple[str, str]]:
        return Counter((web, worker) for web, _, worker in self._read(DONE))

    def _list_lost(self) -> list[tuple[str, ...]]:
        done = {run[:2] for run in self._read(DONE)}
        return [job for job in self._read(ACCEPTED) if job not in done]
