"""The note from which `loom why` and `loom needs` read which steps have a hung thread."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.store.hung_steps import REF, write_note
from loom.worker.attempts.attempts import RunningAttempt
from loom.worker.event_log.notes import ask_for_note
from loom.worker.event_log.owned_log import OwnedLog


class HungNote:
    """Keeps the note of one run up to date. Ended steps are left out, or the note would last through long parks."""

    def __init__(self, log: OwnedLog, owner: str, now: Callable[[], Instant]) -> None:
        self._log = log
        self._owner = owner
        self._now = now
        self._noted: list[RunningAttempt] = []

    async def write(self, outlived: Iterable[RunningAttempt]) -> None:
        """Write or delete the note if the hung attempts among `outlived` have changed."""
        hung = [each for each in outlived if each.is_hung and each.command.open]
        if hung != self._noted:
            await ask_for_note(self._log, self._make_call(hung))
            self._noted = hung

    def _make_call(self, hung: list[RunningAttempt]) -> c.Call[object]:
        own = self._log.credential
        if not hung:
            return c.DeleteTranscript(namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF)
        steps = [(each.command.id, self._now() - each.heartbeat.count_silent_ms()) for each in hung if each.heartbeat]
        data = write_note(own.token, self._owner, steps)
        return c.PutTranscript(
            namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF, data=data
        )
