"""The exchanges of one claim loop. Each job on the conveyor has one of the worker's places, until its end is stored."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Mapping
from contextvars import copy_context
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from loom import metrics
from loom.errors import Contended
from loom.ids import GrantSecret, Incarnation, Instant
from loom.kernel import calls as c
from loom.kernel.model.backoff import full_jitter_ms
from loom.kernel.model.heads import Head
from loom.kernel.model.replay_rules import REPLAY
from loom.kernel.rules.jobs import make_exchange
from loom.worker.attempts.first_attempts import HOLD_S
from loom.worker.conveyor.conveyed_job import ConveyedJob, Grant
from loom.worker.conveyor.kinds import Kind
from loom.worker.leases.names import WorkerName
from loom.worker.leases.outages import Outage
from loom.worker.run.run import Inheritance, Run
from loom.worker.run.runtime import WorkerRuntime
from loom.worker.step_calls.places import Places
from loom.worker.step_calls.thread_batches import ThreadBatch
from loom.worker.step_processes.claims import Polls

GATHER_S = 0.005  # after their claim, for which running jobs keep the ends of others waiting
SPLIT_FROM = 16  # places; from then on, half of them run jobs while the ends of the others are stored
BATCH_MAX = 64  # jobs in one exchange; with the largest results, its request has 2 MiB
EXCHANGES_MAX = 2  # with ends, at the same time
TRIES_MAX = 3  # of one exchange; then runs take its ends, because they can outlast an outage
RETRY_CAP_MS = 1_000
REST_S = 10.0  # after a failed exchange, for which the worker only polls

logger = logging.getLogger("loom.worker.runner")


@dataclass(frozen=True, slots=True, kw_only=True)
class ConveyorHost:
    """The worker, as the conveyor of one of its claim loops sees it."""

    runtime: WorkerRuntime
    places: Places
    outage: Outage
    name: WorkerName | None
    polls: Polls | None
    """The loop's share of the work, if the worker has processes."""
    make_poll: Callable[[int], c.ClaimRunnable]
    """Returns a poll for up to so many executions. Its `max` is 0 if the worker can take none."""
    poll_again: Callable[[GrantSecret], Awaitable[c.Claims]]
    """Polls with this secret until the store responds, or the worker stops."""
    on_polled: Callable[[bool], None]
    """Gets whether more work probably waits."""
    on_begun: Callable[[ConveyedJob], None]
    start_run: Callable[[c.Claimed, float, Inheritance, bool], asyncio.Task[None]]
    """Starts the run of a job that has left the conveyor, with its place. Without one, the run hands the job back."""
    dispatch: Callable[[c.Claimed, float], Coroutine[Any, Any, object]]
    """Starts the run of another execution, with a place of the conveyor."""
    enlist: Callable[[c.Claimed, float], None]
    """Starts the run of an execution as soon as it gets a place."""
    tasks: set[asyncio.Task[Any]]
    """The tasks that the worker waits for when it stops."""


