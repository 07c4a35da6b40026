"""Fixtures that several tests of the event store use."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from loom_conformance import Subject
from tests.fixtures.stores import memory, postgres, sqlite

BODIES = {"memory": memory, "sqlite": sqlite, "postgres": postgres}


@pytest.fixture(params=BODIES)
async def subject(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[Subject]:
    """Create each kind of store in turn."""
    async with BODIES[request.param](tmp_path) as subject:
        yield subject
