"""The export of many small executions, in a number of reads that doesn't grow with them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from loom.errors import TooLarge
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.kernel.model.large_values import has_references
from loom.kernel.model.log_digests import digest_log
from loom.kernel.model.pages import PAGE_BYTES
from loom.kernel.model.parks import Edge
from loom.kernel.model.records import Meta
from loom.kernel.model.store_limits import TOGETHER_MAX, Limits
from loom.kernel.retention.archive_lines import encode_lines
from loom.kernel.store.view import View

LINE_BYTES = 400  # of an event or an edge, about, without its payload


def export_executions(view: View, call: c.ExportExecutions, limits: Limits) -> c.Exports:
    """Return those executions that fit into a page with everything that they have."""
    if len(call.incarnations) > TOGETHER_MAX:
        raise TooLarge(f"the call has more than {TOGETHER_MAX} incarnations: send less at a time")
    found = view.heads_of(call.incarnations)
    named = (found[incarnation] for incarnation in dict.fromkeys(call.incarnations) if incarnation in found)
    heads = tuple(_fit(view, [head for head in named if head.namespace == call.namespace and head.ended]))
    rows = tuple(head.row_id for head in heads)
    logs, edges, metas = view.whole_logs(rows), view.whole_edges(rows), view.metas(rows, whole=True)
    exports = (
        _export(head, logs.get(head.row_id, ()), edges.get(head.row_id, ()), metas.get(head.row_id)) for head in heads
    )
    return c.Exports(items=tuple(filter(None, exports)))


def estimate_lines(head: Head) -> int:
    """Return about how many bytes the head and the events have as lines."""
    return head.log_bytes + LINE_BYTES * (head.last_seq + 2)


def _fit(view: View, heads: Sequence[Head]) -> Iterator[Head]:
    beside, left = view.bytes_beside_logs(tuple(head.row_id for head in heads), LINE_BYTES), PAGE_BYTES
    for head in heads:
        if head.row_id in beside and (size := estimate_lines(head) + beside[head.row_id]) <= left:
            left -= size
            yield head


def _export(head: Head, events: Sequence[Event], edges: Sequence[Edge], meta: Meta | None) -> c.Export | None:
    if any(has_references(event.payload, event.types) for event in events) or any(
        edge.outcome and has_references(edge.outcome, edge.types) for edge in edges
    ):
        return None
    return c.Export(
        incarnation=head.incarnation,
        last_seq=head.last_seq,
        events=len(events),
        edges=len(edges),
        log_digest=digest_log(events),
        lines=encode_lines((head, *events, *edges, *([meta] if meta else ()))),
    )
