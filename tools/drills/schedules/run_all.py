"""`make schedules`: every schedule of every pair of the store's calls, of some triples and sets, and on broken stores.

run_all.py [--jobs N] [--most N] [--only append,resume] [--with claim,rerun]
"""

from __future__ import annotations

import argparse
import asyncio
import multiprocessing
import os
import sys
import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import chain, islice
from threading import Thread

from tests.fixtures.postgres import Postgres, running_postgres
from tools.drills.schedules.mutants import MUTANTS
from tools.drills.schedules.oracle import meetings_of, pairs_of_port
from tools.drills.schedules.plays import MERGES, SWITCHES, Found, Server, explore, run_server
from tools.drills.schedules.reasons import READS, why_never_blocked, why_one_outcome
from tools.drills.schedules.sets import SETS
from tools.drills.schedules.triples import triples

MEETINGS = 3
"""Races to run of each pair of writing calls. A pair with a read has one."""
OF_READS = 100
"""Schedules of a race with a read. A read takes one snapshot, so these place it before and after each step."""
TRIPLE_SWITCHES = 2
PAIRS_PER_DATABASE = 50
"""Some calls read all namespaces, so each scenario in a database slows down later ones."""

Pair = tuple[str, str]


@dataclass(slots=True)
class Report:
    """The results of all schedules of a pair, a triple or a race of sets."""

    names: tuple[str, ...]
    founds: list[Found]
    seconds: float = 0.0
    faults: list[str] = field(default_factory=list)

    @property
    def schedules(self) -> int:
        return sum(found.schedules for found in self.founds)

    @property
    def blocked(self) -> int:
        return sum(found.blocked for found in self.founds)

    @property
    def bounded(self) -> bool:
        return any(found.bounded for found in self.founds)

    @property
    def violations(self) -> list[str]:
        return [
            f"{found.meeting.name}: {violation}" for found in self.founds for violation in found.violations
        ] + self.faults

    @property
    def outcomes(self) -> int:
        return max((len(found.outcomes) for found in self.founds), default=0)


async def report_pair(server: Server, pair: Pair, *, most: int = MERGES, meetings: int = MEETINGS) -> Report:
    """Run every schedule of the pair's races. A pair without races, or without a reason for looking harmless, is a
    fault.
    """
    began = time.monotonic()
    if READS & set(pair):
        most, meetings = min(most, OF_READS), 1
    found = [await explore(server, meeting, most=most) for meeting in meetings_of(*pair, meetings)]
    report = Report(pair, found, time.monotonic() - began)
    if not found:
        report.faults.append(f"{' x '.join(pair)}: there is no scenario in which these calls race")
    elif not report.blocked and why_never_blocked(pair, found) is None:
        report.faults.append(f"{' x '.join(pair)}: no step ever waited, and reasons.py does not explain why")
    elif report.outcomes < 2 and not report.violations and why_one_outcome(pair, found) is None:
        report.faults.append(f"{' x '.join(pair)}: only one outcome, and reasons.py does not explain why")
    return report


def list_remarks(report: Report) -> list[str]:
    """Explain why no step of the pair waited, or why all schedules had one outcome."""
    pair = (report.names[0], report.names[1])
    remarks = [] if report.blocked else [f"no step waited for a lock: {why_never_blocked(pair, report.founds)}"]
    one = report.outcomes < 2 and not report.violations
    return remarks + ([f"all schedules had the same outcome: {why_one_outcome(pair, report.founds)}"] if one else [])


def _end_with_parent() -> None:
    parent = multiprocessing.parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)


def _play_pairs(
    url: str, pairs: multiprocessing.Queue[Pair | None], most: int, reports: multiprocessing.Queue[Report | None]
) -> None:
    Thread(target=_end_with_parent, daemon=True).start()

    async def play() -> None:
        waiting = iter(pairs.get, None)
        for first in waiting:
            async with run_server(Postgres(url)) as server:
                for pair in chain([first], islice(waiting, PAIRS_PER_DATABASE - 1)):
                    reports.put(await report_pair(server, pair, most=most))

    try:
        asyncio.run(play())
    finally:
        reports.put(None)


def _reports(url: str, pairs: Sequence[Pair], jobs: int, most: int) -> Iterable[Report]:
    """Run the pairs in `jobs` processes. They share one queue, because some pairs take much longer than others."""
    spawn = multiprocessing.get_context("spawn")
    waiting: multiprocessing.Queue[Pair | None] = spawn.Queue()
    for pair in [*pairs, *[None] * jobs]:
        waiting.put(pair)
    reports: multiprocessing.Queue[Report | None] = spawn.Queue()
    processes = [
        spawn.Process(target=_play_pairs, args=(url, waiting, most, reports), daemon=True) for _ in range(jobs)
    ]
    for process in processes:
        process.start()
    ended = 0
    while ended < jobs:
        report = reports.get()
        if report is None:
            ended += 1
        else:
            yield report
    for process in processes:
        process.join()


async def report_triples(server: Server, most: int) -> list[Report]:
    """Run every triple whose calls the port has."""
    found = []
    for name, meeting in triples().items():
        if meeting is not None:
            began = time.monotonic()
            explored = await explore(server, meeting, most=most, switches=TRIPLE_SWITCHES)
            found.append(Report((name,), [explored], time.monotonic() - began))
    return found


async def _run_triples(postgres: Postgres, most: int) -> list[Report]:
    async with run_server(postgres, sessions=4) as server:
        return await report_triples(server, most)


