"""Two workers run a batch and its rerun on Postgres, while another tenant sends small orders."""

from __future__ import annotations

import asyncio
import re
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from statistics import median

import loom
from tests.fixtures.stack import running_stack
from tools.drills.batch.ledger import Effect, count_repeats, list_violations, parse_ledger
from tools.drills.batch.worker import PARTS_AT_ONCE, is_bad, order, pipeline
from tools.drills.findings import Findings
from tools.drills.waiting import wait_for
from tools.drills.workers import Worker, running_workers

PROGRAM = "tools.drills.batch.worker"
ID = "day1"
LIMIT, DEPLOYED_LIMIT = 20, 30  # of a part's map
EVERY_S = 0.5  # between two orders, and two looks at the progress
STALL_S = 120  # without progress, after which the drill fails
GROWTH_MAX = 1.25  # of the workers' peak memory, from the middle of the batch to its last tenth
BAD, UNREACHED = "bad items", "items that the outage has failed"
CONTROL = "negative control: violations after a part runs anew"


def run_course(folder: Path, items: int, part: int) -> Findings:
    """Run the batch, and print its figures."""
    findings = Findings((BAD, UNREACHED, CONTROL))

    async def run(url: str, workers: list[Worker]) -> None:
        async with loom.Client(url) as client:
            await Course(folder, client, workers, items, findings).run(part)

    with (
        running_stack(folder=folder) as stack,
        running_workers(folder, PROGRAM, *[(stack.url, LIMIT)] * 2) as workers,
    ):
        asyncio.run(run(stack.url, workers))
    return findings


