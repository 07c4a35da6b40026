"""The run of one claimed execution: replay its event log, run new steps, then park or complete it."""

from __future__ import annotations

import asyncio
import logging
import math
import secrets
from collections.abc import Iterable
from contextlib import nullcontext
from dataclasses import replace
from enum import StrEnum
from itertools import chain, groupby
from operator import attrgetter
from typing import Any

from loom import metrics
from loom.client.values.converter import Packed
from loom.client.values.failures import RAISED_BY_USERS, outline_exception
from loom.errors import (
    Continuation,
    IllegalTransition,
    LimitReached,
    NonDeterminism,
    NotReplaySafe,
    OwnershipLost,
    Shredded,
    StepFailed,
    StoreUnavailable,
    TooLarge,
    UnsupportedValue,
)
from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model import late_starts, questions
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.parks import Operator, OperatorWait, Wait
from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.reruns import causes
from loom.kernel.store.blocked_steps import REPEATED
from loom.kernel.text.events import format_block
from loom.worker.attempts.attempts import Attempts, RunningAttempt
from loom.worker.attempts.deadlines import Deadlines
from loom.worker.attempts.pauses import Pauses
from loom.worker.attempts.rates import Permits
from loom.worker.commands.bugs import blame_arguments, explain_error, locate_bug, outline_error
from loom.worker.commands.commands import (
    Announce,
    AttachChild,
    AwaitBatch,
    AwaitChild,
    AwaitGroup,
    AwaitMessage,
    BeginChild,
    Command,
    Emit,
    LoggedRequest,
    RunStep,
    SendMessage,
    Sleep,
)
from loom.worker.commands.outcomes import continuation_in, decide_terminal, failed_event, is_completion
from loom.worker.event_log import event_factory
from loom.worker.event_log.batches import split_into_batches
from loom.worker.event_log.conversations import describe_start
from loom.worker.event_log.key_samples import KeySamples
from loom.worker.event_log.log_room import locate_crowded_undos, locate_overfull_map
from loom.worker.event_log.owned_log import EventRejected, OwnedLog, in_callback
from loom.worker.event_log.run_trace import RunTrace
from loom.worker.event_log.segments import TraceLog
from loom.worker.event_log.store_clock import StoreClock
from loom.worker.registry import Workflow
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.replay.message_batches import list_unended
from loom.worker.replay.shelves import Question
from loom.worker.retry import choose_retry
from loom.worker.run import keeping
from loom.worker.run.announcing import Announcer, put_approvals_first
from loom.worker.run.blocked_note import BlockedNote
from loom.worker.run.budgets import Budgets
from loom.worker.run.cancelled_steps import WAIT_MAX_MS, CancelledSteps
from loom.worker.run.ended_children import EndedChildren
from loom.worker.run.hung_note import HungNote
from loom.worker.run.inbox import Inbox
from loom.worker.run.message_batches import MessageBatch
from loom.worker.run.missed_messages import report_unanswered, report_unread
from loom.worker.run.open_waits import OpenWaits
from loom.worker.run.other_executions import OtherExecutions
from loom.worker.run.receipts import InDoubt
from loom.worker.run.routed_steps import Router, pass_on_end
from loom.worker.run.runtime import WorkerRuntime
from loom.worker.run.step_ends import StepEnds
from loom.worker.run.warm_cache import WarmExecution
from loom.worker.step_calls.places import Seat
from loom.worker.this_step import Ending

PAUSE_MAX_MS = 5_000  # if the next attempt is further away and nothing else runs, the execution parks until then
CRASH_BACKOFF_MS = 10_000  # before an execution can be claimed again that this worker failed to run
OUTDATED_DELAY_MS = 5_000  # before an execution can be claimed again whose patch this worker lacks
OUTDATED_MAX_MS = 600_000  # after its last event; then the patch may have been removed, and the execution is blocked
DEADLINE_DELAY_MS = 60_000  # before an execution without any time can be claimed again, unless it is cancelled
SUSPECT_AFTER = 2  # owners in a row that died during the same step: then it runs in a process of its own
BLOCKED_AFTER = 5  # owners in a row that died during the same step, with a known cause: then the execution is blocked
REASON_CHARS_MAX = 1_000
GRACE_S = 1.0  # for cancelled steps to finish
_WAITS = (Sleep, AwaitMessage, AwaitChild, AwaitGroup)

logger = logging.getLogger("loom.worker.run")


class RunResult(StrEnum):
    """The way in which a run ended."""

    PARKED = "parked"  # the execution waits for a timer, a message or a child
    SETTLED = "settled"  # the execution has ended, or continues as new
    BLOCKED = "blocked"  # the execution waits for an operator
    LOST = "lost"  # the worker no longer owns the execution
    RELEASED = "released"  # the worker is stopping or outdated; another one continues
    BACKED_OFF = "backed-off"  # an unexpected error in the worker; another attempt follows later
    SUSPECT = "suspect"  # the execution may have killed workers; run it in its own process, under the same grant


