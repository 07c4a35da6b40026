from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.fixtures.bus.members import MemberProcesses, open_members


@pytest.fixture
async def crew(tmp_path: Path) -> AsyncIterator[MemberProcesses]:
    """Start members in processes of their own; end them with the test."""
    async with open_members(tmp_path) as crew:
        yield crew
