"""The run of a claimed execution under earlier rules."""

from __future__ import annotations

from loom.kernel.model.heads import Head
from loom.kernel.model.replay_rules import REPLAY
from loom.worker.earlier.instances import EarlierInstance
from loom.worker.earlier.log import EarlierLog
from loom.worker.earlier.steps import EarlierSteps, EarlierUnwinder
from loom.worker.run.exits import Exits
from loom.worker.run.parts import RunParts
from loom.worker.run.run import Run


def choose_run(head: Head) -> type[Run]:
    """Return the class that runs this head's log."""
    return Run if head.replay_rules >= REPLAY else EarlierRun


class EarlierExits(Exits):
    """Records no hand-back in a log without debts, where only a lost owner shows that a payment may have begun."""

    async def record_hand_back(self) -> None:
        if self._owned.head.keeps_debts:
            await super().record_hand_back()


class EarlierRun(Run):
    """A run with the parts for earlier rules."""

    _parts = RunParts(
        instance=EarlierInstance, log=EarlierLog, steps=EarlierSteps, unwinder=EarlierUnwinder, exits=EarlierExits
    )

    def can_leave(self) -> bool:
        # Without debts, the next owner would assume that a waiting step with an undo has begun.
        return self.head.keeps_debts and super().can_leave()
