"""Changes of debts that the store itself makes, for an operator or a rerun."""

from __future__ import annotations

from collections.abc import Sequence

from loom.kernel.model import payloads
from loom.kernel.model.debts import CHANGES_MAX
from loom.kernel.model.events import EventKind
from loom.kernel.model.raw_json import encode
from loom.kernel.rules.change_builder import ChangeBuilder


def record_debts(changes: ChangeBuilder, debts: Sequence[payloads.DebtChange]) -> None:
    """Add events with these changes, also to a log that is full or has ended. The head counts them."""
    for first in range(0, len(debts), CHANGES_MAX):
        payload = payloads.DebtsChanged(debts=debts[first : first + CHANGES_MAX])
        changes.add(EventKind.EXECUTION_DEBTS_CHANGED, encode(payload))
        changes.update_head(postponed_until=None)  # retention may have waited for this
