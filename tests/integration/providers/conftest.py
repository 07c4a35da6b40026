import asyncio

import pytest

from tests.fixtures.postgres_secured import secured_postgres
from tests.fixtures.waiting import until


@pytest.fixture(scope="session")
def secured():
    """Run one secured server. Roles belong to the server, so each test uses names of its own."""
    with secured_postgres() as server:
        yield server


@pytest.fixture(autouse=True)
async def closed_connections():
    """Keep the loop until its connections have closed. After a refused login, TLS still says goodbye to the server."""
    yield
    transports = asyncio.get_running_loop()._transports
    await until(lambda: all(transport._sock is None for transport in transports.values()))
