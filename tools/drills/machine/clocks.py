"""Scenes in which the store's clock jumps. libfaketime only changes what the drill's own processes see."""

from __future__ import annotations

import asyncio
import os
import re
import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from unittest.mock import patch

import loom
from loom.kernel import calls as c
from tests.fixtures.postgres import FAST, Postgres, initialised_folder, make_server_folder, started_postgres
from tools.drills.failover.standby import Pair, streaming_standby
from tools.drills.machine import program
from tools.drills.machine.site import Site, kill
from tools.drills.upgrade.clocks import shift_clock
from tools.drills.waiting import wait_for

JUMP_S = 45  # longer than retention takes to look at the clock
SETTLE_S = 3  # libfaketime reads its file once a second
HOUR_S = 3_600
TICK_S = 2


class FakeClock:
    """The clock of the processes that have `variables`."""

    def __init__(self, site: Site) -> None:
        self._file = site.opened.enter_context(make_server_folder()) / "offset"  # which Postgres's account may read
        self.variables = shift_clock("+0") | {
            "FAKETIME_TIMESTAMP_FILE": str(self._file),
            "FAKETIME_CACHE_DURATION": "1",
        }
        del self.variables["FAKETIME"]
        self.set("+0")

    def set(self, offset: str) -> None:
        draft = self._file.with_suffix(".new")
        draft.write_text(offset)
        draft.chmod(0o644)
        draft.replace(self._file)

    async def jump(self, offset: str) -> None:
        """Set the clock, and wait until all processes have noticed."""
        self.set(offset)
        await asyncio.sleep(SETTLE_S)

    @contextmanager
    def inherited(self) -> Iterator[None]:
        """Give this clock to the servers that start in the block."""
        with patch.dict(os.environ, self.variables):
            yield


# SQLite.


async def boot_behind(site: Site) -> None:
    """The machine boots with its clock 400 days behind, and NTP corrects it."""
    clock = FakeClock(site)
    server = await site.serve(variables=clock.variables)
    site.work()
    history = await _make_history(site)
    sleeper = await _start_sleeper(site)
    kill(server)
    clock.set("-400d")
    await site.serve(variables=clock.variables)

    async with site.load():
        await _await_first_sweep(site)
        await clock.jump("+0")
        await asyncio.sleep(JUMP_S - 10)
    await _judge_history(site, history)
    site.check(await site.read_status(sleeper) == "parked", "the correction has ended a sleep of an hour")
    await site.command("resume", sleeper, "--wake", "sleep")
    await site.judge_orders()


async def reset_files(site: Site) -> None:
    """The machine's clock was 20 days ahead. The operator follows the doctor's advice."""
    clock = FakeClock(site)
    server = await site.serve(variables=clock.variables)
    site.work()
    async with site.load():
        await clock.jump("+20d")
        await clock.jump("+0")
    await site.judge_orders()
    sleeper = await _start_sleeper(site)

    reset = re.search("UPDATE clock[^`]*", await site.command("doctor", "--json"))
    site.check("lengthens open sleeps" in site.read_log("server"), "the server hasn't warned of its clock")
    if reset is None:
        return site.check(False, "the doctor doesn't explain the reset")
    kill(server)
    for file in (site.folder / ".loom").glob("*.db"):
        with closing(sqlite3.connect(file)) as connection, connection:
            connection.execute(reset[0])
    await site.serve()
    site.check(reset[0] not in await site.command("doctor", "--json"), "the reset hasn't helped")
    async with site.load():
        await _repair(site, [sleeper])
    return await site.judge_orders()


# Postgres.


async def put_postgres_ahead(site: Site) -> None:
    """Postgres is a year ahead for 45 seconds, and a worker dies meanwhile."""
    clock, worker = await _serve_on_postgres(site)
    history = await _make_history(site)
    limits = Limited(site)
    await limits.begin()

    async with site.load():
        await _await_first_sweep(site)
        await clock.jump("+365d")
        await limits.use()
        await asyncio.sleep(JUMP_S - 2 * SETTLE_S)
        sleeper = await _start_sleeper(site)
    await limits.await_mails()
    await site.await_status(site.orders[-1], "parked", "completed")
    worker.terminate()
    await wait_for(lambda: worker.poll() is not None)
    await clock.jump("+0")

    waiting = await site.order()
    reasons = (await site.client.why(waiting)).reasons
    site.check("no-worker" in [reason.code for reason in reasons], "the dead worker looks alive")
    site.work()
    async with site.load():
        await _repair(site, [sleeper])
        await limits.use()
    await _judge_history(site, history)
    site.check("Loom deletes no old data" in site.read_log("server"), "no error has explained why nothing is deleted")
    await limits.judge()
    await site.judge_orders()


async def put_postgres_behind(site: Site) -> None:
    """Postgres is a year behind for 20 seconds."""
    clock, _ = await _serve_on_postgres(site)
    history = await _make_history(site)
    sleeper = await _start_sleeper(site)
    limits = Limited(site)
    await limits.begin()

    async with site.load():
        await clock.jump("-365d")
        first = len(site.orders)
        await limits.use()
        await asyncio.sleep(20)
        site.check(await site.read_status(site.orders[first]) == "completed", "no order finishes while it is behind")
        await limits.await_mails()
        await clock.jump("+0")
        await limits.use()
        await asyncio.sleep(5)
    await _judge_history(site, history)
    site.check(await site.read_status(sleeper) == "parked", "the jumps have ended a sleep of an hour")
    await site.command("resume", sleeper, "--wake", "sleep")
    await limits.judge()
    # The jump forward ends all leases, as a crash does.
    await site.judge_orders(has_crashed=True)


