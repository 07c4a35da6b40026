"""Every interleaving of every pair of the store's calls, of some triples and sets, and on broken stores.

A run leaves out the parts that have passed with the same sources, Python, Postgres and `--most`.
"""

from __future__ import annotations

import argparse
import asyncio
import os
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from pathlib import Path
from typing import get_args

import asyncpg

from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import Postgres, running_postgres
from tools.drills.interleavings.jobs import run_parts
from tools.drills.interleavings.journal import Journal, digest_sources
from tools.drills.interleavings.mutants import MUTANTS
from tools.drills.interleavings.offers import calls_of_port
from tools.drills.interleavings.oracle import pairs_of_port
from tools.drills.interleavings.parts import OF_READS, TRIPLE_SWITCHES, Kind, Part, Report, list_parts, name_pair
from tools.drills.interleavings.plays import MERGES, SWITCHES
from tools.drills.interleavings.triples import triples

PARTS_PER_LINE = 20
"""Parts between two lines of progress."""
INTERRUPTED = 130


def main() -> int:
    """Return 0 if no interleaving violated anything and every mutant that the port allows was caught."""
    options = _parse_options()
    try:
        with running_postgres() as postgres:
            return _run_one(postgres, options.only, options.most) if options.only else _run_all(postgres, options)
    except KeyboardInterrupt:
        _print("\ninterrupted: run the same command again, without --fresh, to continue")
        return INTERRUPTED


def _parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--jobs", type=int, default=2 * (os.cpu_count() or 1), help="number of processes")
    add("--most", type=int, default=MERGES, help="limit of interleavings for each race")
    add("--only", type=_parse_pair, help="run only this pair of calls, such as append,resume, and record nothing")
    add(
        "--with",
        dest="calls",
        type=_parse_calls,
        default=frozenset(),
        help="leave out pairs without one of these calls, such as claim,rerun",
    )
    add("--fresh", action="store_true", help="forget which parts have passed, and run all of them")
    add("--journal", type=Path, default=ROOT / ".loom-interleavings", help="folder for the records of finished parts")
    return parser.parse_args()


def _parse_calls(text: str) -> frozenset[str]:
    calls = frozenset(text.split(","))
    if unknown := calls - {call.name for call in calls_of_port()}:
        raise argparse.ArgumentTypeError(f"the store has no call {min(unknown)!r}")
    return calls


def _parse_pair(text: str) -> Part:
    calls = _parse_calls(text)
    for pair in pairs_of_port():
        if set(pair) == calls:
            return name_pair(pair)
    raise argparse.ArgumentTypeError("name two calls, of which at least one writes")


def _run_one(postgres: Postgres, part: Part, most: int) -> int:
    (report,) = run_parts(postgres, [part], jobs=1, most=most)
    _print_violations(report)
    for race in report.races:
        _print(f"  {race}")
    return int(bool(report.violations))


def _run_all(postgres: Postgres, options: argparse.Namespace) -> int:
    sources, commit = digest_sources(ROOT), _describe_commit()
    journal = Journal(options.journal, sources, sys.version, asyncio.run(_read_version(postgres)), options.most)
    if options.fresh:
        journal.clear()
    parts = list_parts(options.calls)
    reports = complete_parts(postgres, parts, journal, jobs=options.jobs, most=options.most)
    _print_results(reports)
    _print_former_violations(journal, reports)
    _print(f"\ncommit {commit} · sources {sources} · --most {options.most}")
    _print_summary(parts, reports, options.most)  # the table of a release shows the last line
    return int(len(reports) < len(parts) or any(report.violations for report in reports))


def complete_parts(
    postgres: Postgres, parts: Sequence[Part], journal: Journal, *, jobs: int, most: int
) -> list[Report]:
    """Run and record the parts that haven't passed yet. Return the reports of this run and of earlier ones."""
    latest = {report.part: report for report in journal.read()}
    done = {part: latest[part] for part in parts if part in latest and not latest[part].violations}
    _print(f"{len(done)} of {len(parts)} parts have passed already, see {journal.file}")
    began = time.monotonic()
    with closing(run_parts(postgres, [part for part in parts if part not in done], jobs=jobs, most=most)) as reports:
        for report in reports:
            journal.add(report)
            done[report.part] = report
            _print_violations(report)
            if len(done) % PARTS_PER_LINE == 0:
                _print_progress(done, len(parts), time.monotonic() - began)
    return [done[part] for part in parts if part in done]


