import os

import pytest

from tests.fixtures.event_stores import migrated_database


@pytest.fixture(autouse=True)
def without_settings(monkeypatch):
    """Remove the settings of the shell, which an embedded Loom would read."""
    for name in [name for name in os.environ if name.startswith("LOOM_") and not name.startswith("LOOM_TEST_")]:
        monkeypatch.delenv(name)


@pytest.fixture
async def url(postgres):
    """Yield the URL of a migrated database, for a role without Loom's settings."""
    async with migrated_database(postgres) as database:
        yield database.owner


@pytest.fixture(params=["sqlite", "postgres"])
def data(request, tmp_path, url):
    """Return a folder, and then a database."""
    return tmp_path / "data" if request.param == "sqlite" else url