async def _run_sets(postgres: Postgres, most: int) -> list[Report]:
    async with run_server(postgres) as server:
        return [Report((meeting.name,), [await explore(server, meeting, most=most)]) for meeting in SETS]


def _print(text: str = "") -> None:
    print(text, flush=True)


def main() -> int:
    """Return 0 if no schedule violated anything and every mutant that the port allows was caught."""
    parser = argparse.ArgumentParser(description="Run every schedule of every pair of store calls.")
    parser.add_argument("--jobs", type=int, default=2 * (os.cpu_count() or 1), help="number of processes")
    parser.add_argument("--most", type=int, default=MERGES, help="limit of schedules for each race")
    parser.add_argument("--only", help="run only this pair of calls, such as append,resume")
    parser.add_argument("--with", dest="calls", help="leave out pairs without one of these calls, such as claim,rerun")
    options = parser.parse_args()
    with running_postgres() as postgres:
        if options.only:
            first, second = options.only.split(",")
            pairs = [pair for pair in pairs_of_port() if set(pair) == {first, second}]
            return _only(postgres, pairs, options.most)
        wanted = set(options.calls.split(",")) if options.calls else None
        pairs = [pair for pair in pairs_of_port() if wanted is None or wanted & set(pair)]
        return _run(postgres, pairs, options.jobs, options.most)


def _only(postgres: Postgres, pairs: Sequence[Pair], most: int) -> int:
    reports = list(_reports(postgres.url, pairs, 1, most))
    for report in reports:
        _print_violations(report)
        for found in report.founds:
            _print(
                f"  {found.meeting.name}: {found.schedules} schedules, {found.blocked} waited, {dict(found.outcomes)}"
            )
    return int(any(report.violations for report in reports))


def _run(postgres: Postgres, pairs: Sequence[Pair], jobs: int, most: int) -> int:
    began = time.monotonic()
    reports = []
    pairs = sorted(pairs, key=lambda pair: not READS.isdisjoint(pair))
    for report in _reports(postgres.url, pairs, jobs, most):
        reports.append(report)
        _print_violations(report)
        if len(reports) % 20 == 0:
            _print(f"{len(reports)} of {len(pairs)} pairs, {_sum(reports)} schedules, {time.monotonic() - began:.0f} s")
    _print_remarks(reports)
    three = asyncio.run(_run_triples(postgres, 4 * most))
    _print_races("races of three calls", three, TRIPLE_SWITCHES)
    skipped = [name for name, meeting in triples().items() if meeting is None]
    _print("".join(f"  {name}: skipped, because the store lacks one of these calls\n" for name in skipped))
    sets = asyncio.run(_run_sets(postgres, 4 * most))
    _print_races("races in which the first two calls share a statement", sets, SWITCHES)
    dead = _print_mutants(postgres)
    return _print_summary(most, len(pairs), reports, [*three, *sets], dead, time.monotonic() - began)


def _sum(reports: Iterable[Report]) -> int:
    return sum(report.schedules for report in reports)


def _print_races(title: str, reports: Iterable[Report], switches: int) -> None:
    _print(f"\n{title}")
    for report in reports:
        _print_violations(report)
        limit = f" (there are more; these continue each session at most {switches} times)" if report.bounded else ""
        _print(f"  {report.names[0]}: {report.schedules} schedules, {report.blocked} waited{limit}")


def _print_violations(report: Report) -> None:
    for violation in report.violations[:3]:
        _print(f"VIOLATION {violation}")


def _print_remarks(reports: Iterable[Report]) -> None:
    """Print the pairs that do not look like a race, grouped by the reason why that is right."""
    by_reason: dict[str, list[str]] = {}
    for report in sorted(reports, key=lambda report: report.names):
        for remark in list_remarks(report):
            by_reason.setdefault(remark, []).append(" x ".join(report.names))
    for reason, names in sorted(by_reason.items()):
        _print(f"\n{reason}\n  " + ", ".join(names))


def _print_mutants(postgres: Postgres) -> int:
    _print("\nmutants")
    dead = 0
    for mutant in MUTANTS:
        if not mutant.exists:
            _print(f"  {mutant.name}: skipped, because the store lacks `{mutant.needs}`")
            continue
        violation = asyncio.run(mutant.violation(postgres))
        dead += violation is not None
        _print(f"  {mutant.name}: {violation[:300] if violation else 'SURVIVED'}")
    return dead


def _print_summary(
    most: int, pairs: int, reports: Sequence[Report], others: Sequence[Report], dead: int, seconds: float
) -> int:
    every = [*reports, *others]
    violations = sum(len(report.violations) for report in every)
    bounded = sum(report.bounded for report in reports)
    alive = sum(mutant.exists for mutant in MUTANTS) - dead
    _print(
        f"\n{bounded} of {pairs} pairs have more than {most} schedules (with a read: {min(most, OF_READS)}). Of these,"
        f" only schedules that continue each session at most {SWITCHES} times ran, those with the fewest switches first"
        f" · {_sum(every) / seconds:.0f} schedules/s"
    )
    blocked = sum(report.blocked for report in every)
    _print(
        f"pairs {len(reports)}/{pairs} · schedules {_sum(every)} · blocked steps {blocked}"
        f" · violations {violations} · mutants {dead}/{len(MUTANTS)}"
    )
    return int(bool(violations or alive or len(reports) < pairs))


if __name__ == "__main__":
    sys.exit(main())
