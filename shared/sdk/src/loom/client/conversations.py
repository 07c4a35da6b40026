"""The reads for the conversation of a tree of executions, which `loom show` and the console share."""

from __future__ import annotations

from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from loom import ids
from loom.client.following import Follower
from loom.errors import Deleted, Gone, NotFound
from loom.kernel import calls as c
from loom.kernel.explain.conversations.lines import Tree
from loom.kernel.explain.timeline.present import is_child_of
from loom.kernel.explain.timeline.rows import Row
from loom.kernel.model.heads import Head
from loom.stores.event_store import EventStore

EXECUTIONS_MAX = 200  # below the root
EVENTS_MAX = 30_000  # of their logs; the one that exceeds this is the last
BYTES_MAX = 32 << 20  # likewise
DEPTH_MAX = 8
REPORT_PAGES_MAX = 12


async def read_descendants(store: EventStore, root: Tree, read_child: Callable[[Row], Awaitable[Tree]]) -> None:
    """Add the nearest descendants to the tree, and what its models are writing. The totals count those left out."""
    waiting, known = deque([root]), {str(root.head.execution_id)}
    reads = events = size = 0
    while waiting:
        tree = waiting.popleft()
        if any(row.part == "model" and row.state == "running" for row in tree.rows.values()):
            tree.reports = await read_reports(store, tree.head)
        for row in sorted((row for row in tree.rows.values() if row.child), key=lambda row: row.kind != "child"):
            if row.child in known:
                tree.repeats.add(row.seq)
            elif reads < EXECUTIONS_MAX and events < EVENTS_MAX and size < BYTES_MAX and len(tree.path) < DEPTH_MAX:
                reads += 1
                if child := await _locate_child(row, read_child):
                    tree.children[row.seq], child.path = child, (*tree.path, row.seq)
                    events, size = events + child.head.last_seq, size + child.head.log_bytes
                    known.add(child.head.execution_id)
                    waiting.append(child)


async def _locate_child(row: Row, read_child: Callable[[Row], Awaitable[Tree]]) -> Tree | None:
    with suppress(NotFound, Deleted, Gone):
        child = await read_child(row)
        return child if is_child_of(child.head, row) else None
    return None


async def read_reports(store: EventStore, head: Head) -> dict[str, Sequence[Any]]:
    """Return the values that the open steps have reported, by their ids."""
    call = c.ReadEvents(
        namespace=head.namespace,
        execution_id=head.execution_id,
        incarnation=head.incarnation,
        from_seq=ids.Sequence(head.last_seq + 1),
        after_report=0,
    )
    follower, values = Follower(head.link), dict[str, Sequence[Any]]()
    with suppress(Deleted, Gone, ValueError):  # the run has ended meanwhile, or a number is too long to parse
        for _ in range(REPORT_PAGES_MAX):
            if not (reports := (await store.ask(call)).reports):
                break
            values |= {update.step: update.values for update in follower.read((), reports)}
            call = replace(call, after_report=reports[-1].number)
    return values
