"""The reading of a package's SQL statements."""

import pytest

from loom_servicekit.database import tables

SCRIPT = """
-- name: shared
SELECT * FROM own.notes WHERE id = :id;

-- name: both (postgres)
SELECT now();

-- name: both (sqlite)
SELECT unixepoch();

-- name: lock (postgres)
LOCK own.notes;
"""


def read(monkeypatch, script, schema):
    """Return the text of each statement of the script."""
    monkeypatch.setattr(tables, "read_scripts", lambda package, folder: {"notes": script})
    return {name: statement.text for name, statement in tables.read_statements("shop", schema).items()}


def test_each_database_gets_the_shared_statements_and_its_own(monkeypatch):
    """A statement of the other database doesn't exist for it."""
    in_postgres, in_sqlite = read(monkeypatch, SCRIPT, "shop"), read(monkeypatch, SCRIPT, None)

    assert in_postgres == {
        "shared": "SELECT * FROM shop.notes WHERE id = $1;",
        "both": "SELECT now();",
        "lock": "LOCK shop.notes;",
    }
    assert in_sqlite == {"shared": "SELECT * FROM notes WHERE id = ?1;", "both": "SELECT unixepoch();"}


@pytest.mark.parametrize(
    ("header", "reason"), [("shared (sqlite)", "two statements called shared"), ("other (mysql)", "unknown dialect")]
)
def test_ambiguous_or_mistyped_statement_is_refused(monkeypatch, header, reason):
    """Otherwise one form would hide the other, or neither database would get it."""
    with pytest.raises(AssertionError, match=reason):
        read(monkeypatch, f"{SCRIPT}-- name: {header}\nSELECT 1;", None)
