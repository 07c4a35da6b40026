"""The parts of the drill: pairs, triples, sets and mutants. Each runs by itself, and ends with a report."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from tests.fixtures.postgres import Postgres
from tools.drills.interleavings.mutants import MUTANTS
from tools.drills.interleavings.oracle import meetings_of, pairs_of_port
from tools.drills.interleavings.plays import MERGES, Found, Server, explore
from tools.drills.interleavings.reasons import READS, why_never_blocked, why_one_outcome
from tools.drills.interleavings.sets import SETS
from tools.drills.interleavings.triples import triples

MEETINGS = 3
"""Races to run of each pair of writing calls. A pair with a read has one."""
OF_READS = 100
"""Interleavings of a race with a read. A read takes one snapshot, so these place it before and after each step."""
TIMES_MORE = 4
"""A triple or a set has this many times the interleavings of a pair's race."""
TRIPLE_SWITCHES = 2

Pair = tuple[str, str]
Kind = Literal["pair", "triple", "set", "mutant"]


class Part(NamedTuple):
    """A piece of the drill that depends on no other one."""

    kind: Kind
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The results of a part. It has passed if there are no violations."""

    part: Part
    interleavings: int = 0
    blocked: int = 0
    bounded: bool = False
    violations: list[str] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)  # why a pair looks harmless, or what has caught a mutant
    races: list[str] = field(default_factory=list)  # the counts and outcomes of each


def list_parts(calls: frozenset[str] = frozenset()) -> list[Part]:
    """Return the parts, the long ones first. With `calls`, leave out the pairs that have none of them."""
    pairs = [pair for pair in pairs_of_port() if not calls or calls & set(pair)]
    return [
        *(Part("triple", name) for name, meeting in triples().items() if meeting is not None),
        *(Part("set", meeting.name) for meeting in SETS),
        *(Part("mutant", mutant.name) for mutant in MUTANTS if mutant.exists),
        *map(name_pair, sorted(pairs, key=lambda pair: not READS.isdisjoint(pair))),
    ]


def name_pair(pair: Pair) -> Part:
    """Return the part in which the two calls race."""
    return Part("pair", " x ".join(pair))


async def run_part(postgres: Postgres, server: Server, part: Part, most: int) -> Report:
    """Run the part on `server`, which needs four sessions. A mutant makes a database of its own."""
    match part.kind:
        case "pair":
            first, second = part.name.split(" x ")
            return await report_pair(server, (first, second), most=most)
        case "triple":
            triple = triples()[part.name]
            assert triple is not None
            return _sum_up(part, [await explore(server, triple, most=TIMES_MORE * most, switches=TRIPLE_SWITCHES)])
        case "set":
            (meeting,) = (meeting for meeting in SETS if meeting.name == part.name)
            return _sum_up(part, [await explore(server, meeting, most=TIMES_MORE * most)])
        case "mutant":
            return await _report_mutant(postgres, part)


async def report_pair(server: Server, pair: Pair, *, most: int = MERGES, meetings: int = MEETINGS) -> Report:
    """Run every interleaving of the pair's races. A pair without races, or without a reason for looking harmless, is a
    fault.
    """
    if READS & set(pair):
        most, meetings = min(most, OF_READS), 1
    founds = [await explore(server, meeting, most=most) for meeting in meetings_of(*pair, meetings)]
    report = _sum_up(name_pair(pair), founds)
    if not founds:
        report.violations.append(f"{report.part.name}: there is no scenario in which these calls race")
        return report
    if not report.blocked:
        _explain(report, "no step waited for a lock", why_never_blocked(pair, founds))
    if not report.violations and all(len(found.outcomes) < 2 for found in founds):
        _explain(report, "all interleavings had the same outcome", why_one_outcome(pair, founds))
    return report


def _explain(report: Report, finding: str, why: str | None) -> None:
    if why is None:
        report.violations.append(f"{report.part.name}: {finding}, and reasons.py does not explain why")
    else:
        report.remarks.append(f"{finding}: {why}")


async def _report_mutant(postgres: Postgres, part: Part) -> Report:
    (mutant,) = (mutant for mutant in MUTANTS if mutant.name == part.name)
    caught = await mutant.violation(postgres)
    if caught is None:
        return Report(part=part, violations=[f"{part.name}: the mutant SURVIVED"])
    return Report(part=part, remarks=[caught[:300]])


def _sum_up(part: Part, founds: Sequence[Found]) -> Report:
    return Report(
        part=part,
        interleavings=sum(found.interleavings for found in founds),
        blocked=sum(found.blocked for found in founds),
        bounded=any(found.bounded for found in founds),
        violations=[f"{found.meeting.name}: {violation}" for found in founds for violation in found.violations],
        races=[
            f"{found.meeting.name}: {found.interleavings} interleavings, {found.blocked} waited, {dict(found.outcomes)}"
            for found in founds
        ],
    )
