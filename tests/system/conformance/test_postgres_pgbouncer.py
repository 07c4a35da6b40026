import pytest

from loom_conformance import Case, Subject
from loom_conformance.pytest_plugin import assert_passes
from tests.conformance.samples import SAMPLE

STORE = "postgres-pgbouncer"


@pytest.mark.exhaustive(every=17)
@pytest.mark.parametrize("case", SAMPLE, ids=lambda case: case.id)
@pytest.mark.asyncio(loop_scope="module")
async def test_a_sample_of_the_contract_holds(case: Case, subject: Subject) -> None:
    """The store is that of Postgres, which passes every case without a pooler."""
    await assert_passes(case, subject)
