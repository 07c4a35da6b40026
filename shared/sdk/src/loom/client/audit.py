"""Audits and repairs that may take several calls, because a store has many executions or a log is long."""

from __future__ import annotations

from collections.abc import AsyncIterator

from loom.ids import ExecutionId, Namespace, SeenIncarnation
from loom.kernel import calls as c
from loom.stores.event_store import EventStore, iterate_pages


async def audit_pages(store: EventStore, namespace: Namespace | None, *, full: bool) -> AsyncIterator[c.AuditPage]:
    """Audit a namespace or, with None, the whole store. Yield the result of each call."""
    call = c.AuditStore(full=full) if namespace is None else c.AuditNamespace(namespace=namespace, full=full)
    async for page in iterate_pages(store.ask, call):
        yield page


async def audit_one(store: EventStore, namespace: Namespace, execution_id: ExecutionId, *, full: bool) -> c.AuditReport:
    """Audit an execution to the end of its log. Raises NotFound or Deleted."""
    report = await store.ask(c.ReadAudit(namespace=namespace, execution_id=execution_id, full=full))
    while report.verdict == "unfinished":
        report = await store.ask(c.ReadAudit(namespace=namespace, execution_id=execution_id))
    return report


async def repair_one(
    store: EventStore, namespace: Namespace, execution_id: ExecutionId, incarnation: SeenIncarnation
) -> c.Repaired:
    """Repair an execution. Its log is read again first, because the store only does that itself for short ones."""
    await audit_one(store, namespace, execution_id, full=True)
    call = c.Repair(namespace=namespace, execution_id=execution_id, incarnation=incarnation)
    while (repaired := await store.ask(call)).outcome == "unfinished":
        pass
    return repaired
