"""One scene's processes, its load, and the verdict on its ledger. All settings are the defaults."""

from __future__ import annotations

import asyncio
import shlex
import shutil
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Any

import loom
from loom.errors import LoomError
from tests.fixtures.cli.processes import environ
from tests.fixtures.ports import keepable_ports
from tools.drills.machine import program
from tools.drills.waiting import is_set_within, wait_for

ORDERS_PER_S = 4
START_S = 60
RECOVERY_S = 90  # after a fault; a lost worker's lease takes 60 s of it
LOOM = (sys.executable, "-m", "loom_cli")


class Site:
    """A folder with the program and its ledger. `packages`: the PYTHONPATH of a release, or empty for today's.

    Everything that the site starts ends with `opened`.
    """

    def __init__(self, folder: Path, packages: str, opened: AsyncExitStack) -> None:
        self.folder = folder
        self.opened = opened
        self.counts: Counter[str] = Counter()
        self.violations: list[str] = []
        self.orders: list[str] = []
        """The ids of the orders whose start was acknowledged."""
        self.url = f"http://127.0.0.1:{keepable_ports(1)[0]}"
        self._packages = packages
        self._numbers = count(1)
        folder.mkdir()
        shutil.copy(program.__file__, folder)
        (folder / "ledger").touch()

    def check(self, holds: object, violation: str) -> None:
        """Record the violation unless the claim holds."""
        if not holds:
            self.violations.append(violation)

    # Processes.

    def spawn(self, log: str, words: Sequence[str], variables: Mapping[str, str] = {}, **options: Any) -> Any:
        """Start a process. Its output goes to the file `log`, unless `options` redirect it."""
        given = environ(PYTHONPATH=self._packages, LOOM_URL=self.url, XDG_STATE_HOME=str(self.folder), **variables)
        with (self.folder / f"{log}.log").open("ab") as file:
            process = subprocess.Popen(words, cwd=self.folder, env=given, **{"stdout": file, "stderr": file} | options)
        self.opened.callback(kill, process)
        return process

    def read_log(self, log: str) -> str:
        return (self.folder / f"{log}.log").read_text("utf-8", "replace")

    async def serve(self, *words: str, variables: Mapping[str, str] = {}) -> subprocess.Popen[bytes]:
        """Start `loom dev`, and wait until it responds."""
        server = self.spawn("server", [*LOOM, "dev", "--port", self.url.rpartition(":")[2], *words], variables)
        await self.connect()
        return server

    async def connect(self) -> None:
        """Open `client`, and wait until Loom responds at `url`."""
        self.client = await self.opened.enter_async_context(loom.Client(self.url))

        async def responds() -> bool:
            with suppress(LoomError):
                return [head async for head in self.client.list(workflow="none")] == []
            return False

        assert await wait_for(responds, START_S, every_s=0.2), "Loom doesn't respond"

    def work(self, *, before: Sequence[str] = (), variables: Mapping[str, str] = {}, **options: Any) -> Any:
        """Start a worker. `before`: a program that starts it."""
        return self.spawn("workers", [*before, *LOOM, "run", "program.py"], variables, **options)

    async def command(self, *words: str) -> str:
        """Run a command of Loom, and return all that it has printed."""
        process = self.spawn("commands", [*LOOM, *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        output: str = (await asyncio.to_thread(process.communicate))[0]
        with (self.folder / "commands.log").open("a") as log:
            log.write(f"$ loom {shlex.join(words)}\n{output}\n")
        return output

    async def follow_advice(self, output: str, verb: str) -> bool:
        """Run the first command with this verb that the output suggests. Return False if there is none."""
        for line in output.splitlines():
            if f"loom {verb} " in line:
                await self.command(*shlex.split(line[line.index(f"loom {verb} ") :], comments=True)[1:])
                return True
        return False

    # The load.

    async def start(self, workflow: Any, *arguments: Any) -> str:
        """Start an execution whose first argument is its id, and return that id."""
        id = f"{workflow.name}-{next(self._numbers)}"
        await self.client.start(workflow.options(id=id), id, *arguments)
        return id

    async def order(self, sleep_s: float = 1) -> str:
        """Start an order, and return its id."""
        id = await self.start(program.order, sleep_s)
        self.orders.append(id)
        return id

    @asynccontextmanager
    async def load(self) -> AsyncIterator[None]:
        """Start orders during the block. One whose start fails isn't judged."""
        stopping = asyncio.Event()

        async def keep_ordering() -> None:
            while not await is_set_within(stopping, 1 / ORDERS_PER_S):
                with suppress(LoomError):
                    await self.order()

        ordering = asyncio.create_task(keep_ordering())
        try:
            yield
        finally:
            stopping.set()
            await ordering

    async def read_status(self, id: str) -> str:
        """Return the execution's status, or the code of the error."""
        try:
            return (await self.client.get(id)).display_status
        except LoomError as error:
            return error.code

    async def await_status(self, id: str, *statuses: str, within_s: float = RECOVERY_S) -> bool:
        """Return whether the execution gets one of these statuses in time."""

        async def has_status() -> bool:
            return await self.read_status(id) in statuses

        return await wait_for(has_status, within_s, every_s=0.2)

    # The verdict.

    def read_ledger(self) -> defaultdict[tuple[str, str], list[str]]:
        """Return the idempotency keys of the effects, by effect and id."""
        keys: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
        for line in (self.folder / "ledger").read_text().splitlines():
            effect, id, key = line.split()
            keys[effect, id].append(key)
        return keys

    async def await_orders(self) -> None:
        """Wait until each order has ended or is blocked, but no longer than a recovery may take."""
        await wait_for(lambda: self._have_ended(self.orders), RECOVERY_S, every_s=1)

    async def judge_orders(self, *, has_crashed: bool = False, may_fail: bool = False) -> None:
        """Check that each order completes, with one charge and one parcel.

        After a crash, a step that was running may run again, but only with the same idempotency key. With
        `may_fail`, an order may fail instead, without a parcel and with the money back.
        """
        await self.await_orders()
        statuses = {id: await self.read_status(id) for id in self.orders}
        ledger, wrong = self.read_ledger(), []
        for id, status in statuses.items():
            keys = [ledger[effect, id] for effect in ("charge", "ship", "refund")]
            charges, parcels, refunds = (len(set(each) if has_crashed else each) for each in keys)
            if may_fail and status == "failed":
                is_right = parcels == 0 and charges <= refunds <= 1
            else:
                is_right = status in ("completed", "deleted") and (charges, parcels, refunds) == (1, 1, 0)
            if not is_right:
                wrong.append(f"{id} is {status} with {charges} charges, {parcels} parcels and {refunds} refunds")
        self.counts["orders"] = len(self.orders)
        self.check(self.orders, "no order was started")
        self.check(not wrong, f"{len(wrong)} of {len(self.orders)} orders are wrong: {'; '.join(wrong[:2])}")

    async def judge_jobs(self, ids: Sequence[str], *, may_fail: bool = False) -> None:
        """Check that each job completes with one effect. With `may_fail`, it may fail without any instead."""
        await wait_for(lambda: self._have_ended(ids), RECOVERY_S, every_s=1)
        allowed = [("completed", 1), ("failed", 0)] if may_fail else [("completed", 1)]
        wrong = []
        for id in ids:
            status = await self.read_status(id)
            effects = len(self.read_ledger()[id.partition("-")[0], id])
            if (status, effects) not in allowed:
                wrong.append(f"{id} is {status} with {effects} effects")
        self.counts["jobs"] += len(ids)
        self.check(not wrong, f"{len(wrong)} of {len(ids)} jobs are wrong: {'; '.join(wrong[:2])}")

    async def _have_ended(self, ids: Sequence[str]) -> bool:
        for id in reversed(ids):
            if await self.read_status(id) in ("pending", "runnable", "running", "parked"):
                return False
        return True


def kill(process: subprocess.Popen[Any]) -> None:
    """Kill a process that the drill has started, and wait for its end."""
    with process:
        process.kill()
