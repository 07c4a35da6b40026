"""How long new commands wait for cancelled steps. Otherwise a refund could overtake the payment that it should undo."""

from __future__ import annotations

from collections.abc import Callable

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.worker.attempts.attempts import Attempts
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.instance import WorkflowInstance

WAIT_MAX_MS = 60_000  # for cancelled steps to end, before new commands start anyway; a cancel request has its own time


class CancelledSteps:
    """The steps of one run that are cancelled, and still run."""

    def __init__(
        self, log: OwnedLog, instance: WorkflowInstance, attempts: Attempts, now: Callable[[], Instant]
    ) -> None:
        self._log = log
        self._instance = instance
        self._attempts = attempts
        self._now = now
        self._cancel_deadline: Instant | None = None
        self._clean_up_at = Instant(0)  # the latest time for a cancelled workflow to begin its cleanup
        self._interruptions = 0  # how many of the function's timeouts and cleanups this run has seen
        self._go_on_at = Instant(0)  # the latest time to start commands after the last of them

    @property
    def have_threads(self) -> bool:
        """True while the function of an attempt that has ended still runs."""
        return bool(self._attempts.outlived) and self._attempts.has_outlived

    async def count_wait_ms(self) -> int:
        """Return how much longer to wait for them. When a cancel's time is over, also end the steps that it spared."""
        if (count := self._instance.cancels.timeouts + self._instance.commands.cleanups) != self._interruptions:
            self._interruptions, self._go_on_at = count, Instant(self._now() + WAIT_MAX_MS)
        # a commit outlives a cancelled attempt, so a step with a transaction counts until its receipt is closed
        if not (self._attempts.has_cancelled or self._instance.routed.leaving or self._instance.receipts.unwanted):
            return 0
        if self._instance.seen_cancel_seq is None:
            return max(0, self._go_on_at - self._now())
        left_ms = max(0, await self._choose_cleanup_time() - self._now())
        if not left_ms:
            self._attempts.end_spared()
        return left_ms

    async def choose_end_time(self) -> Instant:
        """Return until when the end of the run waits for them. It only does if runs use its id one after another."""
        if not (await self._read_head()).is_serial:
            return Instant(0)
        if self._instance.seen_cancel_seq is None:
            return Instant(self._now() + WAIT_MAX_MS)
        return await self._choose_cleanup_time()

    async def _read_head(self) -> Head:
        own = self._log.credential
        return await self._log.ask(c.ReadHead(namespace=own.namespace, execution_id=own.execution_id))

    async def _choose_cleanup_time(self) -> Instant:
        """Leave half of the time until the cancel deadline for the cleanup, even if a step doesn't end."""
        head = await self._read_head()
        if head.cancel_deadline != self._cancel_deadline:
            self._cancel_deadline = head.cancel_deadline
            self._clean_up_at = Instant((self._now() + (head.cancel_deadline or self._now())) // 2)
        return self._clean_up_at
