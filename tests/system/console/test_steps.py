from __future__ import annotations

from typing import Any

import pytest

from loom.kernel.kinds import EventKind
from loom.kernel.prose.events import format_events
from loom.kernel.raw_json import RawJson
from loom_event_store.console.steps import list_rows
from tests.fixtures.cli.nouns import an_event
from tests.fixtures.kernel.drivers import StoreHarness, event, message


def step(kind: str, name: str = "pay", **members: Any) -> Any:
    """Return an event of a step, as workers write it."""
    return event(kind, {"command": f"0/{name}/0", "type": "step", **members})


def test_console_timeline_has_one_row_per_step() -> None:
    """The row has duration and attempts, whatever the number of events."""
    harness = StoreHarness()
    driver = harness.start_owned()
    driver.append(step("STEP_STARTED"))
    harness.clock.advance(100)
    driver.append(step("STEP_RETRIED", attempt=1, failure={"type": "Timeout", "message": "no answer"}))
    harness.clock.advance(200)
    driver.append(step("STEP_COMPLETED", result=7))
    driver.park(message("paid"))
    harness.clock.advance(5_000)
    driver.send("paid")

    rows = {row.name: row for row in list_rows(driver.log)}

    pay, parked = rows["pay"], rows["parked"]
    assert (pay.attempts, pay.ending, pay.text) == (2, "done", "7")
    assert pay.ended_at is not None
    assert pay.began_at is not None
    assert pay.ended_at - pay.began_at == 300
    assert parked.ended_at is not None
    assert parked.began_at is not None
    assert parked.ended_at - parked.began_at == 5_000


def test_the_timeline_shows_the_label_of_a_step() -> None:
    """Labels distinguish steps of the same function."""
    driver = StoreHarness().start_owned()
    driver.append(step("STEP_STARTED", label="deposit"), step("STEP_COMPLETED", result=7))

    (row,) = (row for row in list_rows(driver.log) if row.kind == "step")

    assert (row.name, row.ending, row.text) == ("pay: deposit", "done", "7")
    assert list(format_events(driver.log))[1] == "step 0/pay/0 (deposit)"


@pytest.mark.parametrize("kind", [*EventKind, "of-an-application"])
@pytest.mark.parametrize("raw", ["[]", "7", "{}", '{"command":7,"key":[]}', '{"result":1e999}', "[" * 100_000])
def test_console_timeline_accepts_events_with_any_payload(kind: str, raw: str) -> None:
    """Owners may write any payload, and the log may begin in the middle."""
    assert list_rows([an_event(kind, RawJson(raw))])
