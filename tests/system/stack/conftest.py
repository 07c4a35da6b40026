from collections.abc import AsyncIterator, Iterator

import pytest

from loom.client.event_store import HttpEventStore
from tests.fixtures.stack import Stack, running_stack

WITHOUT_SWEEPS = {"LOOM_SWEEP_MS": "600000", "LOOM_KAFKA_SESSION_MS": "6000"}
"""Settings with so few sweeps that hints alone must do the work."""


@pytest.fixture(scope="module")
def stack() -> Iterator[Stack]:
    """Run two event stores and one replica of each other service. Tests leave all of them running and ready."""
    counts = {"event-store": 2, "supervisor": 1, "timers": 1, "retention": 1}
    with running_stack(replicas=counts, environ=WITHOUT_SWEEPS) as running:
        yield running


@pytest.fixture
async def store(stack: Stack) -> AsyncIterator[HttpEventStore]:
    """Open a client for the event stores behind their common address."""
    async with HttpEventStore(stack.url) as client:
        yield client
