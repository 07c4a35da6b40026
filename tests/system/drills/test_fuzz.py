"""The services match their OpenAPI documents. This is a short run; `make drill NAME=fuzz` is the long one."""

from __future__ import annotations

from pathlib import Path

import httpx
import pytest

from loom.retention.paths import PATHS as RETENTION
from loom.wire.paths import PATHS
from loom_supervisor.routes import PATHS as SUPERVISOR
from loom_timers.routes import PATHS as TIMERS
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.doubles.webhooks import WEBHOOKS
from tests.fixtures.paths import ROOT
from tests.fixtures.serving import serve_app
from tools.drills.fuzz.calls import MAKERS
from tools.drills.fuzz.course import draw_allowed, draw_forbidden
from tools.drills.fuzz.exceptions import INEXPRESSIBLE_RULES
from tools.drills.fuzz.flawed import flawed_app
from tools.drills.fuzz.tally import Tally

EXAMPLES = 3


def document_of(url: str) -> dict[str, object]:
    """Return the OpenAPI document of the server at `url`."""
    document: dict[str, object] = httpx.get(f"{url}/openapi.json", timeout=60).json()
    return document


@pytest.mark.exhaustive
def test_random_requests_get_documented_responses(tmp_path: Path) -> None:
    """I4: allowed requests are accepted, or refused because of the stored state. They are never malformed, and cause no
    500.
    """
    tally = Tally()

    with loom_dev(tmp_path, LOOM_ARCHIVE="archive", LOOM_WEBHOOKS=WEBHOOKS) as (_, announced):
        url = announced["url"]
        draw_allowed(url, document_of(url), tally, examples=EXAMPLES, number=1)

    assert tally.lines == []
    assert len(tally.successes) > 50


def test_fuzzing_has_a_successful_call_for_every_operation() -> None:
    """Calls with random ids would hardly ever succeed."""
    assert {*PATHS, *SUPERVISOR, *TIMERS, *RETENTION} == MAKERS.keys()


def test_the_protocol_lists_the_rules_that_openapi_cannot_express() -> None:
    """Authors of clients need them, and can't find them anywhere else."""
    protocol = (ROOT / "docs" / "reference" / "protocol.md").read_text("utf-8")

    assert [each.name for each in INEXPRESSIBLE_RULES if f"- {each.name}: {each.reason}\n" not in protocol] == []


def test_fuzzing_detects_every_flawed_route() -> None:
    """Negative control for random requests."""
    tally = Tally()

    with serve_app(flawed_app()) as url:
        draw_allowed(url, document_of(url), tally, examples=1, number=1)
        draw_forbidden(url, document_of(url), tally, examples=1, number=1)

    assert [what.partition(":")[0] for what in tally.faults] == ["GET /fault"]
    assert {what.partition(":")[0] for what in tally.undocumented} == {
        "GET /fault",
        "GET /media-type",
        "GET /schema",
        "GET /status",
    }
    assert [what.partition(":")[0] for what in tally.refused] == ["GET /strict"]
    assert [what.partition(":")[0] for what in tally.taken] == ["GET /lax"]
    assert tally.without_success == ["GET /fault", "GET /strict"]
