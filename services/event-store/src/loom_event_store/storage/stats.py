"""Stats: the numbers of starts and ends, and the backlog, by minute and half hour. The console's charts read them.

No call counts anything. A round adds up the heads that were created or have ended since the last round, so each counts
once, whichever call and whichever replica wrote it. The same transaction moves the cursor, and only if no other round
has. The round that moves it feeds the metric of ends. Nothing is decided from these numbers.
"""

from __future__ import annotations

import json
import secrets
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import product
from typing import NamedTuple

from loom import metrics
from loom.ids import Instant
from loom_servicekit.database.tables import Request, Row, Tables

MINUTE_MS, HALF_HOUR_MS = 60_000, 1_800_000
ALL = ""  # in place of a namespace or workflow
WAITING, WAITING_NOW = "waiting", "waiting now"

SETTLE_MS = 5_000
"""Rounds stay this far behind the clock. A transaction that takes longer to commit may not be counted."""

STARTS_MAX = 20_000  # in one round
BACKLOG_MAX = 100_000
SET_BACK_MS = 3_600_000  # a cursor that is further ahead of the clock than this is moved back


class Span(NamedTuple):
    """The time that a chart covers: `bars` intervals of `width_ms`, of which the last has begun."""

    width_ms: int
    bars: int

    def list_bars(self, now: Instant) -> range:
        """Return the times at which the intervals begin."""
        last = now - now % self.width_ms
        return range(last - (self.bars - 1) * self.width_ms, last + 1, self.width_ms)


HOUR, DAY = Span(MINUTE_MS, 60), Span(HALF_HOUR_MS, 48)


class Tally(NamedTuple):
    """The executions of one interval with one `measure`: `started`, a final status, or the peak of WAITING.

    Those of a `workflow` that completed are split by `least_ms`, their duration cut down to its first digit.
    `total_ms` is the sum of their durations.
    """

    workflow: str
    at: int
    measure: str
    least_ms: int
    number: int
    total_ms: int


@dataclass(frozen=True, slots=True)
class Stats:
    """The stats of one database, as rows of its table `tallies`. `now` reads its clock."""

    tables: Tables
    now: Callable[[], Awaitable[Instant]]

    async def read(self, span: Span, now: Instant, namespace: str = ALL, workflow: str = ALL) -> list[Tally]:
        """Return the tallies of one workflow, of a namespace or of the whole store."""
        wanted = {"width": span.width_ms, "namespace": namespace, "since": span.list_bars(now)[0]}
        found = [Tally(**row) for row in await self.tables.read("tallies", **wanted, workflow=workflow)]
        if workflow == ALL:  # an idle store writes nothing, and its backlog stays as it was
            counted_until, backlogs = await self._read_cursor()
            later = (at for at in span.list_bars(now) if at > counted_until)
            found += [Tally(ALL, at, WAITING, 0, backlogs.get(namespace, 0), 0) for at in later]
            found.append(Tally(ALL, now, WAITING_NOW, 0, backlogs.get(namespace, 0), 0))
        return found

    async def read_totals(self, span: Span, now: Instant, namespace: str) -> list[Tally]:
        """Return the tallies of each workflow in the namespace, added up over the span."""
        wanted = {"width": span.width_ms, "namespace": namespace, "since": span.list_bars(now)[0]}
        return [Tally(**row) for row in await self.tables.read("tally_totals", **wanted)]

    async def count(self) -> bool:
        """Run one round. Return whether another is needed, because much was left or another round came first."""
        now, (cursor, before) = await self.now(), await self._read_cursor()
        settled = now - SETTLE_MS
        since = settled - 1 if cursor > now + SET_BACK_MS else max(cursor, DAY.list_bars(now)[0])
        if since >= settled:
            return False
        ends = await self.tables.read("end_of_round", since=since, starts=STARTS_MAX)
        until: int = min([settled, *(row["created_at"] + 1 for row in ends)])
        counted = await self.tables.read("count_heads_between", since=since, until=until)
        backlogs = await self._read_backlogs(now) if until == settled else before
        if not counted and backlogs == before and cursor <= now:
            return False
        rows = [*_spread(counted), *_list_levels(before, since, until), *_list_levels(backlogs, until, until)]
        if not await self._write(rows, cursor, until, backlogs):
            return True
        for row in (each for each in counted if each["outcome"]):
            metrics.EXECUTIONS_ENDED.add(row["number"], outcome=row["outcome"], child=row["child"])
        return until < settled

    async def _read_cursor(self) -> tuple[int, dict[str, int]]:
        (row,) = await self.tables.read("tally_cursor")
        return row["counted_until"], json.loads(row["backlogs"])

    async def _read_backlogs(self, now: Instant) -> dict[str, int]:
        found = {
            row["namespace"]: row["number"] for row in await self.tables.read("backlogs", now=now, limit=BACKLOG_MAX)
        }
        return {**found, ALL: sum(found.values())} if found else {}

    async def _write(self, rows: Iterable[Row], cursor: int, until: int, backlogs: Mapping[str, int]) -> bool:
        """Add the rows and move the cursor. Return False if another round has moved it."""
        round_id = secrets.token_hex(8)
        moved = {"cursor": cursor, "until": until, "backlogs": json.dumps(backlogs), "round": round_id}
        requests: list[Request] = [("move_tally_cursor", moved), *(("add_tally", {**row, **moved}) for row in rows)]
        if cursor // HALF_HOUR_MS != until // HALF_HOUR_MS:
            requests.append(("forget_tallies", {**moved, "bars": HOUR.bars}))
        (last,) = await self.tables.write(*requests, ("tally_cursor", {}))
        return bool(last["round"] == round_id)


def _spread(counted: Iterable[Row]) -> Iterator[Row]:
    """Yield rows for both spans: for the workflow, and without durations for its namespace and the whole store."""
    sums: dict[tuple[int, str, str, int, str, int], tuple[int, int]] = {}
    for row, span in product(counted, (HOUR, DAY)):
        at = row["minute"] - row["minute"] % span.width_ms
        least_ms = int(row["digit"].ljust(row["digits"], "0"))
        scopes = [(row["namespace"], row["workflow"], least_ms), (row["namespace"], ALL, 0), (ALL, ALL, 0)]
        for namespace, workflow, least in scopes:
            key = (span.width_ms, namespace, workflow, at, row["measure"], least)
            number, total_ms = sums.get(key, (0, 0))
            sums[key] = number + row["number"], total_ms + int(row["total_ms"])
    return (_make_row(*key, *numbers) for key, numbers in sums.items())


def _list_levels(backlogs: Mapping[str, int], since: int, until: int) -> Iterator[Row]:
    """Yield the backlogs for every interval between the two times."""
    for span, (namespace, number) in product((HOUR, DAY), backlogs.items()):
        for at in span.list_bars(Instant(until)):
            if at + span.width_ms > since:
                yield _make_row(span.width_ms, namespace, ALL, at, WAITING, 0, number, 0)


def _make_row(*columns: object) -> Row:
    return dict(zip(("width", "namespace", *Tally._fields), columns, strict=True))
