"""The timeouts of one run that are due by the clock, but have stood still while a pause held the execution."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.parks import PUT_OFF, Timer, TimerWait, Wait, is_timeout, make_pause_wait
from loom.kernel.store.pauses import put_off
from loom.worker.commands.commands import Command, Sleep
from loom.worker.run.held_steps import LOOK_MS
from loom.worker.run.pause_list import PausesUnknown

if TYPE_CHECKING:
    from loom.worker.run.owned_execution import OwnedExecution


class StoppedTimeouts:
    """Decides whether a due timeout fires. The log keeps its first time, and the store's holds show the rest."""

    def __init__(self, owned: OwnedExecution) -> None:
        self._owned = owned
        self._stopped: dict[str, int] = {}  # by id, with the number of a pause in force
        self._later: dict[str, Instant] = {}  # by id, with the time at which each ends now

    async def locate_look(self, sleep: Command) -> Instant | None:
        """Return when to look at a due timer again, or None if it fires now."""
        assert isinstance(sleep.request, Sleep)
        if not is_timeout(sleep.id):
            return None
        owned = self._owned
        try:
            pauses = await owned.pauses.read(owned.head)
        except PausesUnknown:
            return Instant(owned.now() + LOOK_MS)
        if any(each.number == self._stopped.get(sleep.id) for each in pauses.items):
            return Instant(owned.now() + LOOK_MS)
        self._stopped.pop(sleep.id, None)
        self._later.pop(sleep.id, None)
        if not pauses.items and not pauses.has_holds:
            return None

        call = c.ReadHolds(namespace=owned.head.namespace, execution_id=owned.head.execution_id)
        holds = (await owned.log.ask_aside(call)).items
        now = owned.now()
        first_due_at = sleep.wake_at or now
        due_at = put_off(holds, first_due_at - sleep.request.delay_ms, first_due_at)
        if due_at is None:
            self._stopped[sleep.id] = next(hold.pause for hold in holds if hold.until is None)
            return Instant(now + LOOK_MS)
        if due_at <= now:
            return None
        self._later[sleep.id] = due_at
        return due_at

    def replace_waits(self, waits: Iterable[Wait]) -> list[Wait]:
        """Return the waits for a park. The stopped timeouts wait for their pause, and one timer stands for the rest."""
        by_id: dict[str, Wait] = {}
        times = []
        for wait in waits:
            if wait.id in self._stopped:
                for_pause = make_pause_wait(self._stopped[wait.id])
                by_id[for_pause.id] = for_pause
            elif wait.id in self._later:
                times.append(self._later[wait.id])
            else:
                by_id[wait.id] = wait
        if times:
            by_id[PUT_OFF] = TimerWait(id=PUT_OFF, timer=Timer(wake_at=min(times)))
        return list(by_id.values())