class Conveyor:
    """Runs the jobs that a claim loop's polls have begun, and replaces those polls while the queue has a backlog.

    `has_new_servers`: no server of the previous release is left, which would refuse the calls that begin jobs.
    """

    has_backlog = False
    """True while the claim loop should give its places to the conveyor, instead of polling."""

    def __init__(self, host: ConveyorHost, kinds: Mapping[str, Kind], *, has_new_servers: bool) -> None:
        self.has_new_servers = has_new_servers
        self._is_asking = False  # the claim loop waits for a place, in order to give it to the conveyor
        self._host = host
        self._kinds = kinds
        self.starts = tuple(kind.start for kind in kinds.values())
        self._loop = asyncio.get_running_loop()
        self._variables = copy_context()  # neither a run nor an exchange may get those of a job
        most = host.places.most
        self._batch = min(most if most < SPLIT_FROM else (most + 1) // 2, BATCH_MAX)
        self._rests_until = 0.0
        self._is_closed = False
        self._free = 0  # places for the next exchange
        self._running: dict[ConveyedJob, None] = {}
        self._young: set[ConveyedJob] = set()  # those of `_running` that were claimed within GATHER_S
        self._are_gathered = asyncio.Event()  # no job is young, and the ends of the last ones are sent
        self._ends: list[tuple[ConveyedJob, c.JobEnd]] = []
        self._unstored: dict[Incarnation, ConveyedJob] = {}  # the finished jobs whose ends the store may lack
        self._ending = 0  # exchanges with ends that are under way
        self._claiming = 0  # exchanges with room that are under way
        self._is_due = False  # `_send` is about to run

    @property
    def can_claim(self) -> bool:
        """True if the conveyor is open, and the worker can take a new execution."""
        return not self._is_closed and self._make_poll(1).max > 0

    def add_starts(self, poll: c.ClaimRunnable) -> c.ClaimRunnable:
        """Return the poll with the jobs that the store may begin."""
        is_open = self.has_new_servers and not self._is_closed and self._loop.time() >= self._rests_until
        return replace(poll, starts=self.starts) if is_open else poll

    async def take_claims(self, poll: c.ClaimRunnable, claims: c.Claims, requested_at: float) -> None:
        """Run the jobs that a poll has begun. Steps may have taken their places while the poll was waiting."""
        if not self.has_new_servers:
            # An execution only gets today's replay rules once their gate is on.
            self.has_new_servers = any(each.head.replay_rules == REPLAY for each in claims.items)
        if claims.begun:
            call = make_exchange(poll)
            assert call is not None
            places = min(len(claims.begun), self._host.places.free)
            for _ in range(places):
                await self._host.places.take()
            self._begin(call, claims.begun, requested_at, places)

    def track_backlog(self, claims: c.Claims) -> None:
        """Take over if a poll that seems to have left more work has found a job."""
        if self._loop.time() >= self._rests_until:
            self.has_backlog |= bool(claims.begun) or any(self._is_new_job(each.head) for each in claims.items)

    def _is_new_job(self, head: Head) -> bool:
        is_new = head.last_seq == 1 and head.parent_key is None and head.replay_rules == REPLAY
        return is_new and head.workflow_key in self._kinds

    async def take_places(self, wait_for_place: Callable[[], Awaitable[bool]]) -> None:
        """Claim executions for the next free places. The conveyor keeps them, as long as nothing else waits for one."""
        places = self._host.places
        if not places.free:
            self._is_asking = True
            has_place = await wait_for_place()
            self._is_asking = False
            if not has_place:
                return
            self._free += 1
        for _ in range(places.free):
            await places.take()
            self._free += 1
        self._send()

    def close(self) -> None:
        """Claim nothing more, and leave the running jobs to runs. The ends of the finished jobs are still sent."""
        self._is_closed = True
        for job in list(self._running):
            job.hand_over()
        self._send()

    def rescue(self, head: Head) -> None:
        """Give a new claim the job's result if its end is still on the way. Otherwise that claim would repeat the job.

        A failover ends all leases at once, so a call may claim the jobs whose ends it or another call carries.
        """
        if job := self._unstored.get(head.incarnation):
            job.rescue()

    # Called by the jobs.

    def take_end(self, job: ConveyedJob, end: c.JobEnd) -> None:
        """Store the end with the next exchange."""
        self._ends.append((job, end))
        self._unstored[job.head.incarnation] = job
        self._remove(job)

    def pass_to_run(self, job: ConveyedJob) -> None:
        """Start the run of a job that leaves the conveyor."""
        self._remove(job)
        self._start_run(job)

    def _remove(self, job: ConveyedJob) -> None:
        del self._running[job]
        self._young.discard(job)
        self._send_soon()

    def _send_soon(self) -> None:
        if not self._is_due:  # the other jobs that end in this turn of the loop share the exchange
            self._is_due = True
            self._loop.call_soon(self._send, context=self._variables.copy())

    def _start_run(self, job: ConveyedJob, *, has_place: bool = True) -> asyncio.Task[None]:
        job.close()
        claimed, inheritance = job.describe_claim()
        task = self._variables.copy().run(self._host.start_run, claimed, self._loop.time(), inheritance, has_place)
        if (first := inheritance.first) is not None:
            task.add_done_callback(lambda _: first.abandon(), context=self._variables.copy())
        return task

    # Exchanges.

    def _send(self) -> None:
        """Start the exchanges that are due."""
        self._is_due = False
        while self._ends or self._free:
            if self._young and len(self._ends) + self._free < self._batch:
                # A statement costs as much as several jobs, so small batches must merge.
                return
            if self._ends:
                must_wait = self._ending >= EXCHANGES_MAX
            else:
                # An exchange without ends may wait for the queue's lock, so it doesn't count towards that limit.
                must_wait = self._claiming > 0 and self.has_backlog and not self._is_closed
            if must_wait:
                break
            self._start_exchange()
        if not self._young:
            self._are_gathered.set()

    def _start_exchange(self) -> None:
        ends = self._ends[: self._batch]
        del self._ends[: self._batch]
        free = min(self._free, self._batch - len(ends))
        self._free -= free
        poll = self._make_poll(self._count_room(len(ends), free))
        if not poll.max:
            self._put_back(free)
            free = 0
        if ends or free:
            self._ending += bool(ends)
            self._claiming += bool(poll.max)
            exchange = self._exchange(self._make_call(poll, ends), [job for job, _ in ends], free)
            self._start_task(exchange)

    def _make_poll(self, most: int) -> c.ClaimRunnable:
        """Return the claim loop's poll. Its `max` is 0 if the loop can take no new execution."""
        call, polls = self._host.make_poll(most), self._host.polls
        narrowed = call if polls is None or not call.max else polls.narrow(call)
        return replace(call, max=0) if narrowed is None or narrowed.backlog else narrowed

    def _count_room(self, ends: int, free: int) -> int:
        """Return for how many of an exchange's places it may claim the next execution."""
        if not self.has_backlog or self._is_closed:
            return 0
        if self._host.polls is not None and self._host.polls.is_heavy and self._claiming:
            # The claims under way don't count towards the room for processes yet.
            return 0
        if self._host.places.count_waitlists() > self._is_asking:
            # Steps and other claim loops get the places of the ended jobs in their usual turns.
            return free
        return free + ends

    def _make_call(self, poll: c.ClaimRunnable, ends: list[tuple[ConveyedJob, c.JobEnd]]) -> c.ExchangeJobs:
        pauses = self._host.runtime.pauses[poll.namespace]
        if poll.max and pauses.may_hold:
            poll = pauses.narrow_poll(poll, self) or poll
        return c.ExchangeJobs(
            namespace=poll.namespace,
            queue=poll.queue,
            workflows=poll.workflows,
            starts=self.starts,
            ends=tuple([end for _, end in ends]),
            room=poll.max,
            grant_secret=poll.grant_secret,
            owner=poll.owner,
            ttl_ms=self._host.runtime.ttl_ms,
            replay=REPLAY,
            tails_from=poll.tails_from,
            spares_expired=poll.spares_expired,
        )

    async def _exchange(self, call: c.ExchangeJobs, ended: list[ConveyedJob], free: int) -> None:
        """Make the call, and give each of its places to a job or a run, or back to the worker."""
        requested_at = self._loop.time()
        response = await self._ask(call)
        answer = response or c.Exchanged(stored=(False,) * len(ended))
        if answer.begun and self._young:
            # Two batches that run together also end together. The worker and the database would then take turns,
            # instead of working at the same time.
            self._are_gathered.clear()
            await self._are_gathered.wait()
        self._ending -= bool(ended)
        self._claiming -= bool(call.room)
        left = free + self._settle(ended, answer)
        if answer.has_polled:
            self.has_backlog = bool(answer.begun) and self._loop.time() >= self._rests_until
            self._host.on_polled(len(answer.begun) + len(answer.claimed) >= call.room)
        if answer.begun:
            self._begin(call, answer.begun, requested_at, len(answer.begun))
            left -= len(answer.begun)
        for claimed in map(_shorten_lease, answer.claimed):
            if left:
                left -= 1
                self._start_task(self._host.dispatch(claimed, requested_at))
            else:  # an earlier try has claimed it for the place of an end that this one has left out
                self._host.enlist(claimed, requested_at)
        self._put_back(left)
        self._send()

        if response is None and call.room:
            # A try may have been made without a response. Its claims would be idle until their leases expire.
            for claimed in (await self._host.poll_again(call.grant_secret)).items:
                self._host.enlist(_shorten_lease(claimed), requested_at)

    async def _ask(self, call: c.ExchangeJobs) -> c.Exchanged | None:
        """Return the response, or None after a refusal or several failures. The worker then polls for a while."""
        runtime, outage = self._host.runtime, self._host.outage
        attempt = 0
        while True:
            try:
                answer = await runtime.store.ask(call)
            except Exception as error:
                # Leases lapse during an outage. Their owners get them back first, or their jobs would run twice.
                outage.track_failure()
                attempt += 1
                if attempt == TRIES_MAX or self._is_closed or not isinstance(error, Contended):
                    logger.warning("worker %s failed to exchange jobs, and runs them one by one: %s", call.owner, error)
                    self.has_backlog = False
                    self._rests_until = self._loop.time() + REST_S
                    return None
                call = replace(call, spares_expired=True)
                await asyncio.sleep(full_jitter_ms(attempt - 1, runtime.rng, cap_ms=RETRY_CAP_MS) / 1000)
            else:
                if outage.began_at is not None:
                    outage.track_end()
                return answer

    def _settle(self, ended: list[ConveyedJob], answer: c.Exchanged) -> int:
        """Forget the jobs whose ends are stored, and return their number. Runs get the others, with their results."""
        stored = 0
        for job, is_stored in zip(ended, answer.stored, strict=True):
            incarnation = job.head.incarnation
            if not is_stored:
                # The run only keeps the result once it learns of the lost lease, and a new claim may come before that.
                self._start_run(job).add_done_callback(partial(self._unstored.pop, incarnation))
                continue
            self._unstored.pop(incarnation, None)
            stored += 1
            job.close()
            job.forget()
            if self._host.name:
                self._host.name.forget(job.credential)
        if stored:
            metrics.CLAIMS.add(stored, rule="runnable")
            metrics.WORKER_STEPS.add(stored, outcome="completed")
        return stored

    def _begin(self, call: c.ExchangeJobs, begun: tuple[c.BegunJob, ...], requested_at: float, places: int) -> None:
        offset_ms = begun[-1].claimed_at - round(self._loop.time() * 1000)
        grant = Grant(
            runtime=self._host.runtime,
            owner=self,
            call=call,
            requested_at=requested_at,
            offset_ms=offset_ms,
            threads=ThreadBatch(),
        )
        jobs = [ConveyedJob(each, self._kinds[each.workflow_key], grant) for each in begun]
        for number, job in enumerate(jobs):
            self._host.on_begun(job)
            if number >= places:
                self._start_run(job, has_place=False)
            elif self._is_closed:
                self._start_run(job)
            else:
                self._running[job] = None
                self._young.add(job)
                job.start(self._variables.copy())
        # The time only counts once all tasks have called their functions.
        self._loop.call_soon(self._loop.call_later, GATHER_S, self._stop_gathering, jobs, grant.threads)

    def _stop_gathering(self, jobs: list[ConveyedJob], threads: ThreadBatch) -> None:
        threads.dissolve()
        if not self._young.isdisjoint(jobs):
            self._young.difference_update(jobs)
            self._send_soon()
        if running := [job for job in jobs if job in self._running]:
            self._loop.call_later(HOLD_S - GATHER_S, _end_holds, running)

    def _put_back(self, places: int) -> None:
        for _ in range(places):
            self._host.places.put_back()

    def _start_task(self, work: Coroutine[Any, Any, object]) -> None:
        task = self._loop.create_task(work, context=self._variables.copy())
        self._host.tasks.add(task)
        task.add_done_callback(self._host.tasks.discard)


def rescue_overtaken(head: Head, conveyors: Iterable[Conveyor], runs: Iterable[Run]) -> None:
    """Give a new claim the results that its worker is still writing under a lease that a failover has ended."""
    if head.token.counter == 1:
        # Nobody has owned the execution before, and a backlog mustn't search all runs for each of its claims.
        return
    for conveyor in conveyors:
        conveyor.rescue(head)
    for run in runs:
        if run.head.incarnation == head.incarnation and run.head.token.epoch < head.token.epoch:
            run.rescue_results()


def _end_holds(jobs: list[ConveyedJob]) -> None:
    for job in jobs:
        job.end_hold()


def _shorten_lease(claimed: c.Claimed) -> c.Claimed:
    """Return the claim with less than a whole lease. Its run then renews it before a step, as after a poll."""
    return replace(claimed, ttl_ms=claimed.ttl_ms - 1, lease_until=Instant(claimed.lease_until - 1))
