"""The notice from which `loom why` reads that a worker doesn't claim a workflow, because its processes are busy."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Collection

from loom.kernel import calls as c
from loom.kernel.store.busy_processes import REF, write_notice
from loom.worker.attempts.attempts import RunningAttempt
from loom.worker.event_log.notices import ask_for_notice
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.step_processes.pool import Borrower

LOOK_S = 2.0  # between the looks at the worker's claims; a shorter attempt isn't worth two further calls


class ProcessesNotice:
    """Keeps the notice of one run up to date, from its first step with a process on."""

    def __init__(self, log: OwnedLog, borrower: Borrower) -> None:
        self._log = log
        self._borrower = borrower
        self._written: bytes | None = None

    async def write_if_due(self, attempts: Collection[RunningAttempt]) -> float:
        """Write or delete the notice if it has changed. Return the seconds until the next look."""
        if not attempts:
            return math.inf
        begun_by = asyncio.get_running_loop().time() - LOOK_S
        long_ones = (each for each in attempts if each.process and each.has_begun and each.began_at <= begun_by)
        workflows = self._borrower.list_crowded()
        if workflows and (attempt := next(long_ones, None)):
            await self._write(write_notice(attempt.request.step.name, workflows))
        else:
            await self.delete()
        return LOOK_S

    async def _write(self, data: bytes) -> None:
        own = self._log.credential
        if data != self._written:
            self._written = data
            await ask_for_notice(
                self._log,
                c.PutTranscript(
                    namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF, data=data
                ),
            )

    async def delete(self) -> None:
        """Delete the notice, if this run has written one."""
        own = self._log.credential
        if self._written is not None:
            self._written = None
            await ask_for_notice(
                self._log,
                c.DeleteTranscript(namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF),
            )
