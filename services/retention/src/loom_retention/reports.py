"""Reports of sweeps: what was deleted or would be, and why."""

from __future__ import annotations

from collections import Counter

from loom.ids import Instant
from loom.kernel.model.heads import Head
from loom.retention.sweeps import Disposition, Finding, Report

ITEMS_MAX = 1_000


class ReportBuilder:
    """Collects findings for a report. Failures come first, so that a thousand deletions don't hide one."""

    def __init__(self) -> None:
        self._counts: Counter[str] = Counter()
        self._failed: list[Finding] = []
        self._others: list[Finding] = []

    def add(self, head: Head, fate: Disposition, why: str) -> None:
        self._counts[fate] += 1
        items = self._failed if fate == "failed" else self._others
        if len(items) < ITEMS_MAX:
            items.append(Finding(execution=head.ref, final_status=str(head.final_status), fate=fate, why=why))

    def report(self, started_at: Instant, *, dry_run: bool, finished: bool) -> Report:
        return Report(
            started_at=started_at,
            dry_run=dry_run,
            finished=finished,
            counts=dict(self._counts),
            items=(*self._failed, *self._others)[:ITEMS_MAX],
        )
