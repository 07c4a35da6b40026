"""The wait of new commands for cancelled steps. Without the wait, a refund could overtake the payment it undoes."""

from __future__ import annotations

from collections.abc import Callable, Collection

from loom.ids import Instant
from loom.kernel.model.routed_steps import read_route
from loom.worker.attempts.attempts import Attempts, RunningAttempt
from loom.worker.commands.commands import Command
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.instance import WorkflowInstance

WAIT_MAX_MS = 60_000  # for cancelled steps to end, before new commands start anyway; a cancel request has its own time
UNDOS_WAIT_MS = 300_000  # for threads, before the undos after a failure begin; as long as after a default cancel
STILL_RAN = "its function still ran when the execution went on, so its effect may have come late"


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
        self._is_waiting = False  # for that time

    @property
    def have_threads(self) -> bool:
        """True while the function of an attempt that has ended still runs."""
        return bool(self._attempts.outlived) and self._attempts.has_outlived

    def must_watch_threads(self) -> bool:
        """Return whether a cleanup, an undo or the next run may have to wait for a thread that isn't silent."""
        instance = self._instance
        if all(each.is_silent or each.has_left for each in self._attempts.outlived):
            return False
        return bool(self._attempts.has_cancelled or instance.debts.has_undos or instance.done)

    async def count_wait_ms(self) -> int:
        """Return how much longer new commands wait for cancelled steps.

        When the wait after a cancel request is over, also cancel the steps that the request has spared.
        """
        interruptions = self._instance.cancels.timeouts + self._instance.commands.cleanups
        if interruptions != self._interruptions:
            # A timeout has fired or a cleanup has begun. Its commands may undo a step that still runs.
            self._interruptions = interruptions
            self._go_on_at = max(self._go_on_at, Instant(self._now() + WAIT_MAX_MS))

        # A commit outlives a cancelled attempt, so a step with a transaction counts until its receipt is closed.
        if not (self._attempts.has_cancelled or self._instance.routed.leaving or self._instance.receipts.unwanted):
            self._is_waiting = False
            return 0

        if self._instance.seen_cancel_seq is None:
            was_waiting = self._is_waiting
            self._is_waiting = self._go_on_at > self._now()
            if was_waiting and not self._is_waiting:
                # A thread that hangs must not stop the workflow for ever. `loom debts` lists it instead.
                self.abandon_threads()
            return max(0, self._go_on_at - self._now())

        # After a cancel request, the wait must leave the cleanup enough time before the cancel deadline.
        clean_up_at = await self._choose_cleanup_time()
        left_ms = max(0, clean_up_at - self._now())
        if not left_ms:
            self._attempts.end_spared()
            self.abandon_threads()
        return left_ms

    def await_threads(self, steps: Collection[Command] | None = None) -> None:
        """Let new commands also wait for the threads that have outlived a timeout, of these steps or of all."""
        if threads := self._list_threads(steps):
            self._attempts.track_outlived(threads)
            self._go_on_at = Instant(self._now() + UNDOS_WAIT_MS)

    def abandon_threads(self, steps: Collection[Command] | None = None) -> None:
        """List the running threads of `steps`, or of all steps, as abandoned, because later work may overtake them."""
        for attempt in self._list_threads(steps):
            self._instance.debts.abandon(attempt.command, STILL_RAN)

    def _list_threads(self, steps: Collection[Command] | None) -> list[RunningAttempt]:
        threads = [each for each in self._attempts.outlived if not each.has_left]
        ids = {step.id for step in steps} if threads and steps is not None else None
        return [each for each in threads if ids is None or each.command.id in ids]

    async def choose_end_time(self, *, has_failed: bool) -> Instant:
        """Return the end of the run's wait for cancelled steps, or 0 if no next run or parent's cleanup follows."""
        head = await self._log.read_head()
        is_child = head.parent_key is not None and read_route(head.parent_key) is None
        if not (head.is_serial or (is_child and has_failed)):
            return Instant(0)
        return await self.choose_go_on_time()

    async def choose_go_on_time(self) -> Instant:
        """Return when a new wait for cancelled steps ends. After a cancel request, that is well before the deadline."""
        if self._instance.seen_cancel_seq is None:
            return Instant(self._now() + WAIT_MAX_MS)
        return await self._choose_cleanup_time()

    async def _choose_cleanup_time(self) -> Instant:
        """Return when the cleanup begins even if a step hasn't ended: halfway to the cancel deadline."""
        head = await self._log.read_head()
        if head.cancel_deadline != self._cancel_deadline:
            self._cancel_deadline = head.cancel_deadline
            self._clean_up_at = Instant((self._now() + (head.cancel_deadline or self._now())) // 2)
        return self._clean_up_at