async def fail_over_to_wrong_clock(site: Site) -> None:
    """The library fails over to a standby that is two months ahead. NTP corrects that one later."""
    clock = FakeClock(site)
    clock.set("+60d")
    primary = _start_postgres(site)
    with clock.inherited():
        pair = Pair(primary, site.opened.enter_context(streaming_standby(primary, FAST)))
    site.url = f"postgresql://postgres@127.0.0.1:{primary.port},127.0.0.1:{pair.standby.port}/postgres"
    site.work()
    await site.connect()
    history = await _make_history(site)
    async with site.load():
        await asyncio.sleep(3)
    await site.judge_orders()
    await pair.await_shipped()  # an asynchronous standby would otherwise lose acknowledged orders

    pair.kill_primary()
    await pair.promote()
    async with site.load():
        await asyncio.sleep(JUMP_S)
    await site.judge_orders()
    sleeper = await _start_sleeper(site)
    await clock.jump("+0")
    async with site.load():
        await _repair(site, [sleeper])
    await _judge_history(site, history)
    await site.judge_orders()


def _start_postgres(site: Site) -> Postgres:
    return site.opened.enter_context(started_postgres(site.opened.enter_context(initialised_folder())))


async def _serve_on_postgres(site: Site):
    """Return the clock of Postgres, and the worker."""
    clock = FakeClock(site)
    with clock.inherited():
        server = _start_postgres(site)
    await site.serve("--postgres", server.url)
    return clock, site.work()


# What all scenes check.


async def _make_history(site: Site) -> tuple[str, str]:
    """Return the ids of a completed job, and of one that only has its tombstone."""
    kept, deleted = [await site.start(program.in_executor) for _ in range(2)]
    await site.judge_jobs([kept, deleted])
    await site.client.store.ask(c.Delete(namespace="default", execution_id=deleted, incarnation="*"))
    return kept, deleted


async def _await_first_sweep(site: Site) -> None:
    """Wait until the store has the time of retention's first sweep. Only then does a jump make the next one due."""

    async def has_time() -> bool:
        return (await site.client.store.ask(c.ReadLeaderLease(name="retention.sweep"))).last_run is not None

    await wait_for(has_time, every_s=1)


async def _judge_history(site: Site, history: tuple[str, str]) -> None:
    kept, deleted = history
    site.check(await site.read_status(kept) == "completed", "fresh history was deleted")
    site.check(await site.read_status(deleted) == "deleted", "a fresh tombstone was deleted")


async def _start_sleeper(site: Site) -> str:
    """Return the id of an order that sleeps for an hour."""
    id = await site.order(HOUR_S)
    await site.await_status(id, "parked")
    return id


async def _repair(site: Site, sleepers: Sequence[str]) -> None:
    """Do what `loom needs` and `loom why` advise. They must list these sleepers."""
    needs = (await site.client.store.ask(c.ListNamespaceNeeds(namespace="default"))).items
    late = sum(need.count for need in needs if need.code == "timer-ahead")
    site.counts["late timers"] += late
    site.check(late >= len(sleepers), "`loom needs` doesn't list a sleep that lasts too long")
    if any(need.code == "schedule-ahead" for need in needs):
        await site.follow_advice(await site.command("needs"), "schedule resume")
    for id in [head.execution_id async for head in site.client.list(statuses=["parked"])]:
        if any(reason.code == "timer-ahead" for reason in (await site.client.why(id)).reasons):
            site.check(await site.follow_advice(await site.command("why", id), "resume"), f"{id} gets no advice")


class Limited:
    """A rate, a budget and a schedule, which must hold before, during and after a jump."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._mails: list[str] = []

    async def begin(self) -> None:
        await self._site.client.schedule("tick", loom.Every(TICK_S), program.tick)
        await self.use()
        await self.await_mails()
        await wait_for(self._list_ticks, 30)

    async def use(self) -> None:
        """Send two seconds of mail, and ask for over half of the budget."""
        site = self._site
        self._mails += [await site.start(program.mail) for _ in range(2 * program.MAILS_PER_S)]
        for _ in range(program.BUDGET - 2):
            await site.start(program.purchase)

    async def await_mails(self) -> None:
        for id in self._mails:
            await self._site.await_status(id, "completed", "deleted", within_s=10)

    async def judge(self) -> None:
        site, before = self._site, len(self._list_ticks())
        site.check(await wait_for(lambda: len(self._list_ticks()) > before, 30), "the schedule stands still")
        site.check(set(self._list_ticks()) == {1}, "a run of the schedule has happened twice")
        ledger = site.read_ledger()
        bought = sum(len(keys) for (effect, _), keys in ledger.items() if effect == "buy")
        site.check(bought == program.BUDGET, f"a budget of {program.BUDGET} has paid for {bought} purchases")
        await self.await_mails()
        mails = [len(site.read_ledger()["mail", id]) for id in self._mails]
        site.check(set(mails) == {1}, f"{len(mails) - mails.count(1)} of {len(mails)} mails weren't sent exactly once")
        times = sorted(map(float, (site.folder / "mail-times").read_text().split()))
        burst = max(sum(first <= each < first + 1 for each in times) for first in times)
        site.counts["most mails in a second"] = burst
        site.check(burst <= program.MAILS_PER_S + 2, f"{burst} mails were sent in one second")

    def _list_ticks(self) -> list[int]:
        return [len(keys) for (effect, _), keys in self._site.read_ledger().items() if effect == "tick"]
