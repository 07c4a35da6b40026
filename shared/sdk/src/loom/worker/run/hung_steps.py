"""The notice from which `loom why` and `loom needs` read which steps have a hung thread."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.store.hung_steps import REF, write_notice
from loom.worker.attempts.attempts import RunningAttempt
from loom.worker.event_log.notices import ask_for_notice
from loom.worker.event_log.owned_log import OwnedLog


class HungNotice:
    """Keeps the notice of one run up to date. Ended steps are left out, or the notice would last through long parks."""

    def __init__(self, log: OwnedLog, owner: str, now: Callable[[], Instant]) -> None:
        self._log = log
        self._owner = owner
        self._now = now
        self._written: list[tuple[RunningAttempt, bool]] = []

    async def write(self, outlived: Iterable[RunningAttempt], *, is_stuck: bool) -> None:
        """Write or delete the notice if the hung attempts have changed. In a stuck worker, ended steps count, too."""
        hung = [each for each in outlived if each.is_hung and (each.command.open or is_stuck)]
        states = [(each, each.has_place) for each in hung]
        if states != self._written:
            await ask_for_notice(self._log, self._make_call(hung))
            self._written = states

    def _make_call(self, hung: list[RunningAttempt]) -> c.Call[object]:
        own = self._log.credential
        if not hung:
            return c.DeleteTranscript(namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF)
        silent = []
        overdue = []
        for each in hung:
            if each.heartbeat and each.is_silent and each.has_place:
                silent.append((each.command.id, self._now() - each.heartbeat.count_silent_ms()))
            else:
                outlived_ms = round((asyncio.get_running_loop().time() - each.ended_at) * 1000)
                overdue.append((each.command.id, self._now() - outlived_ms))
        data = write_notice(own.token, self._owner, silent, overdue)
        return c.PutTranscript(
            namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF, data=data
        )
