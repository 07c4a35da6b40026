"""One job on the conveyor, from its claim until its end is stored or a run has it."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import Context
from dataclasses import dataclass, replace
from functools import partial
from time import time_ns
from typing import TYPE_CHECKING, Any, NoReturn, Protocol

from loom import tracing
from loom.client.inheritance import read_origin
from loom.client.values.converter import Converter, Packed
from loom.client.values.failures import RAISED_BY_USERS
from loom.client.values.storage import Values
from loom.errors import OwnershipLost
from loom.ids import Credential, Instant, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model import payloads as p
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.rules.jobs import STEP_SEQ, VALUE_BYTES, build_head
from loom.kernel.rules.polls import encode_log
from loom.kernel.rules.sizes import size_of
from loom.worker.attempts.attempts import call_and_pack, run_attempt
from loom.worker.attempts.first_attempts import HOLD_S, FirstAttempt, SideStore
from loom.worker.checkpoint import Checkpoint
from loom.worker.commands.commands import RunStep
from loom.worker.commands.snapshots import Snapshot
from loom.worker.conveyor.kinds import Kind
from loom.worker.event_log.segments import TraceLog
from loom.worker.leases.lease import Lease, Nobody
from loom.worker.replay.main_task import convert_input
from loom.worker.replay.parts import TODAY
from loom.worker.replay.receivers import convert_value
from loom.worker.run.held_steps import locate_named
from loom.worker.run.pause_list import PausesUnknown
from loom.worker.run.rescued_results import Rescued, Start
from loom.worker.run.run import Inheritance
from loom.worker.run.runtime import WorkerRuntime
from loom.worker.run.step_ends import pack_step_result
from loom.worker.step_calls.process_state import ProcessGuard
from loom.worker.step_calls.reporter import Reporter
from loom.worker.step_calls.sessions import Sessions
from loom.worker.step_calls.thread_batches import ThreadBatch
from loom.worker.step_calls.variables import isolate_decimals
from loom.worker.this_step import ThisStep, WithWatchedKey

if TYPE_CHECKING:
    from loom.worker.step_processes.pool import Borrower
    from loom.worker.step_processes.process import StepProcess

_ATOMS = (type(None), bool, int, str)


class Owner(Protocol):
    """The conveyor, as one of its jobs sees it."""

    def take_end(self, job: ConveyedJob, end: c.JobEnd) -> None: ...
    def pass_to_run(self, job: ConveyedJob) -> None: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Grant:
    """The facts that the jobs of one exchange share."""

    runtime: WorkerRuntime
    owner: Owner
    call: c.ExchangeJobs
    requested_at: float
    offset_ms: int
    """The difference between the store's clock and the loop's."""
    threads: ThreadBatch


class ConveyedJob:
    """A job whose STEP_STARTED is stored. It listens to its lease, and is the storage of its attempt's checkpoints."""

    keeps_nested_calls = True

    def __init__(self, begun: c.BegunJob, kind: Kind, grant: Grant) -> None:
        head = build_head(grant.call, begun, kind.start)
        self.head = head
        self.credential = Credential(
            namespace=head.namespace,
            execution_id=head.execution_id,
            incarnation=head.incarnation,
            token=head.token,
            grant_secret=grant.call.grant_secret,
        )
        self._kind = kind
        self._grant = grant
        self._runtime = grant.runtime
        self._loop = asyncio.get_running_loop()
        self._start = Event(
            seq=Sequence(1),
            kind=EventKind.EXECUTION_STARTED,
            payload=begun.payload,
            types=begun.types,
            fence=Token(head.token - 1),
            kernel=True,
            recorded_at=head.created_at,
            traceparent=head.traceparent,
        )
        self._lease = Lease(self.credential, grant.requested_at + grant.runtime.ttl_ms / 1000, self)
        self._converter = TODAY.converter(has_codec=self._runtime.codec is not None)
        self._values = Values(_refuse_call, head.namespace, self._runtime.codec, head.subject)
        self._pending = c.PendingWork()
        self._loss: Exception | None = None
        self._segment: tracing.Segment | None = None
        self._first: FirstAttempt | None = None
        self._timer: asyncio.TimerHandle | None = None
        self._has_own_timer = False
        self._is_running = True  # until the conveyor has the job's end, or a run has the job

    def start(self, variables: Context) -> None:
        """Begin the job in a task with these context variables. Its lease is renewed until `close`."""
        self._runtime.renewals.start_renewing(self._lease)
        self._task = self._loop.create_task(self._work(), name=self._kind.command, context=variables)

    def close(self) -> None:
        """Stop renewing the lease, because the end is stored or a run takes over."""
        self._runtime.renewals.stop_renewing(self._lease)
        self._lease.listener = Nobody()

    def forget(self) -> None:
        """Break the reference cycles of a job whose end is stored, so that its values are freed at once."""
        self._first = None
        del self._task

    # The attempt.

    async def _work(self) -> object:
        """Return the function's result or raise its exception, for a run that has taken the attempt over."""
        try:
            request = await self._prepare()
            if request is None:
                return None
            address = request.step._process
            pool = None if address is None else self._runtime.open_processes()
            if address is None or pool is None:
                return await self._attempt(request, None, None)
            # A hand-over would kill a new process in the middle of its imports, so that time doesn't count.
            self._has_own_timer = True
            borrower = pool.add_borrower(self.head, asyncio.Event())
            async with borrower.borrow(address, self._limit_time) as process:
                return await self._attempt(request, borrower, process)
        except RAISED_BY_USERS:
            if self._first is None:
                # The function hasn't begun. The run meets the same error, and knows what it means.
                return None
            raise
        finally:
            self.hand_over()

    async def _prepare(self) -> RunStep | None:
        """Return the call of the job's step, or None if a run must record something before it."""
        if tracing.is_on() and self._begin_trace():
            return None
        start = await self._values.read_event(self._start)
        defaults = TODAY.defaults(self._converter)
        job, step = self._kind.job, self._kind.step
        isolate_decimals()
        form = self._converter.parse(start.payload)["input"]
        constraints = job.constraints is not False
        args, kwargs = convert_input(job, self._converter, defaults, form, start.types, constraints=constraints)
        if defaults.new:
            # A retry must get the same random id, so the log must have it before the first attempt.
            return None
        self._start = start  # a codec that fails at the hand-over would otherwise repeat the job
        arguments = Snapshot(tuple(args), kwargs, shared=None)
        return RunStep(step, arguments, None, self._kind.result_type)

    def _begin_trace(self) -> bool:
        """Let the sampler decide as for a run. Return whether the trace is recorded, and so needs a run's spans."""
        log = TraceLog()
        log.observe(self._start, link=1)
        origin = log.decide_origin(self._now(), tracing.threshold_ms())
        count = tracing.EventCount(since=origin.since, events=origin.events)
        self._segment = tracing.Segment(self.head.ref, self.head.workflow, self.head.token)
        self._segment.begin(origin.parent, origin.links, count, claimed_ns=time_ns(), replayed=1)
        return self._segment.is_recorded

    async def _attempt(self, request: RunStep, borrower: Borrower | None, process: StepProcess | None) -> object:
        # Look right before the call, because an earlier job may have blocked the loop since the claim.
        if self._loop.time() >= self._runtime.pauses[self.head.namespace].clear_until and await self._may_be_paused():
            return None
        if not self._is_running or self._loop.time() >= self._lease.valid_until:
            return None
        args, kwargs = request.copy_arguments()
        self._first = first = FirstAttempt(
            arguments=request.arguments,
            view=self._make_view(),
            task=self._task,
            began_at=self._loop.time(),
            process=process,
            borrower=borrower,
        )
        if process is not None:
            self._limit_time()
        pack = partial(self._pack, first, request)

        def submit(call: Callable[[], Any]) -> Future[Any]:
            if process is None:
                call = partial(call_and_pack, first.view, pack, call)
            first.call = self._runtime.threads.submit(call)
            if first.on_call is not None:
                first.on_call(first.call)
            return first.call

        try:
            result = await run_attempt(request.step, args, kwargs, first.view, submit, process, self._grant.threads)
        finally:
            first.ended_at = self._loop.time()
        pack(result)
        if end := await self._make_end(first, request, result):
            self._stop_running()
            first.view._close_sessions()
            self._grant.owner.take_end(self, end)
        return result

    async def _may_be_paused(self) -> bool:
        try:
            pauses = await self._runtime.pauses[self.head.namespace].read(self.head)
        except PausesUnknown:
            return True
        return locate_named(pauses.items, self._kind.step.name, self.head, None) is not None

    def _make_view(self) -> ThisStep:
        own, step, runtime = self.credential, self._kind.step, self._runtime
        is_guarded = step._process is None and runtime.has_neighbours()
        return WithWatchedKey(
            name=step.name,
            execution_id=own.execution_id,
            attempt=1,
            idempotency_key=self._make_key(),
            fence=own.token,
            checkpoint=Checkpoint(f"checkpoints/{STEP_SEQ}", self),
            _reporter=Reporter(self._kind.command, self.report),
            _destination=runtime.destinations[own.namespace],
            _origin=read_origin(self.head),
            _result_waits=runtime.result_waits,
            _read_times=self._read_times,
            _may_repeat=True,
            _sessions=Sessions(),
            _process_guard=ProcessGuard(step.name, step.plain) if is_guarded else None,
        )

    def _make_key(self) -> str:
        return f"{self.credential.execution_id}@{int(self.credential.incarnation)}/{STEP_SEQ}"

    def _read_times(self) -> tuple[Instant, Instant]:
        return self.head.created_at, self._now()

    def _now(self) -> Instant:
        return Instant(round(self._loop.time() * 1000) + self._grant.offset_ms)

    # The end.

    def _pack(self, first: FirstAttempt, request: RunStep, result: object) -> None:
        """Convert the result at once, in any thread, because the next job may change the same object."""
        if first.packed is None:
            try:
                first.packed = pack_step_result(self._converter, self._runtime, request, result)
            except RAISED_BY_USERS as error:
                first.packed = error

    async def _make_end(self, first: FirstAttempt, request: RunStep, result: object) -> c.JobEnd | None:
        """Return the end of a job whose step and execution get the same small result. None leaves it to a run."""
        view, packed = first.view, first.packed
        if not self._is_running or view.has_traces or view._usages or view._answers or view._awaited:
            return None
        if not isinstance(packed, Packed) or size_of(packed.json, packed.types) > VALUE_BYTES:
            return None
        try:
            is_atom = type(result) in _ATOMS and request.result_type in (Any, type(result))
            if not is_atom and not _arrives_unchanged(self._converter, packed, request, self._kind):
                return None
            stored = await self._values.write_packed(packed)
        except RAISED_BY_USERS:
            return None
        await view.finish_reports()  # none is under way, so this only drops the late ones
        completed = p.StepCompleted(command=self._kind.command, type=RunStep.TYPE, result=stored.json, at=self._now())
        return c.JobEnd(
            credential=self.credential,
            payload=encode({**completed, "ran_ms": round(first.count_s() * 1000)}),
            result=stored.json,
            types=stored.types,
            traceparent=None if self._segment is None else tracing.current(),
        )

    # The hand-over.

    def hand_over(self) -> None:
        """Leave the job to a run, unless the conveyor has its end or a run has it already."""
        if self._is_running:
            self._stop_running()
            self._grant.threads.dissolve()
            if self._first is None and self._task is not asyncio.current_task():
                self._task.cancel()  # it may be waiting for a process
            self._grant.owner.pass_to_run(self)

    def rescue(self) -> None:
        """Leave the result of this finished job to the worker's next claim, as a run does when it loses its lease."""
        first = self._first
        assert first is not None
        assert isinstance(first.packed, Packed)
        start = Start(self._kind.command, self._make_key(), None, self.credential.token)
        view = replace(first.view, checkpoint=Checkpoint(first.view.checkpoint.ref), _reporter=Reporter())
        self._runtime.rescued.keep(self.credential, Rescued(start, first.packed, round(first.count_s() * 1000), view))

    def end_hold(self) -> None:
        """Leave the job to a run, because HOLD_S has passed since its claim."""
        if not self._has_own_timer:
            self.hand_over()

    def _limit_time(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._loop.call_later(HOLD_S, self.hand_over)

    def _stop_running(self) -> None:
        self._is_running = False
        if self._timer is not None:
            self._timer.cancel()

    def describe_claim(self) -> tuple[c.Claimed, Inheritance]:
        """Return the claim as of now, and what its run takes over. It needs no call, so an outage delays no timeout."""
        head = self.head
        started = Event(
            seq=STEP_SEQ,
            kind=EventKind.STEP_STARTED,
            payload=self._kind.start.payload,
            fence=head.token,
            kernel=True,
            recorded_at=head.status_at,
            traceparent=head.traceparent,
        )
        # A run that has less than a whole lease renews it before an attempt, and so hears of a cancel or a new owner.
        left_ms = min(int((self._lease.valid_until - self._loop.time()) * 1000), self._runtime.ttl_ms - 1)
        claimed = c.Claimed(
            credential=self.credential,
            lease_until=Instant(self._now() + left_ms),
            ttl_ms=left_ms,
            head=head,
            log=encode_log((self._start, started)),
            pending=self._pending,
        )
        return claimed, Inheritance(first=self._first, segment=self._segment, loss=self._loss)

    # Called by the lease renewer.

    def on_pending_work(self, pending: c.PendingWork) -> None:
        """Leave a cancelled job to a run."""
        if pending.cancel_seq is not None:
            self._pending = pending
            self.hand_over()

    def on_lease_lost(self, error: Exception) -> None:
        """Leave the job to a run, which keeps its result or its thread for the next claim."""
        self._loss = self._loss or error
        self.hand_over()

    # Called by the attempt. Only a run can make these calls.

    async def save_checkpoint(self, ref: str, data: bytes) -> None:
        await (await self._open_side()).save_checkpoint(ref, data)

    async def read_checkpoint(self, ref: str) -> bytes | None:
        return await (await self._open_side()).read_checkpoint(ref)

    async def report(self, step: str, start: int, values: RawJson) -> None:
        await (await self._open_side()).report(step, start, values)

    async def _open_side(self) -> SideStore:
        first = self._first
        if first is not None and first.ended_at is None:
            self.hand_over()
            await first.is_settled.wait()
        if first is None or first.side is None:
            raise OwnershipLost("the job has ended")
        return first.side


def _arrives_unchanged(converter: Converter, packed: Packed, request: RunStep, kind: Kind) -> bool:
    """Return whether the job's workflow function would get this result, and end with the same JSON. May raise."""
    defaults = TODAY.defaults(converter)
    subject = f"the result of {kind.job.name}"
    value = convert_value(converter, defaults, packed.json.parse(), packed.types, request.result_type, subject, "")
    return not defaults.new and converter.pack(value, subject, kind.job.result_type) == packed


async def _refuse_call(call: c.Call[Any], /) -> NoReturn:
    raise LookupError("only a run reads and writes large values")
