"""The negative control of the random scripts that compare SQLite with the store in memory."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from loom_event_store.sqlite.statements import STATEMENTS
from loom_servicekit.database.tables import Statement
from tests.fixtures.agreement import why_sqlite_differs
from tests.fixtures.scripts import SCRIPTS


def _to_positional(text: str, statement: Statement) -> str:
    """Replace the named placeholders by positional ones."""
    return re.sub(r":(\w+)", lambda match: f"?{statement.names.index(match[1]) + 1}", text)


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("query", "right", "wrong"),
    [
        ("oldest_message", "ORDER BY inbox_seq", "ORDER BY inbox_seq DESC"),
        ("has_outcomes", "edges.status <> 'open'", "1"),
        ("runnable", "ORDER BY ifnull(not_before, created_at)", "ORDER BY status_at"),
        ("runnable", "(quarantined_at IS NOT NULL) = :quarantined", ":quarantined = :quarantined"),
        ("lost", "lease_until <= :now", "lease_until <= 0"),
        ("event_of_batch", "batch_id = :batch_id", "batch_id = :batch_id || 'x'"),
        ("move_edge", "incarnation = :to", "incarnation = :parent_incarnation"),
        ("move_messages", "consumed_at IS NULL AND", "0 AND"),
        ("orphan_edges", "close <> 'abandon'", "close = 'cancel'"),
        ("terminal_event", "SELECT *", "SELECT 'null' AS payload, *"),
        ("write_event", ":traceparent", "NULL"),
        ("write_hint", ":traceparent", "NULL"),
        ("write_head", "traceparent = excluded.traceparent", "traceparent = heads.traceparent"),
        ("edges_of_child", "edges.child_id = :execution_id", "edges.child_id < :execution_id"),
    ],
)
async def test_random_scripts_detect_each_broken_sqlite_query(
    query: str, right: str, wrong: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """Negative control: with each of these faults, some script gets different responses from SQLite."""
    statement = STATEMENTS[query]
    right, wrong = _to_positional(right, statement), _to_positional(wrong, statement)
    assert right in statement.text
    monkeypatch.setitem(STATEMENTS, query, replace(statement, text=statement.text.replace(right, wrong)))

    for seed in range(16 * SCRIPTS):
        if await why_sqlite_differs(seed, tmp_path / f"{seed}.db"):
            return
    pytest.fail(f"no script noticed the fault in {query}")
