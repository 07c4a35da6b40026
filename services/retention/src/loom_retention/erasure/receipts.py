"""The words of a receipt."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Status
from loom.kernel.text.debts import why_owing
from loom.retention.erasures import AWAITED, Erasure, Remnant

NAMED_MAX = 100  # remnants of each kind, and debts
LARGE_VALUE = "the large value"  # begins the name of such a remnant
OWN_FAULT = "the erasure"  # the name of the remnant for a round that has failed

BEYOND_REACH = (
    "ids in tombstones, logs and traces, names in limits and rates, and this receipt",
    "the balances of shared budgets, with their keys or the plain digests of these",
    "backups, the WAL and free pages of Postgres, and earlier versions of objects in a bucket",
    "what steps have written elsewhere, and the outbox and receipts in your own database",
    "messages and results in other executions, which aren't listed if either side was deleted earlier",
    "of executions that were deleted earlier without a copy: tombstones, and large values for a day",
    "objects that were archived after a backup that you have restored",
    "old rows on a shard that was restored to a time before a split, until `loom shard clean`",
)

_WHY_SHARED = {
    "message": "the execution has received a message from an erased execution",
    "result": "the event log may have the result of an erased execution, and the input of an erased child",
    "log": "the execution is a fork, with a copy of an erased log",
}


class Remnants:
    """Collects what remains. It counts all, and names the first of each kind."""

    def __init__(self) -> None:
        self.counts: Counter[str] = Counter()
        self._named: list[Remnant] = []
        self._debts: list[str] = []
        self._debt_count = 0

    def add_debts(self, *lines: str) -> None:
        self._debts += lines[: NAMED_MAX - len(self._debts)]
        self._debt_count += len(lines)

    def add(self, *remnants: Remnant) -> None:
        for remnant in remnants:
            self.counts[remnant.kind] += 1
            if self.counts[remnant.kind] <= NAMED_MAX:
                self._named.append(remnant)

    def enter(self, receipt: Erasure) -> Erasure:
        """Return the receipt with these remnants and debts."""
        receipt = replace(receipt, debts=tuple(self._debts), debt_count=self._debt_count)
        return replace(receipt, remaining=dict(self.counts), remnants=tuple(self._named))


def describe_kept(item: c.Erasable, erasure: Erasure) -> Remnant | None:
    """Return why an ended execution can't be erased yet, or None."""
    if item.pin is not None:
        return Remnant(kind="pinned", name=item.head.execution_id, why=f"the execution is pinned by {item.pin}")
    if item.head.ended and not erasure.force and (why := why_owing(item.head)):
        return Remnant(kind="needed", name=item.head.execution_id, why=f"{why}; or erase again with --force")
    return None if item.needed is None else Remnant(kind="needed", name=item.head.execution_id, why=item.needed)


def describe_failure(head: Head, erasure: Erasure) -> Remnant | None:
    """Return a remnant if the execution has failed since the request. Only its log can finish a failed cleanup."""
    if erasure.force or head.status is not Status.FAILED or not head.is_rerunnable:
        return None
    why = "the execution has failed since the request, perhaps in its cleanup: rerun it, or erase again"
    return Remnant(kind="failed", name=head.execution_id, why=why) if head.status_at > erasure.requested_at else None


def describe_later(execution_id: str) -> Remnant:
    """Return the remnant for an execution that the erasure doesn't cover."""
    return Remnant(kind="later", name=execution_id, why="the execution was started after the request")


def describe_unfinished(other: Erasure, erasure: Erasure) -> Remnant | None:
    """Return a remnant if another erasure of the same data may have large values left. Only its notes name them."""
    is_rival = other.id != erasure.id and (other.subject, other.root) == (erasure.subject, erasure.root)
    awaited = [each for each in other.remnants if each.kind in AWAITED] if is_rival else []
    if cause := next((each for each in awaited if each.name.startswith(LARGE_VALUE) or each.name == OWN_FAULT), None):
        return Remnant(kind="delayed", name=f"the erasure {other.id}", why=f"it isn't done ({cause.name}: {cause.why})")
    return None


def describe_holder(holder: c.CopyHolder) -> Remnant:
    """Return the remnant for data in another execution."""
    return Remnant(kind="shared", name=holder.execution_id, why=_WHY_SHARED[holder.holds])


def describe_declared(schedule: c.ErasableSchedule) -> Remnant:
    """Return the remnant for a schedule that comes back."""
    return Remnant(
        kind="declared", name=schedule.name, why="workers create this schedule again: remove it from the code"
    )
