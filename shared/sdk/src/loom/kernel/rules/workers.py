"""Workers, from the records of their polls, and their descriptions of workflows.

A description concerns no execution, and never influences which version a start gets.
"""

from __future__ import annotations

from loom.errors import TooLarge
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.pages import fit, size_of
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.start import VERSION_SEEN_MS
from loom.kernel.store.change import Change, TxContext, WriteDescription
from loom.kernel.store.view import View

NAMES_BYTES = 2_600  # that an entry of an index in Postgres can contain; longer ones aren't listed there either


def describe_workflows(view: View, call: c.DescribeWorkflows, tx: TxContext) -> Change:
    """Replace the descriptions, in the order of their names, so that two calls can't deadlock. Raises TooLarge."""
    if len(call.items) > c.DESCRIPTIONS_MAX:
        raise TooLarge(f"{len(call.items)} descriptions, at most {c.DESCRIPTIONS_MAX}: send less at a time")
    for item in call.items:
        if (size := max(size_of(item.input_schema), size_of(item.result_schema))) > c.SCHEMA_BYTES:
            raise TooLarge(f"a schema of {item.workflow} has {size} bytes, at most {c.SCHEMA_BYTES}: leave it out")
    items = sorted(call.items, key=lambda item: (item.workflow, item.code_version))
    writes = (WriteDescription(call.namespace, call.queue, item) for item in items)
    return Change(tuple(write for write in writes if _has_short_names(write)), c.Described())


def _has_short_names(write: WriteDescription) -> bool:
    return len((write.namespace + write.queue + write.item.workflow + write.item.code_version).encode()) <= NAMES_BYTES


def list_workflows(view: View, call: c.ListWorkflows, limits: Limits) -> c.Workflows:
    """Return a page. The cursor is the number of items before the next one."""
    now, skipped, limit = view.now(), int(call.cursor or 0), min(call.limit, c.DESCRIPTIONS_MAX)
    found = view.workflows(call, Instant(now - VERSION_SEEN_MS), skipped, limit + 1)
    page = tuple(fit(found[:limit], lambda item: size_of(item.input_schema) + size_of(item.result_schema)))
    return c.Workflows(now=now, items=page, cursor=str(skipped + len(page)) if len(found) > len(page) else None)


def list_workers(view: View, call: c.ListWorkers, limits: Limits) -> c.Workers:
    """Return the first `limit` workers."""
    now = view.now()
    found = view.workers(call, now, VERSION_SEEN_MS, call.limit + 1)
    return c.Workers(now=now, items=found[: call.limit], more=len(found) > call.limit)