class Run:
    """The work on one claimed execution, from the claim until it parks, ends or is released.

    The workflow function gets its events in the order of the log.
    """

    def __init__(
        self, workflow: Workflow[..., Any], claimed: c.Claimed, requested_at: float, runtime: WorkerRuntime, seat: Seat
    ) -> None:
        self._runtime = runtime
        self._seat = seat
        self._own = claimed.credential
        self._now = StoreClock(claimed).now
        self._head = claimed.head
        self._workflow = workflow
        warm = runtime.cache.take(workflow, claimed.head)
        self._warm_since = warm.park_seq if warm else None
        self._is_kept = False  # the cache has the workflow function
        has_codec = runtime.codec is not None
        self._instance = warm.instance if warm else WorkflowInstance(workflow, claimed.head, has_codec=has_codec)
        self._instance.state.patches.may_tolerate = runtime.gates.has_replay_7
        self._trace = RunTrace(claimed, warm.traces if warm else TraceLog())
        self._samples = warm.samples if warm else None if runtime.codec is None else KeySamples(runtime.codec)
        self._log = OwnedLog(
            runtime.store,
            claimed,
            self._instance,
            renewals=runtime.renewals,
            limits=runtime.limits,
            rng=runtime.rng,
            valid_until=requested_at + claimed.ttl_ms / 1000,
            trace=self._trace,
            codec=runtime.codec,
            bucket=runtime.bucket,
            samples=self._samples,
            gates=runtime.gates,
        )
        retry = choose_retry(workflow.retry, runtime.retry)
        permits = Permits(self._own, self._log.ask_aside, seat, self._now)
        self._budgets = Budgets(self._log, claimed.head, self._now, has_codec=has_codec)
        instance = self._instance
        self._attempts = Attempts(
            self._own,
            runtime.threads,
            self._log.wake,
            seat,
            self._log,
            retry,
            permits,
            self._budgets.reservations,
            lambda: instance.is_unwinding,
        )
        self._cancelled_steps = CancelledSteps(self._log, instance, self._attempts, self._now)
        self._undos = instance.undos
        self._receipts = instance.receipts
        self._ends = StepEnds(self._log, self._instance, runtime, self._now, blocks_on_bug=workflow.on_bug == "block")
        self._others = OtherExecutions(self._log, self._ends, runtime.limits, self._now, claimed.head.queue)
        self._keeper = keeping.Keeper(self._log, self._instance.shelf, self._others, self._now)
        self._routed = instance.routed
        self._router = Router(self._log, instance, self._ends, runtime, claimed.head, retry, self._now)
        self._inbox = Inbox(self._log)
        self._open_waits = OpenWaits(self._log)
        self._blocked = self._instance.blocked_steps
        self._blocked_note = BlockedNote(self._log, self._blocked)
        self._hung_note = HungNote(self._log, claimed.head.owner or "", self._now)
        self._announcer = Announcer(self._log, runtime.gates, claimed.head.replay)
        self._children = self._instance.child_waits
        self._ended_children = EndedChildren(self._log, self._children)
        self._waits: dict[str, Command] = {}  # open waits, oldest first, without those for children
        self._batches: dict[Command, MessageBatch] = {}  # those among them for a batch of messages
        self._has_begun = False  # the run has started the commands that the replay left open
        self._sleeps = Deadlines()
        self._undated: list[tuple[Command, Instant]] = []  # sleeps whose deadline isn't in the log yet
        self._pauses = Pauses()
        self._children_to_ignore: set[str] = set()  # keys whose outcome no gather needs; goes with the next append
        self._routed_report: c.PendingWork | None = None  # the last one for which `_consume_routed` has looked
        self._has_unread = False  # the execution has ended with messages in its inbox
        self._stopping = False

    def stop(self) -> None:
        """Stop the workflow function at once, record running steps, then release the execution."""
        self._stopping = True
        if self._log.retries is not None:
            self._log.retries.stop_after(self._runtime.drain_ms / 1000)
        self._log.wake.set()

    async def execute(self) -> RunResult:
        """Run the execution until it parks, ends or can't continue here. Raises only CancelledError."""
        result, loss = RunResult.LOST, None
        self._log.start_renewing()
        try:
            result = await self._replay_and_advance()
        except OwnershipLost as lost:
            logger.warning("OwnershipLost: stopped running %s, another worker may own it: %s", self._own, lost)
            metrics.WORKER_LOST.add()
            loss = lost
        except RAISED_BY_USERS as error:
            logger.exception(
                "unexpected error while running %s; another attempt can start in %d ms", self._own, CRASH_BACKOFF_MS
            )
            result = await self._back_off(error)
        finally:
            self._log.close()
            self._attempts.end_all("detached")
            if not self._is_kept:
                await in_callback(self._instance.close)
            self._trace.end(result, loss)
        if result is RunResult.SETTLED:
            report_unanswered(self._own, self._instance.open_requests.values())
        if self._has_unread:
            await report_unread(self._runtime.store, self._own)
        return result

    async def _replay_and_advance(self) -> RunResult:
        try:
            try:
                await self._replay()
                if self._instance.is_too_late:
                    return await self._drop()
                self._keeper.begin()
                if self._warm_since:
                    return await self._advance()
                await self._log.compare_status()
                return await self._leave_to_deadline() or await self._check_crash_loop() or await self._advance()
            except (NonDeterminism, NotReplaySafe) as error:
                return await self._leave_to_newer_code() or await self._block(error)
            except (StepFailed, UnsupportedValue, InDoubt) as error:
                return await self._block_for(error)
            except Question as question:
                return await self._block_to_ask(question)
            except StoreUnavailable:  # of the bucket; the steps that have ended meanwhile must still be recorded
                if not self._stopping:
                    raise
                return await self._drain()
        except EventRejected as error:
            return await self._fail(blame_arguments(error.__cause__ or error))
        except TooLarge as error:  # of a value, perhaps only for a proxy
            return await self._fail(error)
        except Shredded as error:
            return await self._fail_shredded(error)

    async def _replay(self) -> None:
        """Replay the event log. The trace begins afterwards, so replayed work gets no spans."""
        try:
            if self._log.retries is None:
                return await self._log.replay(self._warm_since or 1)
            with self._log.retries.replaying():
                await self._log.replay(self._warm_since or 1)
        finally:
            self._trace.begin(self._now())

    async def _drop(self) -> RunResult:
        """End a scheduled execution that has got this worker too late."""
        await self._log.write(NewEvent(kind=EventKind.EXECUTION_CANCELLED, payload=NULL))
        logger.warning("dropped %s, because %s", self._own, late_starts.REASON)
        return RunResult.SETTLED

    async def _leave_to_deadline(self) -> RunResult | None:
        """Release a new execution that was given no time, so that it does nothing until a sweep has cancelled it."""
        head = self._head
        has_no_time = late_starts.has_only_started(head) and head.deadline_at == head.created_at
        if not has_no_time or self._log.has_unseen_cancel():
            return None
        await self._log.release(delay_ms=DEADLINE_DELAY_MS)
        return RunResult.RELEASED

    def _is_idle_with_undos(self) -> bool:
        """Return whether there are undos, and no attempt runs here or may have been lost with an earlier owner."""
        instance = self._instance
        return bool(instance.undos) and not self._attempts.live and not instance.count_lost_owners(self._own.token)

    async def _check_crash_loop(self) -> RunResult | None:
        """Return a result if the execution may have killed its last owners, or None to run it here.

        The sign is a step that several owners in a row started and didn't finish, whatever else they completed.
        """
        lost = self._instance.count_lost_owners(self._own.token)
        if lost >= BLOCKED_AFTER and self._head.failure is not None:
            return await self._block_because(self._head.failure)
        return RunResult.SUSPECT if lost >= SUSPECT_AFTER and self._runtime.tries_alone else None

    async def _leave_to_newer_code(self) -> RunResult | None:
        """Release an execution that doesn't replay if it has a patch which this code lacks. None: block it instead."""
        unknown = self._instance.state.patches.list_unknown()
        if not unknown or self._has_begun or self._now() - self._log.last_event_at >= OUTDATED_MAX_MS:
            return None
        logger.warning("released %s for a worker with newer code: this one lacks the patch %s", self._own, unknown[0])
        await self._log.release(delay_ms=OUTDATED_DELAY_MS)
        return RunResult.RELEASED

    async def _back_off(self, cause: BaseException) -> RunResult:
        """Release the execution with a delay and the cause.

        This counts as a claim without progress: after some of them the execution is quarantined, and finally blocked.
        """
        failure = f"its worker failed at event {self._log.last_seq} of the log: {type(cause).__name__}: {cause}"
        try:
            await self._log.release(delay_ms=CRASH_BACKOFF_MS, failure=_sanitize(failure))
        except Exception as error:
            logger.warning(
                "could not release %s; another worker can claim it when the lease expires: %s", self._own, error
            )
        return RunResult.BACKED_OFF

    async def _advance(self) -> RunResult:
        """Take one action after another until the run ends.

        Two at once could wake tasks in a different order than a replay does. The workflow function gets everything that
        has finished before its new commands start. Each step takes three turns, so unused features aren't asked.
        """
        maps = self._instance.state.maps
        if self._instance.taken_messages:  # an earlier owner was lost before their end
            await self._end_batches()
        while True:
            self._log.wake.clear()
            self._log.check_owned()
            if self._attempts.outlived:
                await self._hung_note.write(self._attempts.outlived)
            now = self._now()
            self._trace.rotate_if_full(now)
            self._forget_closed()
            self._keep_seat()
            if self._stopping:
                return await self._drain()
            if made := self._instance.defaults.take_new():
                await self._log.record(event_factory.defaults_made(await self._log.values.write_packed(made), now))
            for name in self._instance.state.patches.take_new():
                await self._announcer.record_patch(name)
            if self._instance.state.budgets.are_new:
                await self._budgets.declare(self._instance.state.budgets)
            if self._keeper.children and await self._keeper.take_due(is_cancelled=self._log.cancel_seq is not None):
                continue
            if self._receipts.unwanted and await self._give_up(self._receipts.unwanted):
                continue
            if self._instance.done and not self._is_undoing:
                if result := await self._settle():
                    return result
                continue
            if (maps.is_used or self._undos) and (overfull := await self._make_room()):
                return await self._block_for(overfull)
            if self._log.has_unseen_cancel():
                self._attempts.note_running()
                await self._log.record_cancel(self._now(), is_idle=self._is_idle_with_undos())
            elif stop := self._instance.cancels.take_call():
                await self._others.stop_children(stop)
            elif (self._routed.open or self._router.unstarted) and await self._advance_routed():
                continue
            elif misfit := self._instance.take_misfit():
                await self._set_aside(*misfit)
            elif sleep := self._sleeps.take(now):
                await self._log.record(event_factory.step_completed(sleep, self._now()))
            elif self._has_waits and not self._instance.has_new_receive() and await self._consume():
                continue  # a new wait must start first, or a later message for another wait could overtake its own
            elif self._attempts.ended:
                await self._record(self._attempts.ended.popleft())
            elif self._budgets.lines and await self._admit():
                continue
            elif retry := self._pauses.take(now):
                await self._begin(retry)
            elif wait_ms := await self._cancelled_steps.count_wait_ms():
                due_s = self._next_due()
                await self._wait_until(min(wait_ms / 1000, math.inf if due_s is None else due_s))
            elif (new_commands := self._instance.take_new_commands()) or not self._has_begun:
                await self._start(new_commands)
            elif maps.is_used and (news := maps.describe_news()):
                await self._log.record(event_factory.progress_made(maps.events, **news))
            elif self._log.has_unwritten and (self._is_busy() or not self._log.can_carry):
                await self._catch_up()  # the response may report new messages or outcomes
            elif self._is_busy():
                await self._wait_until(self._next_due(self._batches))
            else:
                return await self._park()

    async def _make_room(self) -> Exception | None:
        """Record the new limits of maps. Return an error if the log has no room for a map's items, or for the undos."""
        maps, limits = self._instance.state.maps, self._runtime.limits
        if overfull := locate_overfull_map(self._instance, self._log, limits):
            return overfull
        if new := maps.take_new_limits():
            await self._log.record(event_factory.progress_made(maps.events, **new))
        return locate_crowded_undos(self._instance, self._log, limits)

    def _keep_seat(self) -> None:
        """A cleanup also keeps its place beside timers and messages, because a wait for one would use up its time."""
        self._seat.is_urgent = self._log.cancel_seq is not None
        is_waiting = self._has_waits and (not self._seat.is_urgent or bool(self._children.started))
        lacks_room = self._budgets.lines and self._budgets.list_first()
        self._seat.keep(not (is_waiting or self._pauses or self._routed.leaving or lacks_room))

    async def _catch_up(self) -> None:
        """Write the recorded events, then cancel the steps that the workflow no longer needs."""
        await self._log.flush()
        self._attempts.end_unwanted()

    # Start commands.

    async def _start(self, new_commands: list[Command]) -> None:
        """Record new commands as started, in the order of their calls. Then start all that are still wanted."""
        self._has_begun = True
        self._instance.shelf.choose(new_commands)
        for command in new_commands:
            self._remember_wait(command)
        groups = list(self._make_start_events(new_commands))
        acts = [
            command for command in new_commands if not isinstance(command.request, _WAITS) or self._is_over(command)
        ]
        is_plain = not self._stopping and not self._children_to_ignore and not any(each.kept for each in acts)
        if not is_plain or not await self._others.begin_with_events(acts, groups):
            for events in split_into_batches(groups, self._runtime.limits):
                await self._append(*events)
        in_order = put_approvals_first(new_commands)
        for starts_child, group in groupby(in_order, lambda command: isinstance(command.request, BeginChild)):
            commands = list(group)
            if starts_child and len(commands) > 1 and not self._stopping:
                await self._others.begin_together([each for each in commands if each.open and not each.kept])
            for command in commands:
                if command.open and not self._stopping:
                    await self._begin(command)
        if self._router.unstarted and not self._stopping:
            await self._advance_routed()

    def _remember_wait(self, command: Command) -> None:
        if not isinstance(command.request, _WAITS):
            return
        self._open_waits.mark_changed()
        is_for_children = isinstance(command.request, AwaitChild | AwaitGroup)
        (self._children.started if is_for_children else self._waits)[command.id] = command
        self._instance.watch(command)
        self._log.has_unchecked_work = True
        if isinstance(command.request, Sleep):
            due_at = command.wake_at or command.request.locate_end(self._now())
            self._sleeps.add(due_at, command)
            if command.wake_at is None:
                self._undated.append((command, due_at))
        elif isinstance(command.request, AwaitBatch):
            self._batches[command] = MessageBatch(command, command.request, self._log, self._runtime.limits)

    def _make_start_events(self, new_commands: list[Command]) -> Iterable[tuple[NewEvent, ...]]:
        now, maps = self._now(), self._instance.state.maps
        news = maps.describe_news() if maps.is_used else {}
        for command in new_commands:
            if isinstance(command.request, Emit):
                yield event_factory.emitted_events(command, now)
            elif isinstance(command.request, LoggedRequest) and command.started_seq is None:
                if command is self._undos.first and isinstance(error := self._instance.outcome, BaseException):
                    news = {causes.MEMBER: self._instance.list_causes(error)}
                started = event_factory.step_started(command, has_codec=self._runtime.codec is not None, **news)
                yield (describe_start(started, command.request, self._log.values, self._runtime.limits),)
                news = {}
        if self._is_busy() or any(isinstance(command.request, RunStep) for command in new_commands):
            sleeps, self._undated = self._undated, []
            for command, due_at in sleeps:
                if command.open:
                    yield (event_factory.sleep_started(command, due_at),)

    async def _begin(self, command: Command) -> None:
        match command.request:
            case _ if command.kept is not None:
                await self._keeper.take(command, command.kept)
            case RunStep() if command in self._blocked or command.id in self._routed.open:
                pass
            case RunStep() if command.demand is not None:
                self._budgets.add(command)
            case RunStep() if command.retry_at is not None and command.retry_at > self._now():
                self._pauses.add(command.retry_at, command)
            case RunStep() if command.request.step.queue is not None:
                self._router.unstarted.append(command)
            case RunStep(step=step):
                await self._catch_up()
                turn = self._ends.receipts.begin_attempt(command) if step.has_transaction else None
                self._attempts.launch(command, turn)
            case Sleep() if self._is_over(command):
                await self._end_at_once(command, command.request)
            case AwaitBatch():
                await self._announcer.check_gate_of_batches()
            case SendMessage():
                await self._others.send(command, command.request)
            case Announce():
                await self._announcer.announce(command, command.request, self._now())
            case BeginChild() | AttachChild():
                await self._others.begin_child(command, command.request)

    async def _admit(self) -> bool:
        """Begin the steps whose wait for a budget is over. Return whether there were any."""
        steps = await self._budgets.admit()
        for step in steps:
            self._open_waits.mark_changed()
            await self._begin(step)
        return bool(steps)

    def _is_over(self, command: Command) -> bool:
        """Return whether the command is a sleep or timeout without any time. A deadline in the log comes first."""
        has_no_time = isinstance(command.request, Sleep) and command.request.delay_ms == 0
        return has_no_time and (command.wake_at or 0) <= self._now() and not self._instance.done

    async def _end_at_once(self, command: Command, sleep: Sleep) -> None:
        """End a timeout without time before the commands that it covers begin. A waiting message still comes first."""
        if sleep.event is None:
            return await self._log.record(event_factory.step_completed(command, self._now()))
        await self._log.flush()
        while command.open and not self._instance.has_new_receive() and await self._consume():
            self._forget_closed()

    async def _append(self, *events: NewEvent) -> None:
        ignore_outcomes, self._children_to_ignore = tuple(sorted(self._children_to_ignore)), set()
        await self._log.append(*events, ignore_outcomes=ignore_outcomes)

    # Routed steps.

    async def _advance_routed(self) -> bool:
        """Take the next action for the steps on other queues, and return whether there was one."""
        if self._router.unstarted:
            await self._router.start()
        elif step := self._routed.take_ended():
            if not await self._router.record_end(step) and self._has_begun:
                await self._begin(step.command)
        elif self._routed.unwanted:
            await self._router.cancel_unwanted()
        elif not (self._routed.leaving or self._instance.done) or not await self._consume_routed():
            return False
        self._open_waits.mark_changed()
        return True

    async def _consume_routed(self) -> bool:
        """Look for outcomes once for each report. `_consume` doesn't while new commands wait, or after the end."""
        pending = self._log.pending
        if pending is not None and (pending is self._routed_report or not pending.outcomes):
            return False
        self._log.pending = self._routed_report = pending or c.PendingWork(messages=True, outcomes=True)
        return await self._consume_outcomes()

    async def _finish_routed(self, *, has_succeeded: bool) -> RunResult | None:
        """Wait for the routed steps of the ended function. Return None when the execution can go on to its end.

        After a success it parks for those that are still wanted, which may not have had a worker yet. Otherwise these
        get the drain limit, as running steps do. Cancelled ones get as long as they do before a cleanup.
        """
        give_up_at, go_on_at = self._now() + self._runtime.drain_ms, math.inf
        self._seat.keep(False)
        while self._routed.open or self._router.unstarted:
            self._log.wake.clear()
            self._log.check_owned()
            if self._stopping:
                return await self._drain()
            if await self._advance_routed():
                continue
            wanted, now = [step for step in self._routed.open.values() if step.is_wanted], self._now()
            if wanted and has_succeeded and self._log.cancel_seq is None:
                self._waits, self._pauses = {}, Pauses()
                self._batches.clear()
                self._routed.await_only(with_undo=False)
                await self._write_park()
                return RunResult.PARKED
            if wanted and now >= give_up_at:
                for step in wanted:
                    self._routed.give_up(step)
            elif wanted or (not self._routed.has_undos and now < (go_on_at := min(go_on_at, now + WAIT_MAX_MS))):
                await self._wait_until(((give_up_at if wanted else go_on_at) - now) / 1000)
            else:
                break
        return None

    # Record results.

    async def _record(self, running: RunningAttempt) -> None:
        command = running.command
        settlement = running.reservation and await self._budgets.close(running)
        try:
            is_recorded = await self._ends.record_attempt(running)
        finally:
            if settlement:
                self._log.settle(settlement)
        if is_recorded and command.open and command not in self._blocked:
            assert command.retry_at is not None, "only a step with another attempt is still open"
            if command.demand is None:
                self._pauses.add(command.retry_at, command)
            else:
                self._budgets.add(command)
            self._open_waits.mark_changed()

    async def _give_up(self, steps: Iterable[Command], *, also_running: bool = False) -> bool:
        """Record the end of these steps with a transaction, unless an attempt will. Return whether there were any.

        A frozen worker could otherwise commit one after the workflow has gone on without it.
        """
        if self._attempts.ended and not also_running:
            return False
        running = set() if also_running else set(self._attempts.steps)
        idle = [step for step in steps if step.id not in running]
        for step in idle:
            await self._ends.record_given_up(step)
        return bool(idle)

    async def _consume(self) -> bool:
        """Pass a message, or the outcomes of children, to the waits that need them. Return whether there were any.

        Asks the store only if it has reported new ones.
        """
        pending = self._log.take_pending_work()
        if self._batches and await self._take_batch(has_news=pending.messages):
            return True
        if pending.messages and (oldest := await self._inbox.take_oldest(self._waits.values())):
            try:
                await self._append(event_factory.message_consumed(*oldest))
            except IllegalTransition:  # its sender has withdrawn it
                self._log.has_unchecked_work = True
            return True
        return pending.outcomes and bool(self._children.started) and await self._consume_outcomes()

    async def _take_batch(self, *, has_news: bool) -> bool:
        """Pass the first batch that is due to the workflow function. Return whether there was one."""
        for batch in self._batches.values():
            if has_news:
                await batch.look()
            if batch.is_due(self._now()):
                await batch.take()
                await self._end_batches()
                return True
        return False

    async def _end_batches(self) -> None:
        """Pass on the consumed messages of a batch. Before that, the function must get no cancel or timeout."""
        while misfit := self._instance.take_misfit():
            await self._set_aside(*misfit)
        for command, unfit in list_unended(self._instance.taken_messages):
            await self._log.record(event_factory.batch_ended(command, unfit, self._now()))

    async def _set_aside(self, consumed_seq: Sequence, error: StepFailed) -> None:
        """Record why a message didn't end its wait. The execution goes on waiting for one that fits."""
        logger.warning("%s: set aside the message %s of event %d: wrong type", self._own, error.name, consumed_seq)
        if (message_id := self._instance.unfit_requests.pop(consumed_seq, None)) is not None:
            return await self._announcer.reject_unfit(message_id, consumed_seq, error)
        await self._log.record(event_factory.message_set_aside(consumed_seq, error))

    async def _consume_outcomes(self) -> bool:
        are_many = self._runtime.gates.has_replay_5 and self._instance.has_many_children
        keys = await (self._ended_children.take_among_many() if are_many else self._ended_children.take_among_few())
        keys = [key for key in keys if key not in self._instance.shelf.stopped]
        waits = {key: wait for key in keys if (wait := self._children.locate_watcher(key))}
        outcomes = [(event_factory.outcome_consumed(wait.id, key),) for key, wait in waits.items()]
        for events in split_into_batches(outcomes, self._runtime.limits):
            await self._append(*events)
        return bool(outcomes)

    # Wait.

    def _forget_closed(self) -> None:
        """Remove the waits that have ended or were cancelled."""
        for command in self._instance.take_closed_waits():
            self._open_waits.mark_changed()
            self._waits.pop(command.id, None)
            self._batches.pop(command, None)
            self._children.started.pop(command.id, None)
            if self._has_begun and isinstance(command.request, AwaitGroup):
                self._children_to_ignore |= self._children.list_unneeded(command)
        self._children_to_ignore |= self._instance.take_left_over()

    @property
    def _has_waits(self) -> bool:
        """A warm execution has its waits for children from the beginning. They count from when a replay has them."""
        return self._has_begun and bool(self._waits or self._children.started)

    @property
    def _is_pausing(self) -> bool:
        """True while a step waits for its next attempt, or for room in a budget."""
        return bool(self._pauses or (self._budgets.lines and self._budgets.list_first()))

    @property
    def _is_undoing(self) -> bool:
        """True while an undo is open, or the undos wait for running steps."""
        return self._undos.has_begun and (self._undos.is_waiting or self._attempts.live or self._routed.has_undos)

    def _iterate_waits(self) -> Iterable[Command]:
        return chain(self._waits.values(), self._children.started.values())

    def _is_busy(self) -> bool:
        """Return whether the execution must not park: a step runs, or the next attempt at one is due soon."""
        retry_at = self._pauses.first
        return self._attempts.live or (retry_at is not None and retry_at <= self._now() + PAUSE_MAX_MS)

    def _next_due(self, batches: Iterable[Command] = ()) -> float | None:
        """Return the seconds until a sleep ends, or an attempt or one of the batches is due. None if there is none."""
        times = (
            self._sleeps.first,
            self._pauses.first,
            self._keeper.due_at,
            self._budgets.due_at if self._budgets.lines else None,
            *map(attrgetter("wake_at"), batches),
        )
        due = min((at for at in times if at is not None), default=None)
        return None if due is None else max(0, due - self._now()) / 1000

    async def _wait_until(self, seconds: float | None) -> None:
        await self._catch_up()
        await self._log.write_status()
        waits = chain(self._pauses.list_last_held(), self._budgets.list_first(), self._iterate_waits())
        notes_s = await self._open_waits.note(waits), await self._blocked_note.write_if_due()
        seconds = min((each for each in (seconds, *notes_s) if each is not None), default=None)
        alarm = None if seconds is None else asyncio.get_running_loop().call_later(seconds, self._log.wake.set)
        await self._log.wake.wait()
        if alarm is not None:
            alarm.cancel()

    # End the run.

    async def _park(self) -> RunResult:
        if self._keeper.due_at is not None:  # the child may need this worker, or its group's slot, to clean up
            await self._log.release(delay_ms=keeping.PAUSE_MS)
            return RunResult.RELEASED
        await self._blocked_note.write()
        if self._blocked and not self._is_pausing and not self._children.started:
            reason, outline = self._blocked.explain()
            return await self._ask_operator(Operator(reason=_sanitize(reason)), outline, self._instance.seen_cancel_seq)
        if not self._has_waits and not self._is_pausing:
            return await self._block_because("deadlock: it waits, but not for a step, timer, message or child")
        cache = self._runtime.cache
        keeps = not self._instance.done and cache.is_worth_keeping(self._instance, self._log.last_seq)
        with cache.expect(self._own.incarnation) if keeps else nullcontext():
            parked = await self._write_park()
            if keeps:
                self._keep_warm(parked.park_seq)
        return RunResult.PARKED

    async def _write_park(self) -> c.Parked:
        """Park with one wait for all children if they are many, and if the store allows it. Otherwise name each."""
        seen = self._instance.seen_cancel_seq
        if self._runtime.gates.has_replay_5 and self._children.are_many:
            try:
                waits = (self._children.make_wait(), *self._list_waits(self._waits.values()))
                return await self._log.park(waits, seen, self._children.list_changes())
            except (EventRejected, IllegalTransition) as error:
                logger.debug("%s: naming each child in the park: %s", self._own, error)
        return await self._log.park(self._list_waits(self._iterate_waits()), seen)

    def _list_waits(self, commands: Iterable[Command]) -> list[Wait]:
        """Return the waits of these commands, oldest first, and those of the steps that wait for another attempt."""
        in_order = sorted(commands, key=lambda command: command.future.number)
        steps = (*self._pauses.list_for_park(), *self._budgets.list_first())
        return [wait for command in (*in_order, *steps) for wait in command.waits]

    def _keep_warm(self, park_seq: Sequence) -> None:
        """Leave the workflow function to the cache. The next run may take it at once, so don't use it afterwards."""
        self._is_kept = True
        self._instance.offer_again()
        warm = WarmExecution(
            workflow=self._workflow,
            instance=self._instance,
            traces=self._trace.log,
            samples=self._samples,
            park_seq=park_seq,
            token=self._own.token,
        )
        self._runtime.cache.keep(self._own.incarnation, warm)

    async def _block(self, error: NonDeterminism | NotReplaySafe) -> RunResult:
        kind = type(error).__name__
        if isinstance(error, NonDeterminism):
            if self._instance.done and (bug := locate_bug(self._instance.outcome)) is not None:
                return await self._block_for(bug)  # the cause of the difference
            return await self._block_because(kind, expected=error.expected, actual=error.actual, at=error.at)
        return await self._block_because(f"{kind}: {error}")

    async def _block_because(self, reason: str, **members: str) -> RunResult:
        """Park until an operator decides.

        A pending cancel request counts as seen. Otherwise it would end this park at once, and every one after it.
        """
        await in_callback(self._instance.loop.detach)
        self._attempts.end_all("detached")
        details = {name: _sanitize(text) for name, text in members.items()}
        operator = Operator(reason=_sanitize(reason), **details)
        return await self._ask_operator(operator, format_block(operator), self._log.cancel_seq)

    async def _ask_operator(
        self, operator: Operator, outline: str, seen_cancel_seq: Sequence | None, wait: str = "blocked"
    ) -> RunResult:
        await self._log.park((OperatorWait(id=wait, operator=operator),), seen_cancel_seq)
        logger.error("%s is blocked: %s", self._own, outline)
        return RunResult.BLOCKED

    async def _block_for(self, error: BaseException) -> RunResult:
        """Wait for running steps, then park until an operator decides. The next owner repeats steps that fail now."""
        await self._stop_function()
        advice = f". {REPEATED}" if self._instance.repeats(error) else ""
        cause = next(iter(self._instance.list_causes(error) or ()), None) if advice else None
        operator = Operator(reason=_sanitize(explain_error(error) + advice), at=cause)
        return await self._ask_operator(operator, outline_error(error), self._log.cancel_seq)

    async def _block_to_ask(self, question: Question) -> RunResult:
        """Wait for running steps, then park until an operator says whether to keep or to repeat a command."""
        await self._stop_function()
        operator = Operator(reason=_sanitize(str(question)), at=question.command)
        return await self._ask_operator(operator, operator.reason, self._log.cancel_seq, questions.WAIT_ID)

    async def _stop_function(self) -> None:
        """Stop the workflow function without its cleanup, and record the steps that run."""
        await in_callback(self._instance.loop.detach)
        self._attempts.drop_waiting()
        await self._finish_steps("detached")

    async def _settle(self) -> RunResult | None:
        """End the execution after its workflow function has returned or raised. None: its undos come first.

        A bug blocks the execution instead.
        """
        terminal = self._terminal()
        if (bug := self._ends.locate_bug(terminal)) is not None:
            return await self._block_for(bug)
        continuation = continuation_in(self._instance.outcome)
        has_succeeded = continuation is not None or is_completion(terminal)
        if not self._undos.has_begun:
            await self._wind_down()
            if self._budgets.lines and await self._park_for_budgets(has_succeeded=has_succeeded):
                return RunResult.PARKED
            if self._routed.open and (result := await self._finish_routed(has_succeeded=has_succeeded)):
                return result
        if self._receipts.steps:
            await self._give_up(self._receipts.steps, also_running=True)
        if self._undo(is_due=not has_succeeded):
            return None
        if self._attempts.outlived:
            await self._await_outlived()
        if self._instance.step_end is not None:
            terminal = pass_on_end(self._instance.step_end, terminal)
        return await (self._end(terminal) if continuation is None else self._continue(continuation))

    async def _wind_down(self) -> None:
        """Cancel the other tasks of the ended function, and wait for running steps.

        Commands that the function made just before it returned still start. Those that its cancelled tasks make do not.
        """
        await self._runtime.cache.check_before_end(self._own.incarnation)
        new_commands = self._instance.take_new_commands()
        await in_callback(self._instance.cancel_branches)
        await self._start([command for command in new_commands if command.open])
        self._pauses.keep_only_held()
        if self._budgets.lines:
            await self._admit()
        await self._finish_steps("cancel", Instant(self._now() + self._runtime.drain_ms))
        if held := ", ".join(step.id for step in self._pauses):
            logger.warning("%s ends without the steps that a rate still holds: %s; await them", self._own, held)

    async def _park_for_budgets(self, *, has_succeeded: bool) -> bool:
        """Return whether it has parked for steps that nobody awaits. After a failure or cancel, only cleanups count."""
        waiting, needs_all = self._budgets.list_waiting(), has_succeeded and self._log.cancel_seq is None
        if not any(needs_all or step.must_wait() for step in waiting):
            if ids := ", ".join(step.id for step in waiting):
                logger.warning("%s ends without the steps that wait for a budget: %s", self._own, ids)
            return False
        await self._log.park((wait for step in self._budgets.list_first() for wait in step.waits), self._log.cancel_seq)
        return True

    async def _await_outlived(self) -> None:
        """Wait for threads that outlive their attempts, if the next run of the id could otherwise overtake them."""
        until = await self._cancelled_steps.choose_end_time()
        while self._attempts.has_outlived and (left_ms := until - self._now()) > 0:
            self._log.wake.clear()
            self._log.check_owned()
            if self._stopping:
                left_ms = min(left_ms, self._runtime.drain_ms)
                until = Instant(self._now() + left_ms)
            await self._wait_until(left_ms / 1000)

    def _undo(self, *, is_due: bool) -> bool:
        """Begin the undos, or the next one. Return False if none is left."""
        if self._undos.has_begun and not is_due:
            raise NonDeterminism("undos", "a workflow that succeeds", f"event {self._log.last_seq}")
        if not is_due or not self._undos:
            return False
        self._undos.begin()
        self._waits.clear()
        self._batches.clear()
        self._routed.await_only(with_undo=True)
        return self._attempts.live or self._routed.has_undos or self._undos.take_next()

    async def _continue(self, continuation: Continuation) -> RunResult:
        """Start the next run of the chain. An input that is too large is a bug."""
        types = None if continuation.types is None else RawJson(continuation.types)
        input = await self._log.values.write_packed(Packed(RawJson(continuation.input), types))
        await self._log.write_status()
        call = c.ContinueAsNew(
            namespace=self._own.namespace,
            execution_id=self._own.execution_id,
            credential=self._own,
            batch_id=secrets.token_hex(16),
            input=input.json,
            types=input.types,
            workflow=continuation.workflow,
            code_version=continuation.version,
            ignore_outcomes=tuple(sorted(self._children_to_ignore | self._instance.children_out_of_reach())),
        )
        await self._log.ask(call)
        return RunResult.SETTLED

    def _terminal(self) -> NewEvent | BaseException:
        cancel_seen, bytes_max = self._instance.seen_cancel_seq is not None, self._runtime.value_bytes_max
        return decide_terminal(
            self._instance.outcome, self._instance.pack_result, cancel_seen=cancel_seen, bytes_max=bytes_max
        )

    async def _end(self, terminal: NewEvent | BaseException) -> RunResult:
        """Write the last event, or fail the execution with the given exception."""
        if isinstance(terminal, NewEvent) and terminal.kind == EventKind.EXECUTION_FAILED:  # of a routed step
            await self._log.write(terminal)
        elif isinstance(terminal, NewEvent):
            result = await self._log.values.write_packed(Packed(terminal.payload, terminal.types))
            await self._log.write(replace(terminal, payload=result.json, types=result.types))
        else:
            await self._log.write(failed_event(terminal, self._instance.list_causes(terminal)))
            place = outline_error(terminal, with_source=False)
            logger.error("%s failed: %s\n%s", self._own, place, outline_exception(terminal))
        self._has_unread = self._log.pending is not None and self._log.pending.messages
        return RunResult.SETTLED

    async def _fail(self, error: BaseException) -> RunResult:
        """Fail the execution, or block it if the error is a bug or would drop undos. A full log has no park."""
        drops_undos = (self._undos or self._undos.is_waiting) and not isinstance(error, LimitReached)
        bug = error if drops_undos else self._ends.locate_bug(error)
        return await (self._end(error) if bug is None else self._block_for(bug))

    async def _fail_shredded(self, error: Shredded) -> RunResult:
        """Fail the execution with one event that needs no key. Blocked, it would pin others for ever."""
        await in_callback(self._instance.loop.detach)
        self._attempts.end_all("detached")
        while self._log.withdraw():
            pass
        return await self._end(Shredded(error.subject))

    async def _drain(self) -> RunResult:
        """The child of a routed step ends with the step's result, because its queue may get no other worker."""
        await self._stop_function()
        if (end := self._instance.step_end) is not None and end.kind == EventKind.STEP_COMPLETED:
            return await self._end(pass_on_end(end, asyncio.CancelledError()))
        await self._log.release()
        return RunResult.RELEASED

    async def _finish_steps(self, reason: Ending, turns_until: Instant | None = None) -> None:
        """Wait for running steps and record their results. After the drain limit cancel them.

        `turns_until`: also run the steps whose turn at a rate comes by then.
        """
        loop = asyncio.get_running_loop()
        limit, is_cancelled = loop.time() + self._runtime.drain_ms / 1000, False
        while (turn_s := self._pauses.count_seconds(self._now(), turns_until)) < math.inf or self._attempts.live:
            self._log.wake.clear()
            self._log.check_owned()
            if self._attempts.ended:
                await self._record(self._attempts.ended.popleft())
            elif turn_s <= 0 and (step := self._pauses.take(self._now())):
                await self._begin(step)
            elif loop.time() < limit:
                await self._wait_until(min(turn_s, limit - loop.time()))
            elif not is_cancelled:
                await self._catch_up()
                steps = ", ".join(self._attempts.steps)
                logger.warning(
                    "%s: steps cancelled after the drain limit of %d ms: %s", self._own, self._runtime.drain_ms, steps
                )
                self._attempts.end_all(reason)
                limit, is_cancelled = loop.time() + GRACE_S, True
            else:
                return


def _sanitize(text: str) -> str:
    """Shorten a text for the event log. Remove NUL and escape lone surrogates, which the store would reject."""
    return text[:REASON_CHARS_MAX].replace("\x00", "").encode("utf-8", "backslashreplace").decode() or "?"
