"""One run of `explore`: a new Loom, the user's scenario, and at most one crash."""

from __future__ import annotations

import asyncio
import copy
import threading
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from typing import Any

from loom.client.executions import Execution
from loom.errors import ExecutionFailed, LoomError, Stale
from loom.hooks import HOOKS
from loom.kernel import calls as c
from loom.kernel.model import payloads
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.heads import Status
from loom.kernel.text.events import shorten
from loom.testing.crash_reports import Ending
from loom.testing.crashes import WRITES
from loom.testing.local_loom import Loom
from loom.testing.virtual_time import Deadlock, run_virtually
from loom.worker.process.step_workflows import Work
from loom.worker.registry import Workflow
from loom.worker.this_step import this_step

Scenario = Callable[[Loom, Execution[Any]], Awaitable[Any]]

SETTLING_S = 60  # of virtual time, for children that still run when the workflow has ended
WRITE_CHARS_MAX = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The arguments of `explore` that all its runs share."""

    workflow: Workflow[..., Any]
    args: tuple[Any, ...]
    kwargs: Mapping[str, Any]
    workflows: Sequence[Work]
    scenario: Scenario | None
    decisions: Mapping[str, Any]
    reset: Callable[[], Any] | None
    effects: Callable[[], Any] | None
    compare: Callable[[Any], Any] | None
    timeout_s: float
    worker: Mapping[str, Any]


class CrashRun:
    """A run that crashes `at` a position such as `before 3`, or nowhere. It is also the store of its worker."""

    def __init__(self, plan: Plan, at: str | None = None) -> None:
        self.writes = 0
        self.write: str | None = None  # the one at which it crashed
        self._plan = plan
        self._at = at
        self._attempts: Counter[tuple[str, str, int]] = Counter()  # by name, idempotency key and number
        self._running = 0
        self._changed = threading.Condition()
        self._store: Any = None

    @property
    def ran_twice(self) -> tuple[str, ...]:
        """The names of the steps of which the same attempt began twice."""
        return tuple(dict.fromkeys(name for (name, _, _), count in self._attempts.items() if count > 1))

    def play(self) -> Ending:
        """Return how the run ends. Without a crash, raise Deadlock if it doesn't, and the scenario's exceptions."""
        HOOKS.append(self._count_attempt)
        try:
            return run_virtually(self._play)
        finally:
            HOOKS.remove(self._count_attempt)

    async def _play(self) -> Ending:
        plan = self._plan
        await _call(plan.reset)
        try:
            async with Loom(codec=plan.worker.get("codec"), large_values=plan.worker.get("large_values")) as env:
                with _limit_real_time(plan.timeout_s):
                    ending = await self._execute(env)
        except Exception as error:
            if self.write is None:
                raise
            ending = Ending(error=f"{type(error).__name__}: {error}")
        finally:
            with self._changed:  # a crash can't stop a thread, whose effects must not reach the next run
                self._changed.wait_for(lambda: not self._running, plan.timeout_s)
        return replace(ending, effects=copy.deepcopy(await _call(plan.effects)))

    async def _execute(self, env: Loom) -> Ending:
        plan, self._store = self._plan, env.memory
        env.work(*dict.fromkeys((plan.workflow, *plan.workflows)), store=self, **{"warm": None, **plan.worker})
        ref = plan.workflow.options(id=plan.workflow.name, queue=plan.worker.get("queue", "default"))
        with env.signed_in("explorer"):
            execution = await env.client.start(ref, *plan.args, **plan.kwargs)
        deciding = asyncio.create_task(_decide_forever(env, plan.decisions))
        try:
            returned = await plan.scenario(env, execution) if plan.scenario else None
            ending = await self._read_ending(execution)
            await _settle(env)
        finally:
            if not deciding.cancel():
                deciding.result()  # a decision that the store refuses is the cause of a Deadlock
        return replace(ending, scenario=copy.deepcopy(returned))

    async def _read_ending(self, execution: Execution[Any]) -> Ending:
        try:
            result = await execution.result()
        except ExecutionFailed as error:
            return Ending(error=f"{type(error).__name__}: {error}")
        return Ending(result=self._plan.compare(result) if self._plan.compare else result)

    @contextmanager
    def _count_attempt(self) -> Iterator[None]:
        step = this_step()
        is_in_thread = asyncio._get_running_loop() is None
        with self._changed:
            self._attempts[step.name, step.idempotency_key, step.attempt] += 1
            self._running += is_in_thread
        try:
            yield
        finally:
            with self._changed:
                self._running -= is_in_thread
                self._changed.notify_all()

    # The store of the worker.

    async def ask(self, call: Any) -> Any:
        if not _is_write(call):
            return await self._store.ask(call)
        self.writes += 1
        if self._at not in (f"before {self.writes}", f"after {self.writes}"):
            return await self._store.ask(call)
        own = getattr(call, "sender", None) or call.credential
        side = self._at.split()[0]
        self.write = shorten(f"{own.execution_id} crashed {side} it wrote {_describe(call)}", WRITE_CHARS_MAX)
        if side == "after":
            with suppress(LoomError):
                await self._store.ask(call)
        with suppress(LoomError):  # the wait for the lease would let the workflow's timeouts pass
            await self._store.ask(c.Release(namespace=own.namespace, execution_id=own.execution_id, credential=own))
        raise Stale("the worker crashed here, because of explore")

    def __getattr__(self, name: str) -> Any:
        return getattr(self._store, name)


def _is_write(call: Any) -> bool:
    return isinstance(call, WRITES) or (isinstance(call, c.PutTranscript) and call.ref.startswith("checkpoints/"))


def _describe(call: Any) -> str:
    """Return the events that travel with the call, and what the call itself writes."""
    parts = [_describe_event(event) for event in getattr(call, "events", ())]
    match call:
        case c.Park():
            parts.append("a park")
        case c.Send():
            parts.append(f"the message {call.name} to {call.execution_id}")
        case c.StartChild() | c.Attach():
            parts.append(f"the child {call.child_key}")
        case c.StartChildren():
            parts += [f"the child {child.child_key}" for child in call.children]
        case c.ContinueAsNew():
            parts.append("its next run")
        case c.PutTranscript():
            parts.append("a checkpoint")
    return ", ".join(parts)


def _describe_event(event: NewEvent) -> str:
    if event.kind in (
        EventKind.STEP_STARTED,
        EventKind.STEP_COMPLETED,
        EventKind.STEP_FAILED,
        EventKind.STEP_RETRIED,
        EventKind.EXECUTION_STEP_DELAYED,
        EventKind.EXECUTION_STEP_BEGUN,
    ):
        form: payloads.OfCommand = event.payload.parse()
        return f"{event.kind} {form['command']}"
    return event.kind


async def _call(function: Callable[[], Any] | None) -> Any:
    result = function() if function else None
    return await result if isinstance(result, Awaitable) else result


async def _decide_forever(env: Loom, decisions: Mapping[str, Any]) -> None:
    while decisions:
        for approval in [each async for each in env.client.approvals() if each.key in decisions]:
            admitted = (name for name in approval.by if name not in approval.not_by)
            name = next(admitted, "approver" if approval.groups or approval.not_by else None)
            id, key = approval.execution_id, approval.key
            await env.client.decide(id, key, decisions[key], decided_by=name, groups=approval.groups)
        await env.memory.wait_for_change()


async def _settle(env: Loom) -> None:
    for _ in range(SETTLING_S):
        await asyncio.sleep(1)
        if not any(head.status in (Status.PENDING, Status.RUNNING) for head in env.memory.rows.heads.values()):
            return


@contextmanager
def _limit_real_time(seconds: float) -> Iterator[None]:
    """Raise Deadlock in the running task if the block takes longer. The loop's own timers are on virtual time."""
    loop, task, is_inside, is_late = asyncio.get_running_loop(), asyncio.current_task(), True, False
    assert task is not None

    def interrupt() -> None:
        nonlocal is_late
        is_late = is_inside and task.cancel()

    timer = threading.Timer(min(seconds, threading.TIMEOUT_MAX), loop.call_soon_threadsafe, (interrupt,))
    timer.start()
    try:
        yield
    except asyncio.CancelledError:
        if not is_late:
            raise
        task.uncancel()
        raise Deadlock(f"the run didn't end within {seconds:g} s: end it in the scenario, or raise timeout") from None
    finally:
        is_inside = False
        timer.cancel()
        timer.join()
