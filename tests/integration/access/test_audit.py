"""The audit log names the operator of each change."""

from pathlib import Path

import httpx
import pytest
from fastapi import APIRouter

from loom import acting
from loom.wire.scopes import Scope
from loom_servicekit.access.gate import Gate, needs
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import KeyFile, new_key
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service


@pytest.mark.parametrize(
    ("scopes", "name"), [("operate", "ada"), ("operate,serve", "ada"), ("read,work", None), ("read,serve", None)]
)
async def test_only_callers_with_an_operators_scope_are_recorded_by_name(
    tmp_path: Path, scopes: str, name: str | None
) -> None:
    """Workers and services make the same calls with other scopes."""
    text, key = new_key(Caller("ada", (Allowance.parse(scopes),)))
    (tmp_path / "keys").write_text(f"{key}\n")
    router = APIRouter()

    @router.get("/who")
    @needs(Scope.WORK | Scope.OPERATE | Scope.SERVE)
    async def who() -> str | None:
        return acting.current_operator()

    gate = Gate(KeyFile(tmp_path / "keys"), None, rate=100)
    app = create_app([Service(name="any", build_routers=lambda: (router,))], gate=gate)
    async with httpx.AsyncClient(base_url="http://loom", transport=httpx.ASGITransport(app)) as client:
        answer = await client.get("/who", headers={"Authorization": f"Bearer {text}"})

    assert answer.json() == name
