"""The store of `loom.testing` reads by indexes, and must keep the contract of the reference store."""

import pytest

from loom.testing.indexed_rows import IndexedRows
from loom_conformance import list_cases
from loom_conformance.pytest_plugin import assert_passes
from tests.fixtures.stores import memory_subject


@pytest.mark.parametrize("suite", ["messages", "children", "awaiting", "attaching", "chains", "closing", "deletion"])
async def test_indexed_rows_keep_the_contract(suite):
    """These suites use the reads that have an index."""
    subject = memory_subject()
    subject.store.rows = IndexedRows(subject.clock)

    for case in list_cases(suite):
        await assert_passes(case, subject)
