"""Rivals fight over executions through two event stores, under random faults. Porcupine judges their calls."""

from __future__ import annotations

import asyncio
import sys
import time
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from random import Random

import asyncpg

from loom_event_store.postgres.schema import SCHEMA
from tools.drills.findings import Findings
from tools.drills.network import verdicts
from tools.drills.network.rivals import STORES, Call, read_calls, read_time
from tools.drills.network.servers import NAME, insist
from tools.drills.network.sites import CLIENT, Services
from tools.drills.storm.mutants import without_guard

CONTROL_S = 20
LONE_PRIMARY_S = 12  # longer than a call waits, so that each waiting write has an outcome
NEEDED = ("claim", "acquire", "append", "park", "resume", "release", "stale", "unknown")
"""The writes that must have succeeded, and the other outcomes that must have come, or the history proves little."""


def _without_token() -> str:
    """Return acquire-if-parked without its comparison of the token. Two rivals can then acquire one park."""
    function, guard = SCHEMA.read("functions/acquire_if_parked_v2.sql"), " AND h.token = given.token"
    assert guard in function, f"acquire-if-parked no longer contains {guard!r}: adapt the mutant"
    return function.replace(guard, "")


DUELS: Mapping[str, Callable[[], str] | None] = {
    "rivals": None,
    "broken-fence": without_guard,
    "broken-acquire": _without_token,
}
"""Each duel with the SQL that breaks its store. The checker must reject the history of a broken one."""


async def play_duel(site: Services, name: str, length_s: int, checker: Path, seed: int) -> Findings:
    """Record a history, and have it checked. A sound store also gets a failover."""
    mutant, history = DUELS[name], site.lab.folder / "calls.jsonl"
    await site.migrate()
    if mutant:
        connection = await asyncpg.connect(site.database.owner_url)
        await connection.execute(mutant())
        await connection.close()
        length_s = CONTROL_S
    else:
        await site.database.add_standby()
    await site.start_replicas(["event-store"], NAME, {})
    site.lab.start(CLIENT, sys.executable, "-m", "tools.drills.network.rivals", history, str(length_s))
    await insist("the rivals", history.exists)

    random, failovers = Random(seed), []
    if mutant:
        await asyncio.sleep(length_s)  # the rivals alone must show the fault
    else:
        await _disturb(site, random, length_s / 3)
        failovers.append(await _fail_over(site))
        await _disturb(site, random, 2 * length_s / 3 - LONE_PRIMARY_S)
    rivals = site.lab.processes[CLIENT]
    await insist("the end of the rivals", lambda: rivals.poll() is not None)
    if rivals.returncode:
        raise RuntimeError(f"the rivals have exited with code {rivals.returncode}: see {CLIENT}.log")
    return _judge(name, checker, read_calls(history), failovers, is_broken=mutant is not None)


async def _disturb(site: Services, random: Random, length_s: float) -> None:
    """Let short faults follow each other."""
    lab, until = site.lab, time.monotonic() + length_s
    while time.monotonic() < until:
        await asyncio.sleep(random.uniform(1, 3))
        store, database = random.choice(STORES), site.database.primary
        faults: list[Callable[[], None]] = [
            partial(lab.remove, store),
            partial(lab.cut, store, database),
            partial(lab.cut, database, store),
            partial(lab.cut, store, CLIENT),
            partial(lab.cut, CLIENT, store),
            partial(lab.lose, random.choice((5, 20))),
            lab.forget_connections,
        ]
        random.choice(faults)()
        await asyncio.sleep(random.choice((1, 1, 2, 3)))
        lab.heal()


async def _fail_over(site: Services) -> tuple[int, int]:
    """Return when the failover began and ended. Before it, the primary gets calls that it must not acknowledge."""
    site.lab.cut(site.database.primary, site.database.standby)
    await asyncio.sleep(LONE_PRIMARY_S)
    began = read_time()
    await site.database.fail_over()
    return began, read_time()


def _judge(
    name: str, checker: Path, calls: list[Call], failovers: list[tuple[int, int]], *, is_broken: bool
) -> Findings:
    findings = Findings(needed=())
    outcomes = verdicts.count_outcomes(calls)
    results = verdicts.check(checker, calls, failovers)
    counts = " · ".join(f"{outcome} {count}" for outcome, count in sorted(outcomes.items()))
    print(f"{name:20} {len(calls)} calls: {counts}")
    print(f"{'':20} Porcupine accepts {sum(each.is_legal for each in results)} of {len(results)} executions")
    if is_broken:
        if any(each.verdict == verdicts.ILLEGAL for each in results):
            findings.counts[name] += 1
        return findings
    findings.counts.update({name: 1, "checked calls": len(calls)})
    findings.violations += (f"{name}: {each}" for each in results if not each.is_legal)
    findings.violations += (f"{name}: no call was {outcome}" for outcome in NEEDED if not outcomes[outcome])
    return findings
