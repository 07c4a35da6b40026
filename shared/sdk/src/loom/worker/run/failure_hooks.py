"""The calls of the user's `on_failure` hooks. No hook can change what becomes of the execution."""

from __future__ import annotations

import asyncio
import inspect
import logging
from collections import deque
from collections.abc import Callable
from functools import partial
from typing import Literal

from loom.client.values.failures import RAISED_BY_USERS, describe_exception
from loom.errors import LoomError, StepFailed
from loom.hooks import FAILURE_HOOKS, Failure
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.text.events import why_blocked
from loom.stores.event_store import EventStore
from loom.worker.attempts.attempts import RunningAttempt
from loom.worker.commands.bugs import outline_error
from loom.worker.run.tracebacks import free_variables

HOOK_S = 5.0
ATTEMPTS_KEPT = 20  # each exception keeps the frames of its step

logger = logging.getLogger("loom.worker.run")


class FailureHooks:
    """Calls the hooks for one run, each in a task of its own."""

    def __init__(self, head: Head) -> None:
        self._describe = partial(
            Failure, namespace=head.namespace, workflow=head.workflow, execution_id=head.execution_id
        )
        self._attempts: deque[Failure] = deque()
        self._calls: set[asyncio.Task[None]] = set()

    def report_attempt(self, ended: RunningAttempt) -> None:
        """Report an attempt whose function has raised an exception. A delay by a rate or budget doesn't count."""
        if ended.has_begun and not ended.task.cancelled() and (error := ended.task.exception()) is not None:
            failure = self._describe(kind="attempt", error=error, step=ended.view.name, attempt=ended.view.attempt)
            if len(self._attempts) == ATTEMPTS_KEPT:
                free_variables(self._attempts.pop().error)
            self._attempts.appendleft(failure)
            self._call_all(failure)

    def report(self, kind: Literal["failed", "blocked", "timed-out"], error: BaseException) -> None:
        """Report an end or a block that the store has recorded."""
        if isinstance(error, StepFailed):
            self._call_all(self._describe(kind=kind, error=self._find_raised(error), step=error.name))
        else:
            self._call_all(self._describe(kind=kind, error=error))

    async def finish(self) -> None:
        """Wait for the calls under way, because the process may end after this run."""
        if self._calls:
            await asyncio.wait(self._calls, timeout=HOOK_S)
        while self._attempts:
            free_variables(self._attempts.pop().error)

    def _find_raised(self, recorded: StepFailed) -> BaseException:
        """Return the step's own exception if it was raised in this run, and else the one from the event log."""
        for error in (each.error for each in self._attempts if each.step == recorded.name):
            form = describe_exception(error)
            if (form["type"], form["message"]) == (recorded.type_name, recorded.message):
                return error
        return recorded

    def _call_all(self, failure: Failure) -> None:
        for hook in FAILURE_HOOKS:
            call = asyncio.create_task(_call(hook, failure))
            self._calls.add(call)
            call.add_done_callback(self._calls.discard)


async def report_if_blocked(store: EventStore, run: Head) -> None:
    """Call the hooks if the store has blocked the run for the failure that its worker has just reported.

    A job that kills its process gets no further worker, so nobody else would call them.
    """
    if not FAILURE_HOOKS:
        return
    try:
        head = await store.ask(c.ReadHead(namespace=run.namespace, execution_id=run.execution_id))
    except LoomError as error:
        logger.warning("%s: could not find out whether to call the on_failure hooks: %s", run.execution_id, error)
        return
    if head.incarnation == run.incarnation and (reason := why_blocked(head.waits)):
        hooks = FailureHooks(head)
        hooks.report("blocked", RuntimeError(reason))
        await hooks.finish()


async def _call(hook: Callable[[Failure], object], failure: Failure) -> None:
    try:
        if inspect.isawaitable(result := hook(failure)):
            async with asyncio.timeout(HOOK_S):
                await result
    except RAISED_BY_USERS as error:
        name = getattr(hook, "__name__", hook)
        logger.warning("%s: the on_failure hook %s raised %s", failure.execution_id, name, outline_error(error))
