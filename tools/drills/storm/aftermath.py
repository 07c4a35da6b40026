"""The state that a storm leaves behind, and whether it keeps every promise."""

from __future__ import annotations

from dataclasses import dataclass

from loom.kernel.model.heads import Head
from tools.drills.interleavings.tables import Tables
from tools.drills.storm.audits import Audits
from tools.drills.storm.checker import Violation
from tools.drills.storm.forms import Form
from tools.drills.storm.history import Operation
from tools.drills.storm.quorum import Progress
from tools.drills.storm.slots import Slots
from tools.drills.storm.workflows import is_result_of, parent


@dataclass(frozen=True, slots=True, kw_only=True)
class Aftermath:
    """The histories, tables and counts at the end of a storm.

    `missing`: the parts of the quorum that were not reached. `refusals`: stale writes by surface. `swept`: executions
    that only a sweep found. `reopened`: executions that an operator resumed after too many claims without progress.
    `fell`: processes that exited by themselves and were restarted. `unready`: services that were not ready in the end.
    """

    form: Form
    seed: int
    seconds: float
    progress: Progress
    missing: tuple[str, ...]
    refusals: dict[str, int]
    swept: int
    reopened: int
    fell: tuple[str, ...]
    unready: tuple[str, ...]
    operations: list[Operation]
    tables: Tables
    violations: list[Violation]
    audits: Audits

    @property
    def parents(self) -> int:
        return sum(head.workflow == parent.name for head in self.tables.heads.values())

    @property
    def finished(self) -> int:
        """Return the number of parents that completed once, with the right result."""
        return len(list_finished(self.tables))

    @property
    def slots(self) -> Slots:
        return Slots.of(self.tables)

    @property
    def holds(self) -> bool:
        """Was every promise kept, and were there enough faults?"""
        kept = not self.violations and self.finished == self.parents >= self.form.quorum.parents
        return kept and self.slots.holds and not self.missing and not self.unready and self.audits.holds


def list_finished(tables: Tables) -> set[str]:
    """Return the ids of the parents that completed once, with the right result."""
    return {head.execution_id for head in tables.heads.values() if _is_finished(tables, head)}


def _is_finished(tables: Tables, head: Head) -> bool:
    ends = [event for event in tables.events[head.row_id] if event.kind == "EXECUTION_COMPLETED"]
    if head.workflow != parent.name or len(ends) != 1:
        return False
    return is_result_of(head.execution_id, ends[0].payload.parse())
