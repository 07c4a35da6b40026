"""A sample of the contract through two Postgres servers. `make drill NAME=conformance` runs all of it."""

import pytest

from loom_conformance import list_cases
from loom_conformance.pytest_plugin import assert_passes

STORE = "two-shards"
ALWAYS = ("tracing/", "rollouts/only-unbegun", "ids/derived")
SAMPLE = [case for number, case in enumerate(list_cases()) if number % 50 == 0 or case.id.startswith(ALWAYS)]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("case", SAMPLE, ids=lambda case: case.id)
@pytest.mark.asyncio(loop_scope="module")
async def test_a_case_holds_at_the_wrong_shard(case, subject):
    """Each call with a namespace is forwarded."""
    await assert_passes(case, subject)
