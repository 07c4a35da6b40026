"""Reports of sweeps: what was deleted or would be, and why."""

from __future__ import annotations

from collections import Counter

from loom.ids import Instant
from loom.kernel.heads import Head
from loom.retention.sweeps import Disposition, Finding, Report

ITEMS_MAX = 1_000


class ReportBuilder:
    """Collects findings for a report."""

    def __init__(self) -> None:
        self._counts: Counter[str] = Counter()
        self._items: list[Finding] = []

    def add(self, head: Head, fate: Disposition, why: str) -> None:
        self._counts[fate] += 1
        if len(self._items) < ITEMS_MAX:
            self._items.append(Finding(execution=head.ref, final_status=str(head.final_status), fate=fate, why=why))

    def report(self, started_at: Instant, *, dry_run: bool, finished: bool) -> Report:
        return Report(
            started_at=started_at,
            dry_run=dry_run,
            finished=finished,
            counts=dict(self._counts),
            items=tuple(self._items),
        )
