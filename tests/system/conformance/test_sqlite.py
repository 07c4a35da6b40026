import pytest

from loom_conformance import Case, Subject
from loom_conformance.pytest_plugin import assert_passes
from tests.conformance.samples import SAMPLE, each_case

STORE = "sqlite"


@each_case(quick=SAMPLE)
@pytest.mark.asyncio(loop_scope="module")
async def test_the_contract_holds(case: Case, subject: Subject) -> None:
    """SQLite has the rules of the memory store, and `test_sqlite_agrees.py` compares both."""
    await assert_passes(case, subject)
