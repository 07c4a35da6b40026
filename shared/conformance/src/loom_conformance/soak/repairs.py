"""Repairs in a soak. They race all writers, and must neither disturb an owner nor find what isn't there."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress

from loom.errors import Contended, ExecutionGone, NotFound
from loom.ids import ANY, ExecutionId, ExecutionRef
from loom.kernel import calls as c
from loom.stores.event_store import DamageHook
from loom_conformance.checks import check
from loom_conformance.harness import Harness

DAMAGED = "ended_at"
"""The field that is damaged. No decision about a live execution reads it, so the history stays the same."""


class Repairer:
    """Asks for repairs. With a `hook` it also damages heads, so that repairs have something to write."""

    def __init__(self, harness: Harness, hook: DamageHook | None) -> None:
        self._harness = harness
        self._hook = hook

    async def damage_own(self, execution: ExecutionRef, is_leased: Callable[[], bool]) -> None:
        """Damage an execution that the caller has claimed. Raises Broken if it is repaired while the lease is live."""
        if self._hook is None:
            return
        with suppress(ExecutionGone, Contended):
            await self._hook.overwrite(execution, {DAMAGED: 1}, {})
        result = await self.repair(execution.execution_id)
        check(result is None or result.outcome != "repaired" or not is_leased(), "a repair skips a live lease")

    async def repair(self, execution_id: ExecutionId) -> c.Repaired | None:
        """Ask for a repair. Return None if there is no such execution. Raises Broken for a finding without a cause."""
        call = c.Repair(namespace=self._harness.namespace, execution_id=execution_id, incarnation=ANY)
        try:
            result = await self._harness.store.ask(call)
        except (NotFound, ExecutionGone):  # also the response of a server that is too old for repairs
            return None
        false = [finding for finding in result.findings if DAMAGED not in finding.evidence]
        check(not false, f"the audit only finds damage that was done, not {false}")
        return result

    async def list_inconsistent(self, ids: Iterable[ExecutionId]) -> list[str]:
        """Audit these executions, which have ended, and return their findings."""
        results = [await self.repair(execution_id) for execution_id in ids]
        unsound = (result for result in results if result is not None and result.outcome != "consistent")
        return [f"{result.execution.execution_id}: the last repair was {result.outcome}" for result in unsound]
