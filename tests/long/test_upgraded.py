from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from loom.kernel.calls import SwitchFeature
from loom.kernel.model.gates import FEATURES, NODE_LIVE_MS
from loom_conformance import Case, Subject
from loom_conformance.pytest_plugin import assert_passes, each_case
from tests.compatibility.dumps.keeping import POSTGRES, SQLITE, name_dump
from tests.fixtures.stores import upgraded_postgres, upgraded_sqlite

DUMPS = [*sorted(POSTGRES.glob("*.sql.xz")), *sorted(SQLITE.glob("event-store.*.sql.xz"))]


@pytest_asyncio.fixture(scope="module", loop_scope="module", params=DUMPS, ids=name_dump)
async def subject(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Subject]:
    """A store of an earlier release, with its old rows, upgraded to the last step: all feature gates are on."""
    dump: Path = request.param
    made = upgraded_postgres(dump) if dump.parent == POSTGRES else upgraded_sqlite(dump, tmp_path_factory.mktemp("old"))
    async with made as opened:
        await opened.pass_time(NODE_LIVE_MS)  # the dump lists a service of its release as running
        for name in FEATURES:
            await opened.store.ask(SwitchFeature(name=name, on=True))
        yield opened


@pytest.mark.exhaustive(every=23)
@each_case
@pytest.mark.asyncio(loop_scope="module")
async def test_the_contract_holds_on_upgraded_stores(case: Case, subject: Subject) -> None:
    """Every conformance case passes on the upgraded dump of a released schema."""
    await assert_passes(case, subject)
