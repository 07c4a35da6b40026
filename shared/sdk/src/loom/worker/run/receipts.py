"""The receipts of one run. No failure or cancel of a step gets into the log while its transaction may commit."""

from __future__ import annotations

import asyncio
import itertools
import logging
from collections.abc import Callable
from functools import partial
from typing import Any

from loom.client.values.converter import Packed
from loom.errors import Fatal, Shredded
from loom.hooks import HOOKS
from loom.kernel.model.backoff import full_jitter_ms
from loom.worker.commands.commands import RunStep, StepCommand
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.receipts import OpenReceipts
from loom.worker.run.runtime import WorkerRuntime
from loom.worker.step_calls.functions import call_function, submit_alone
from loom.worker.step_calls.variables import make_step_variables
from loom.worker.step_options.transactions import PERMISSION, Committed, Permission, Receipt
from loom.worker.this_step import ThisStep, as_this_step

PATIENCE_S = 30  # to close a receipt, beyond the length of a lease, for which a frozen worker may keep its lock
BACKOFF_CAP_MS = 5_000

logger = logging.getLogger("loom.worker.transactions")


class InDoubt(Exception):
    """The worker can't find out whether a step has committed. Users see this name in the reason of the block."""


class Receipts:
    """Gives attempts their permissions, and closes receipts. `pack` converts the result of a step."""

    def __init__(
        self, log: OwnedLog, logged: OpenReceipts, runtime: WorkerRuntime, pack: Callable[[RunStep, Any], Packed]
    ) -> None:
        self._log = log
        self._logged = logged
        self._runtime = runtime
        self._pack = pack
        self._receipts: dict[StepCommand, Receipt] = {}

    def begin_attempt(self, step: StepCommand) -> Permission:
        """Return the permission for the step's next attempt."""
        receipt = self._find(step)
        return Permission(receipt, receipt.next_number())

    def end_attempts(self, step: StepCommand) -> bool:
        """Keep the step's attempts from beginning to commit. Return whether its receipt is in doubt."""
        receipt = self._find(step)
        receipt.next_number()
        return receipt.is_in_doubt

    def forget(self, step: StepCommand) -> None:
        """Free the receipt of a step that has ended."""
        self._receipts.pop(step, None)

    async def close(self, step: StepCommand) -> Committed | None:
        """Return the step's result, or None if no attempt has committed or ever will. Raises InDoubt."""
        if not self.end_attempts(step):
            return None
        loop, name = asyncio.get_running_loop(), step.request.step.name
        deadline = loop.time() + self._runtime.ttl_ms / 1000 + PATIENCE_S
        for failures in itertools.count():
            self._log.check_owned()
            try:
                return await self._try_to_close(step, step.request, deadline - loop.time())
            except Shredded:
                raise
            except Exception as error:
                backoff_s = full_jitter_ms(failures, self._runtime.rng, cap_ms=BACKOFF_CAP_MS) / 1000
                if isinstance(error, Fatal) or loop.time() + backoff_s >= deadline:
                    raise InDoubt(
                        f"step {name} may have committed, but its receipt can't be read: resume the execution when "
                        f"the database is available. The cause is {type(error).__name__}: {error}"
                    ) from error
                own, kind = self._log.credential, type(error).__name__
                logger.warning("%s: could not read the receipt of step %s, retrying: %s", own, name, kind)
                await asyncio.sleep(backoff_s)
        raise AssertionError

    async def _try_to_close(self, step: StepCommand, request: RunStep, within_s: float) -> Committed | None:
        """Try once to close the receipt, in a new task and thread, because those of the attempts may hang."""
        receipt = self._find(step)
        variables = make_step_variables(request.variables)
        variables.run(PERMISSION.set, Permission(receipt, receipt.next_number(), only_closes=True))
        closing = asyncio.create_task(self._call_as_step(step, request), context=variables)
        try:
            await asyncio.wait([closing], timeout=within_s)
        finally:
            is_late = closing.cancel()
        if is_late:
            raise TimeoutError("the database didn't respond in time")
        return closing.result()

    async def _call_as_step(self, step: StepCommand, request: RunStep) -> Committed | None:
        """Call the step's wrapper to close the receipt. The hooks run, too, because they may choose the database."""
        own = self._log.credential
        key = step.make_key(own.execution_id, own.incarnation)
        view = ThisStep(
            name=request.step.name,
            execution_id=own.execution_id,
            attempt=step.attempts + 1,
            idempotency_key=key,
            fence=own.token,
        )
        with as_this_step(view):
            committed: Committed | None = await call_function(request.step.plain, (), {}, submit_alone, HOOKS)
            return committed

    def _find(self, step: StepCommand) -> Receipt:
        if step not in self._receipts:
            self._receipts[step] = self._make_receipt(step)
        return self._receipts[step]

    def _make_receipt(self, step: StepCommand) -> Receipt:
        own, logged, ttl_ms = self._log.credential, self._logged.steps[step], self._runtime.ttl_ms
        key = step.make_key(own.execution_id, own.incarnation).removeprefix(own.execution_id)
        return Receipt(
            function=step.request.step.plain,
            row={
                "namespace": own.namespace,
                "execution_id": own.execution_id,
                "started_ms": self._logged.started_at,
                "key": key + logged.call + self._runtime.receipt_salt,
                "fence": int(own.token),
            },
            idle_ms=min(ttl_ms, step.request.step.timeout_ms or ttl_ms),
            pack=partial(self._pack, step.request),
            values=self._log.values.for_subject(self._log.values.subject),
            destination=self._runtime.destinations[own.namespace],
            copy_arguments=step.request.copy_arguments,
            is_metered=step.request.step.rate is not None or step.request.step.reserve is not None,
            is_in_doubt=logged.sure_for != own.token,
        )
