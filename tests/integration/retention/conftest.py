from collections.abc import Iterator
from pathlib import Path

import pytest

from loom.clock import ManualClock
from loom.stores.memory import MemoryEventStore
from loom_retention.catalogue import Catalogue
from loom_retention.schema import SCHEMA
from loom_retention.store import SqlCatalogue
from tests.fixtures.own_tables import tables_of_file


@pytest.fixture
def clock() -> ManualClock:
    """Return a clock that tests move."""
    return ManualClock()


@pytest.fixture
def store(clock: ManualClock) -> MemoryEventStore:
    """Return an empty store on the test's clock."""
    return MemoryEventStore(clock)


@pytest.fixture
def catalogue(tmp_path: Path) -> Iterator[Catalogue]:
    """Return an empty catalogue in a file of its own."""
    with tables_of_file(tmp_path / "retention.db", SCHEMA) as tables:
        yield SqlCatalogue(tables)
