"""Which polls the SQL stores forget. The store in memory forgets none."""

import pytest

from loom.kernel import calls as c
from loom_conformance.harness import Harness, mint_grant_secret
from loom_event_store.postgres import store as postgres_store
from loom_event_store.sqlite import store as sqlite_store
from tests.fixtures import stores
from tests.fixtures.event_stores import migrated_database

MINUTE_MS = 60_000


@pytest.fixture(params=["sqlite", "postgres"])
async def harness(request, postgres, tmp_path, monkeypatch):
    """Yield a harness of each SQL store. It looks for old polls each time, because only the store's clock is turned."""
    monkeypatch.setattr("loom_event_store.storage.store.FORGET_POLLS_S", 1e-9)
    if request.param == "sqlite":
        async with stores.sqlite(tmp_path) as subject:
            yield Harness(subject, "e")
    else:
        async with migrated_database(postgres) as database, stores.on_postgres("postgres", database) as subject:
            yield Harness(subject, "e")


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("is_sound", [True, False])
async def test_an_owner_keeps_only_its_last_polls(harness, is_sound, monkeypatch):
    """After a deploy under its name, the old version has no worker. The mutant keeps all polls of an owner."""
    for module in () if is_sound else (sqlite_store, postgres_store):
        monkeypatch.setattr(module, "VERSION_SEEN_MS", 1_000 * MINUTE_MS)
    at = {"namespace": harness.namespace, "queue": harness.queue, "max": 1, "owner": "w"}
    await harness.store.ask(c.ClaimRunnable(**at, workflows=("order@1",), grant_secret=mint_grant_secret()))
    await harness.turn_clock(61 * MINUTE_MS)
    await (await harness.start()).claim(owner="w")

    await harness.store.ask(c.ClaimRunnable(**at, workflows=("order@2",), grant_secret=mint_grant_secret()))

    old = await harness.start(workflow="order", code_version="1")
    why = await harness.store.ask(c.ReadWhy(namespace=harness.namespace, execution_id=old.ref.execution_id))
    assert why.reasons[0].code == ("no-worker" if is_sound else "workers-full")
