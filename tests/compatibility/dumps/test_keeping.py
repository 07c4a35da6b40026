"""Only the schemas of releases and the current ones have dumps."""

from tests.compatibility.dumps.keeping import HERE, RELEASED, list_outdated, name_dump
from tests.compatibility.records import RECORDS, commit_of


def test_each_release_has_its_dumps():
    """After recording a release, add it to RELEASED. Otherwise `make dumps` would delete its dumps."""
    stored = {name_dump(dump) for dump in HERE.glob("*/*.sql.xz")}

    assert set(map(commit_of, RECORDS)) <= RELEASED.keys()
    assert {name for names in RELEASED.values() for name in names} <= stored


def test_no_dump_is_outdated():
    """Nobody has a database of a schema between two releases. Run `make dumps`."""
    assert list_outdated() == []
