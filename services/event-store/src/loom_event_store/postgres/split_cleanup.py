"""The cleanup after a split: a database deletes the rows that another shard keeps. It touches no bucket."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.storage.rows import Row

PAGES = 50  # of a table, in one transaction
REPORT_S = 10.0

PARENTS = {
    "head": ("event_store.heads", "head"),
    "schedule": ("event_store.schedules", "incarnation"),
    "erasure": ("retention.erasures", "id"),
}
"""The table and the column to which a key refers. Every other key begins with its namespace."""


async def delete_foreign_rows(at: Statements, namespaces: Sequence[str] | None, report: Callable[[str], None]) -> int:
    """Delete the rows of these namespaces, or with None of all, and return their number.

    Whatever the caller names, the rows of a namespace that the database owns stay.
    """
    await at.run("forget_foreign_batches")  # before their entries
    tables = await at.all("placed_tables", return_row)
    deleted, reported_at = 0, time.monotonic()
    for table in (table for table in tables if table["key"] not in PARENTS):
        statement = _write_deletion(table, tables)
        for page in range(0, table["pages"], PAGES):  # the fence keeps foreign rows on their pages
            async with at.connection.transaction(isolation="read_committed"):
                await at.run("pass_fence")
                deleted += await at.connection.fetchval(statement, (page, 0), (page + PAGES, 0), namespaces)
            if time.monotonic() > reported_at + REPORT_S:
                reported_at = time.monotonic()
                report(f"deleted {deleted:,} rows so far; {table['name']} is at {page / table['pages']:.0%}")
    return deleted


def _write_deletion(table: Row, tables: Sequence[Row]) -> str:
    """Return a statement that deletes the foreign rows of some pages, with all rows that refer to them."""
    namespace = f"event_store.namespace_of({table['key']})"
    columns = {key: column for key, (parent, column) in PARENTS.items() if parent == table["name"]}
    deletions = [
        f"DELETE FROM {table['name']} WHERE ctid >= $1 AND ctid < $2 AND ($3::text[] IS NULL OR {namespace} = ANY ($3))"
        f" AND NOT event_store.is_placed_here({namespace}) RETURNING {', '.join(columns.values()) or 1}"
    ]
    deletions += (
        f"DELETE FROM {child['name']} WHERE {child['key']} = ANY (ARRAY(SELECT {column} FROM gone_0)) RETURNING 1"
        for child in tables
        if (column := columns.get(child["key"]))
    )
    parts = ", ".join(f"gone_{number} AS ({text})" for number, text in enumerate(deletions))
    counts = " + ".join(f"(SELECT count(*) FROM gone_{number})" for number in range(len(deletions)))
    return f"WITH {parts} SELECT {counts}"
