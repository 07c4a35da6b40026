"""Check that a worker polls for each workflow with runnable executions."""

from __future__ import annotations

from collections.abc import AsyncIterator

from loom.errors import ExecutionGone, NotFound
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Status
from loom.kernel.text.commands import Commands
from loom.stores.event_store import EventStore, iterate_pages
from loom_cli.commands.doctor.checks.findings import Finding, ok, wrong

PAGE = 500
PAGES_MAX = 4
"""Limits the check to the newest 2,000 pending and running executions of each namespace."""


async def check_workers(store: EventStore, commands: Commands) -> list[Finding]:
    """For each queue and workflow, take one execution and ask the store why it isn't running."""
    now = (await store.ask(c.ReadStore())).now or 0
    findings = []
    for namespace in (await store.ask(c.ListNamespaces())).items:
        waiting: dict[tuple[str, str, int], list[Head]] = {}
        async for head in _list_begun(store, namespace):
            if head.queue is not None and (head.owner is None or (head.lease_until or 0) <= now):
                waiting.setdefault((head.queue, head.workflow_key, head.replay), []).append(head)
        for heads in waiting.values():
            if reason := await _why_without_worker(store, heads[0]):
                findings.append(_report(heads, reason, commands))
    return findings or [ok("workers", "every workflow with runnable executions has a worker")]


def report_no_worker(commands: Commands) -> Finding:
    """Return the one finding for a database on which nothing runs. Each worker there also contains the services."""
    found = "no worker is running on this database, so no job starts, and no timer or schedule fires"
    fix = f"run `{commands.format_worker(None)}`, or start the application or the services that use this database"
    return wrong("workers", found, fix)


async def _list_begun(store: EventStore, namespace: Namespace) -> AsyncIterator[Head]:
    call = c.ListExecutions(namespace=namespace, statuses=(Status.PENDING, Status.RUNNING), limit=PAGE)
    async for page in iterate_pages(store.ask, call, PAGES_MAX):
        for head in page.items:
            yield head


async def _why_without_worker(store: EventStore, head: Head) -> c.Reason | None:
    try:
        why = await store.ask(c.ReadWhy(namespace=head.namespace, execution_id=head.execution_id))
    except (NotFound, ExecutionGone):
        return None  # it was deleted or started again meanwhile, so a worker is there
    return next((reason for reason in why.reasons if reason.code == "no-worker"), None)


def _report(heads: list[Head], reason: c.Reason, commands: Commands) -> Finding:
    first = heads[0]
    where, waiting = f"queue {first.queue} in namespace {first.namespace}", f"executions waiting: {len(heads)}"
    if reason.count:
        found = f"all that poll {where} are too old for replay rules {first.replay}; {waiting}"
        return wrong(f"worker for {first.workflow_key}", found, "upgrade Loom in these workers")
    found = f"none polls {where}; {waiting}"
    command = commands.format_remedy(first, reason, first.queue)
    return wrong(f"worker for {first.workflow_key}", found, f"run `{command}`")
