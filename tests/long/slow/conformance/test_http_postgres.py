import pytest

from loom_conformance import Case, Subject
from loom_conformance.pytest_plugin import assert_passes, each_case

STORE = "http-postgres"


@pytest.mark.exhaustive(every=7)  # a release also samples this store in the drill `conformance`
@each_case
@pytest.mark.asyncio(loop_scope="module")
async def test_the_contract_holds(case: Case, subject: Subject) -> None:
    """Every case of the contract, each on executions of its own."""
    await assert_passes(case, subject)
