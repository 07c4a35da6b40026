"""The needs for failed items. Their runs have ended well, so no other need shows that work is missing."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from loom.kernel import calls as c
from loom.kernel.failures.queries import OLDEST_SHOWN
from loom.kernel.failures.text import format_failed_items
from loom.kernel.model.heads import Head
from loom.kernel.text.tallies import list_causes


def group_failed_items(heads: Sequence[Head], *, more: bool) -> list[c.Need]:
    """Return a need for each workflow and cause, the one with the most items first."""
    groups: defaultdict[tuple[str, str, str], list[tuple[Head, int]]] = defaultdict(list)
    for head in sorted(heads, key=lambda head: (head.status_at, head.row_id)):
        for cause, items in list_causes(head.tally) if head.tally else ():
            groups[head.namespace, head.workflow, cause].append((head, items))
    sizes = {key: sum(items for _, items in group) for key, group in groups.items()}
    return [
        _make_need([head for head, _ in groups[key]], key[-1], sizes[key], more=more)
        for key in sorted(groups, key=lambda key: -sizes[key])
    ]


def _make_need(heads: Sequence[Head], cause: str, items: int, *, more: bool) -> c.Need:
    return c.Need(
        code="failed-items",
        text=format_failed_items(heads[0].workflow, cause, items, count=len(heads), more=more),
        namespace=heads[0].namespace,
        workflow=heads[0].workflow,
        key=cause,
        count=len(heads),
        more=more,
        since=heads[0].status_at,
        oldest=tuple(head.ref for head in heads[:OLDEST_SHOWN]),
    )
