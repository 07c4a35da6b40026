"""Heirs: forks that stand in for a rerun, because the old run's id isn't free. An heir gets the keys and the debts.

A run has one heir at most, which its log names. A second one could get a payment that the first has refunded.
"""

from __future__ import annotations

from collections.abc import Sequence

from loom.ids import ExecutionId
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import encode, split_members
from loom.kernel.reruns.entries import Entry
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.outcomes import STOPPED

_MEMBER = "taken_over_by"


def needs_heir(old: Head) -> bool:
    """Return whether a successor has taken the id of a run that hasn't finished its work."""
    return old.status in STOPPED and old.is_renamed and old.rerun_as is None


def locate_heir(log: Sequence[Entry]) -> ExecutionId | None:
    """Return the id of the run's heir, or None."""
    payloads = (entry.event.payload for entry in log if entry.kind == K.ANNOTATED)
    found = (split_members(payload)[_MEMBER].parse() for payload in payloads if payload.startswith(f'{{"{_MEMBER}":"'))
    return next(found, None)


def record_heir(old: ChangeBuilder, heir: Head) -> None:
    """Name the heir in the old run's log and head. The old failure then needs no operator any more."""
    old.update_head(heir=heir.incarnation)
    old.add(K.ANNOTATED, encode({_MEMBER: heir.execution_id}))
