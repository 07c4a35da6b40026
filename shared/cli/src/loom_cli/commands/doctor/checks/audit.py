"""Check that the audit has no open finding. It reads what audits have found, and doesn't audit itself."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import NotFound
from loom.kernel import calls as c
from loom.kernel.text.commands import Commands
from loom.stores.event_store import EventStore
from loom_cli.commands.audit import format_finding
from loom_cli.commands.doctor.checks.findings import Finding, ok, skip, wrong


async def check_audit(store: EventStore, commands: Commands) -> Finding:
    """Report the number of open findings, and the first one."""
    try:
        page = await store.ask(c.ListAllFindings())
    except NotFound:
        return skip("audit", "the event store has no audit", "upgrade the event store")
    if not page.items:
        return ok("audit", "no open findings")
    found = f"open findings: {len(page.items)}{'+' if page.cursor else ''}, such as {format_finding(page.items[0])}"
    return wrong("audit", found, f"run `{replace(commands, namespace=None).format('audit')}`")
