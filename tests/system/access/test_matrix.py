"""Every route of every service refuses everybody who may not use it."""

from pathlib import Path

import pytest
from fastapi import APIRouter

from loom.wire.scopes import Scope
from loom_servicekit.access.gate import Undeclared, needs
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service
from tools.drills.access.matrix import ask_everywhere


def test_every_route_refuses_callers_without_access(tmp_path: Path) -> None:
    """Route by caller, with a foreign execution in every place of path and body. The drill has the control."""
    found = ask_everywhere(tmp_path)

    assert found.violations == []
    assert found.counts["cells"] > 10 * found.counts["routes"]


def test_a_service_with_an_undeclared_route_does_not_start() -> None:
    """A forgotten declaration must not open a route."""
    router = APIRouter()

    @router.get("/v1/forgotten")
    async def forgotten() -> None: ...

    with pytest.raises(Undeclared, match="/v1/forgotten"):
        create_app([Service(name="any", build_routers=lambda: (router,))])
    needs(Scope.READ)(forgotten)
    create_app([Service(name="any", build_routers=lambda: (router,))])