async def _read_version(postgres: Postgres) -> str:
    connection = await asyncpg.connect(postgres.url)
    try:
        return str(await connection.fetchval("SELECT version()"))
    finally:
        await connection.close()


def _describe_commit() -> str:
    commit = _ask_git("rev-parse", "--short", "HEAD") or "unknown"
    return f"{commit} with uncommitted changes" if _ask_git("status", "--porcelain") else commit


def _ask_git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True).stdout.strip()


# --- output -----------------------------------------------------------------------------------------------------------


def _print(text: str) -> None:
    print(text, flush=True)


def _print_progress(done: Mapping[Part, Report], parts: int, elapsed_s: float) -> None:
    interleavings = sum(report.interleavings for report in done.values())
    _print(f"{len(done)} of {parts} parts, {interleavings} interleavings, {elapsed_s:.0f} s")


def _print_violations(report: Report) -> None:
    for violation in report.violations[:3]:
        _print(f"VIOLATION {violation}")


def _select(reports: Iterable[Report], kind: Kind) -> list[Report]:
    return [report for report in reports if report.part.kind == kind]


def _print_results(reports: Sequence[Report]) -> None:
    _print_remarks(_select(reports, "pair"))
    _print_races("races of three calls", _select(reports, "triple"), TRIPLE_SWITCHES)
    for name, meeting in triples().items():
        if meeting is None:
            _print(f"  {name}: skipped, because the store lacks one of these calls")
    _print_races("races in which the first two calls share a statement", _select(reports, "set"), SWITCHES)
    _print_mutants(_select(reports, "mutant"))
    if failed := [report.part.name for report in reports if report.violations]:
        _print("\nfailed parts\n  " + "\n  ".join(failed))


def _print_remarks(reports: Iterable[Report]) -> None:
    """Print the pairs that do not look like a race, grouped by the reason why that is right."""
    by_reason: dict[str, list[str]] = {}
    for report in reports:
        for remark in report.remarks:
            by_reason.setdefault(remark, []).append(report.part.name)
    for reason, names in sorted(by_reason.items()):
        _print(f"\n{reason}\n  " + ", ".join(sorted(names)))


def _print_races(title: str, reports: Iterable[Report], switches: int) -> None:
    _print(f"\n{title}")
    for report in reports:
        limit = f" (there are more; these continue each session at most {switches} times)" if report.bounded else ""
        _print(f"  {report.part.name}: {report.interleavings} interleavings, {report.blocked} waited{limit}")


def _print_mutants(reports: Iterable[Report]) -> None:
    _print("\nmutants")
    for report in reports:
        _print(f"  {report.part.name}: {'NOT CAUGHT' if report.violations else report.remarks[0]}")
    for mutant in MUTANTS:
        if not mutant.exists:
            _print(f"  {mutant.name}: skipped, because the store lacks `{mutant.needs}`")


def _print_former_violations(journal: Journal, reports: Iterable[Report]) -> None:
    """Print what parts violated before they passed. The code was the same, so this may be a rare fault."""
    passed = {report.part for report in reports if not report.violations}
    former = [report.violations[0] for report in journal.read() if report.violations and report.part in passed]
    if former:
        _print("\nparts that passed now, but failed in an earlier run\n  " + "\n  ".join(former))


def _print_summary(parts: Sequence[Part], reports: Sequence[Report], most: int) -> None:
    pairs = _select(reports, "pair")
    _print(
        f"{sum(report.bounded for report in pairs)} of {len(pairs)} pairs have more than {most} interleavings"
        f" (with a read: {min(most, OF_READS)}). Of these, only interleavings that continue each session at most"
        f" {SWITCHES} times ran, those with the fewest switches first"
    )
    passed = Counter(report.part.kind for report in reports if not report.violations)
    shares = [f"{kind}s {passed[kind]}/{sum(part.kind == kind for part in parts)}" for kind in get_args(Kind)]
    _print(
        f"passed: {' · '.join(shares)} · interleavings {sum(report.interleavings for report in reports)}"
        f" · blocked steps {sum(report.blocked for report in reports)}"
        f" · violations {sum(len(report.violations) for report in reports)}"
    )


if __name__ == "__main__":
    sys.exit(main())
