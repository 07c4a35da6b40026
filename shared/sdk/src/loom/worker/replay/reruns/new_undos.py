"""Undos that a deploy has added. The run before a rerun may have done their work with ordinary steps."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from loom.errors import UnsupportedValue
from loom.kernel.store.result_cache import Item
from loom.worker.commands.commands import RunStep
from loom.worker.commands.debts import Debts
from loom.worker.commands.fingerprints import Fingerprint


class NewUndos:
    """Matches the undos of a rerun with the old run's calls. `of_new_work`: the steps that have a key of this run."""

    def __init__(self, debts: Debts) -> None:
        self.of_new_work: set[str | None] = set()
        self._debts = debts
        self._digests: dict[str | None, str] = {}  # by the id of the undo's step

    def locate_item(self, undo: RunStep, items: Iterable[Item]) -> Item | None:
        """Return the old call with the undo's arguments, or else one whose arguments no other undo has."""
        calls = [item for item in items if item.asks and (item.type, item.name) == (undo.TYPE, undo.step.name)]
        if same := next((item for item in calls if item.digest == self._digest(undo)), None):
            return same
        claimed = {self._digest(each) for each in self._debts.list_undos() if each.undoes not in self.of_new_work}
        return next((item for item in calls if item.digest not in claimed), None)

    def _digest(self, undo: RunStep) -> str:
        if undo.undoes not in self._digests:
            self._digests[undo.undoes] = ""
            with suppress(UnsupportedValue, ValueError):  # an ordinary step can't have had such arguments
                self._digests[undo.undoes] = Fingerprint(undo.compared).digest
        return self._digests[undo.undoes]
