"""Reports of sweeps: what was deleted or would be, and why."""

from __future__ import annotations

from collections import Counter

from loom.ids import Instant
from loom.kernel.heads import Head
from loom.retention.sweeps import Disposition, Finding, Report

ITEMS_MAX = 1_000


class ReportBuilder:
    """Collects findings for a report. `needed_since`: when the oldest execution ended that something still needs."""

    def __init__(self) -> None:
        self._counts: Counter[str] = Counter()
        self._items: list[Finding] = []
        self.needed_since: Instant | None = None

    @property
    def left(self) -> int:
        """The number of candidates that were not deleted."""
        return self._counts["kept"] + self._counts["failed"]

    def add(self, head: Head, fate: Disposition, why: str) -> None:
        self._counts[fate] += 1
        if fate == "kept" and head.ended_at is not None:
            self.needed_since = min(self.needed_since or head.ended_at, head.ended_at)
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
