"""Links from an execution and its steps to their lines in the team's log viewer."""

from __future__ import annotations

from urllib.parse import quote

from htpy import Node, a

from loom.ids import Instant
from loom.kernel.explain.timeline.rows import Row
from loom.kernel.model.heads import Head
from loom.kernel.store.digests import chain_id
from loom.kernel.text.times import show_second

MARGIN_MS = 60_000  # the clocks of workers differ from the store's
HOUR_MS = 3_600_000


def link_to_logs(pattern: str | None, head: Head, now: Instant, row: Row | None = None) -> Node:
    """Return the link for the execution, or for the step in `row`. None without a viewer, and for other rows."""
    if pattern is None or (row is not None and row.kind != "step"):
        return None
    began_at = head.created_at if row is None else row.began_at
    ended_at = head.ended_at if row is None else row.ended_at
    if ended_at is None:
        # The link must cover the lines that are still to come, and not change with each update of a live page.
        ended_at = (now // HOUR_MS + 2) * HOUR_MS
    since = Instant(max(0, began_at - MARGIN_MS))
    until = Instant(ended_at + MARGIN_MS)
    values = {
        "namespace": head.namespace,
        "execution_id": chain_id(head.ref),  # a run has logged under this id, even if a later run has the id now
        "step": "" if row is None else row.name,
        "from": show_second(since).replace(" ", "T"),
        "to": show_second(until).replace(" ", "T"),
        "from_ms": str(since),
        "to_ms": str(until),
    }
    address = pattern
    for name, value in values.items():
        address = address.replace(f"{{{name}}}", quote(value, safe="", errors="replace"))
    return a(href=address, rel="noreferrer")["Open the log lines"]