class Course:
    """The faults come in the first fifth of the batch, so that the rest shows whether time and memory stay flat."""

    def __init__(
        self, folder: Path, client: loom.Client, workers: list[Worker], items: int, findings: Findings
    ) -> None:
        self._folder = folder
        self._client = client
        self._workers = workers
        self._items = items
        self._findings = findings
        self._killed_at = 0  # the number of effects by then
        self._why_s: list[float] = []

    async def run(self, part: int) -> None:
        await (await self._client.start(order)).result(timeout=STALL_S)
        await self._client.start(pipeline.options(id=ID, group="batch"), str(self._folder), self._items, part)
        async with self._sending_orders("the faults"):
            await self._cause_faults()
        async with self._sending_orders("the batch"):
            await self._measure()
            await self._client.result(ID, timeout=STALL_S)
        print(f"loom why: {_format_times(self._why_s)}")
        first = self._read_ledger()
        failed = await self._check_counts(first)
        async with self._sending_orders("the rerun"):
            await self._rerun(failed)
        self._findings.violations += self._list_violations(first)
        await (await self._client.start(pipeline, str(self._folder), 1, 1)).result(timeout=STALL_S)
        self._findings.counts[CONTROL] = len(self._list_violations(first))

    async def _cause_faults(self) -> None:
        await self._reach(0.05)
        (self._folder / "down").touch()
        await wait_for(self._has_unreached, STALL_S, EVERY_S)
        (self._folder / "down").unlink()
        await self._reach(0.1)
        self._workers[0].restart()
        self._killed_at = len(self._read_ledger())
        await self._reach(0.2)
        for worker in self._workers:
            await asyncio.to_thread(worker.stop)
            worker.words = worker.words[0], DEPLOYED_LIMIT
            worker.start()
        await self._reach(0.3)

    async def _has_unreached(self) -> bool:
        return any(each.step == "classify" for each in (await self._client.why(ID)).tally.causes)

    async def _measure(self) -> None:
        done, at, peaks = await self._reach(0), time.monotonic(), []
        for share in (0.5, 0.7, 0.9):
            before, since, done = done, at, await self._reach(share)
            at = time.monotonic()
            peaks.append(max(map(_read_peak_mib, self._workers)))
            print(
                f"at {done:,} items: {(done - before) / (at - since):.0f} items/s, a worker's peak is {peaks[-1]} MiB"
            )
        self._check(peaks[-1] <= GROWTH_MAX * peaks[0], f"the workers' memory has grown: {peaks} MiB")
        await self._reach(1)

    async def _reach(self, share: float) -> int:
        """Wait until `loom why` shows this share of the items as finished, and return their number."""
        most, since = 0, time.monotonic()
        while True:
            asked_at = time.monotonic()
            why = await self._client.why(ID)
            self._why_s.append(time.monotonic() - asked_at)
            if (done := why.tally.done + why.tally.failed if why.tally else 0) >= share * self._items:
                return done
            if done > most:
                most, since = done, asked_at
            assert asked_at - since < STALL_S, f"the batch makes no progress: {why.sentence}"
            await asyncio.sleep(EVERY_S)

    async def _check_counts(self, effects: list[Effect]) -> int:
        """Compare Loom's counts with the ledger, and return the number of failed items."""
        failed = set(range(self._items)) - {each.item for each in effects if each.step == "store"}
        bad, repeats = sum(map(is_bad, failed)), count_repeats(effects)
        self._findings.counts.update({BAD: bad, UNREACHED: len(failed) - bad, "steps repeated after the kill": repeats})
        tally = (await self._client.get(ID)).tally
        causes = {(each.step, each.error): each.count for each in tally.causes}
        wanted = {("download", "ValidationError"): bad, ("classify", "ConnectionError"): len(failed) - bad}
        self._check((tally.total, tally.failed, causes) == (self._items, len(failed), wanted), f"Loom counts {tally}")
        self._check(repeats <= PARTS_AT_ONCE * LIMIT, f"{repeats} steps ran again, more than were open at the kill")
        self._check(not count_repeats(effects[self._killed_at :]), "a step that began after the kill ran twice")
        return len(failed)

    async def _rerun(self, failed: int) -> None:
        """Rerun the batch, and kill a worker halfway."""
        (self._folder / "mended").touch()
        began_at, size = time.monotonic(), (self._folder / "ledger").stat().st_size
        preview = (await self._client.rerun(ID)).preview
        await wait_for(lambda: self._count_stored(size) >= failed / 2, STALL_S + self._items / 100, EVERY_S)
        self._workers[1].restart()
        await self._client.result(ID, timeout=STALL_S + self._items / 100)
        print(f"the rerun of {failed:,} items took {time.monotonic() - began_at:.0f} s")
        tally = (await self._client.get(ID)).tally
        self._check(preview.failed_items == failed, f"the preview counts {preview.failed_items} failed items")
        self._check((tally.done, tally.failed) == (self._items, 0), f"after the rerun, Loom counts {tally}")

    @asynccontextmanager
    async def _sending_orders(self, phase: str) -> AsyncIterator[None]:
        """Send orders at a fixed pace during the block. Then print how long they have waited for their step."""
        orders: list[asyncio.Task[float]] = []

        async def send() -> None:
            while True:
                orders.append(asyncio.create_task(self._time_order()))
                await asyncio.sleep(EVERY_S)

        sending = asyncio.create_task(send())
        try:
            yield
        finally:
            sending.cancel()
        print(f"waits of {len(orders)} orders during {phase}: {_format_times(await asyncio.gather(*orders))}")

    async def _time_order(self) -> float:
        sent_at = time.time()
        return await (await self._client.start(order.options(group="shop"))).result(timeout=STALL_S) - sent_at

    def _read_ledger(self) -> list[Effect]:
        return parse_ledger((self._folder / "ledger").read_text())

    def _count_stored(self, offset: int) -> int:
        with (self._folder / "ledger").open("rb") as ledger:
            ledger.seek(offset)
            return sum(line.startswith(b"store ") for line in ledger)

    def _list_violations(self, first: list[Effect]) -> list[str]:
        return list(list_violations(first, self._read_ledger()[len(first) :], self._items))

    def _check(self, holds: bool, violation: str) -> None:
        if not holds:
            self._findings.violations.append(violation)


def _read_peak_mib(worker: Worker) -> int:
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{worker.pid}/status").read_text())[0]) >> 10


def _format_times(seconds: list[float]) -> str:
    slow = sorted(seconds)[len(seconds) * 95 // 100]
    return f"median {median(seconds) * 1000:,.0f} ms, p95 {slow * 1000:,.0f} ms, longest {max(seconds) * 1000:,.0f} ms"
