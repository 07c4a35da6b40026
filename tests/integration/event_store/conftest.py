"""Fixtures that several tests of the event store use."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from loom_conformance import Subject
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.stores import STORES, on_postgres


@pytest.fixture(params=["memory", "sqlite", "postgres"])
async def subject(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[Subject]:
    """Create each kind of store in turn. Those on Postgres share the session's server."""
    if request.param == "postgres":
        server = request.getfixturevalue("postgres")
        async with migrated_database(server) as database, on_postgres("postgres", database) as subject:
            yield subject
    else:
        async with STORES[request.param](tmp_path) as subject:
            yield subject
