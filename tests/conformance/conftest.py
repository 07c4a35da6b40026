from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from loom_conformance import Subject
from tests.fixtures.audits import assert_consistent
from tests.fixtures.stores import STORES


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def subject(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Subject]:
    """Open the implementation that the test module names as STORE, shared by all its cases. Audit it at the end."""
    folder: Path = tmp_path_factory.mktemp("store")
    async with STORES[request.module.STORE](folder) as opened:
        yield opened
        await assert_consistent(opened.store)
