"""The old effects that no call of the new run has claimed. Other code may have done their work a second time."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator

from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import branch_in, iterate_branches, name_in
from loom.kernel.model.debts import DebtState
from loom.kernel.store.result_cache import Item
from loom.worker.replay.reruns.answers import Answers
from loom.worker.replay.reruns.earlier_keys import EarlierKeys
from loom.worker.replay.reruns.earlier_outcomes import EarlierOutcomes

COMPLETED = "the rerun has completed without this call of the old run"
UNANSWERED = f"{COMPLETED}, which got no answer"


class Unclaimed:
    """Looks through what is left of the old outcomes and keys. `cleanups`: the items that needn't be called again."""

    def __init__(
        self, outcomes: EarlierOutcomes, keys: EarlierKeys, answers: Answers, cleanups: Collection[str]
    ) -> None:
        self._outcomes = outcomes
        self._keys = keys
        self._answers = answers
        self._cleanups = cleanups
        # By branch and name: the calls that unchanged code would make again, whatever becomes of the failure.
        self._expected: dict[str, dict[str, list[str]]] = defaultdict(lambda: defaultdict(list))
        for item in outcomes.unused.values():
            if not item.asks:
                self._expected[item.branch][item.name].append(item.id)
        for id in keys.unused:
            self._expected[branch_in(id)][name_in(id)].append(id)

    def list_debts(self) -> Iterator[p.DebtChange]:
        """Yield a debt for each effect, once the run has succeeded."""
        for item in self._outcomes.unused.values():
            if self._stands(item):
                yield _abandon(item.id, item.name, item.debt_key, COMPLETED)
        for id, key in self._keys.unused.items():
            if self._may_stand(id):
                yield _abandon(id, name_in(id), key, UNANSWERED)

    def locate_replaced(self, name: str, branch: str) -> str | None:
        """Return another name that this task, or a task above it, is still expected to call. None if there is none."""
        for around in iterate_branches(branch):
            for old_name, ids in self._expected.get(around, {}).items():
                while ids and not self._is_open(ids[-1]):  # so that a large map checks each old call once
                    ids.pop()
                if ids and old_name != name:
                    return old_name
        return None

    def _is_open(self, id: str) -> bool:
        if item := self._outcomes.unused.get(id):
            return self._stands(item)
        return self._may_stand(id)

    def _stands(self, item: Item) -> bool:
        """Return whether an unused item has had an effect that nobody has accounted for."""
        if item.status not in ("completed", "unfinished"):  # a child that still runs will have its effects
            return False
        if item.id in self._outcomes.lent or item.id in self._cleanups:
            return False
        if item.undone_in or item.name.startswith("undo "):  # the step and its undo cancel each other
            return False
        if item.is_settled:  # an operator or an undo run has its debt
            return False
        return not self._answers.allows(item.name)

    def _may_stand(self, id: str) -> bool:
        key = self._keys.unused.get(id)
        if key not in self._keys.unsure or key in self._keys.settled:
            return False
        return not self._answers.allows(name_in(id))


def _abandon(id: str, name: str, key: str | None, reason: str) -> p.DebtChange:
    """Under its key, an effect with an inherited debt isn't listed twice. A call of this run may have the old id."""
    debt = p.DebtChange(step=key or f"old@{id}", was=None, state=DebtState.ABANDONED.value, name=name, reason=reason)
    if key:
        debt["key"] = key
    return debt
