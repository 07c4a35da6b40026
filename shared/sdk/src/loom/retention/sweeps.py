"""Calls that start a sweep and read the reports of sweeps."""

from __future__ import annotations

from typing import Literal

from loom.ids import ExecutionRef, Instant, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Call, Query

Disposition = Literal["deleted", "would-go", "kept", "failed"]


@lenient_dataclass
class Finding:
    """One execution past its retention time.

    `fate` is `deleted`, `would-go` in a dry run, `kept` if something still needs it, or `failed` if archiving or
    deleting it raised an error, so that it is kept as well.
    """

    execution: ExecutionRef
    final_status: str
    fate: Disposition
    why: str


@lenient_dataclass
class Report:
    """Counts of all candidates, and up to 1,000 of them, failures first. `finished` is false if it ended early."""

    started_at: Instant
    dry_run: bool
    finished: bool
    counts: dict[str, int]
    items: tuple[Finding, ...]


@strict_dataclass
class SweepNow(Call[Report]):
    """Start a sweep. A dry run reports what it would delete and why, and deletes nothing."""

    dry_run: bool = True


@lenient_dataclass
class Reports:
    items: tuple[Report, ...]


@strict_dataclass
class ReadSweeps(Query[Reports]):
    """Read the reports of the newest sweeps."""

    limit: int = 20
