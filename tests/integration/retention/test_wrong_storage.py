"""Retention that was started without LOOM_DB_URL doesn't know the policies in Postgres."""

import httpx
import pytest

from loom.kernel import calls as c
from loom.retention.policies import RetentionPolicy
from loom_retention.app import build_service
from loom_retention.settings import RetentionSettings
from loom_servicekit.process.app import create_app
from loom_servicekit.process.settings import DEFAULT_DATA
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.executions import end_execution
from tests.fixtures.stores import on_postgres


@pytest.mark.parametrize("names_folder", [False, True])
async def test_retention_on_its_default_file_deletes_nothing_from_postgres(postgres, catalogue, tmp_path, names_folder):
    """A folder that the operator has named shows that SQLite is intended."""
    data = tmp_path if names_folder else DEFAULT_DATA
    settings = RetentionSettings(dev=True, data=data, keep=RetentionPolicy(completed=0))
    async with migrated_database(postgres) as database, on_postgres("postgres", database) as subject:
        ended = await end_execution(subject.store, "done")
        await subject.pass_time(10)
        app = create_app([build_service(settings, store=subject.store, catalogue=catalogue, owner="one")])

        async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://r") as client:
            response = await client.post("/v1/sweeps", json={"dry_run": False})

        head = await subject.store.ask(c.ReadHead(namespace=ended.namespace, execution_id=ended.execution_id))
    assert ("set LOOM_DB_URL" in response.text, head.display_status == "deleted") == (not names_folder, names_folder)
