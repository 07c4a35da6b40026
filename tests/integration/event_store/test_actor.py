"""The event log names the operator who changed the execution."""

from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any

import pytest

from loom import acting
from loom.ids import ANY, ExecutionId, Namespace, Sequence
from loom.kernel import calls as c
from loom.kernel.model.parks import Message, MessageWait, Timer, TimerWait
from tests.fixtures.store_kinds import open_store

ID: dict[str, Any] = {"namespace": Namespace("orders"), "execution_id": ExecutionId("o-1")}


@pytest.fixture(autouse=True)
def clear_actor() -> Iterator[None]:
    """Clear the operator after each test."""
    yield
    acting.set_operator(None)


@pytest.mark.parametrize("body", ["memory", "sqlite", "postgres"])
async def test_events_of_an_operators_call_name_the_operator(
    body: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    """An operator resumes and ends the execution; the events of its worker name nobody."""
    async with open_store(body, tmp_path, Random(5), request) as store:
        await store.ask(c.Start(**ID, workflow="order", batch_id="start"))
        wait = TimerWait(id="sleep", timer=Timer(delay_ms=60_000))
        await store.ask(c.Park(**ID, incarnation=ANY, batch_id="park", waits=(wait,)))
        acting.set_operator("ada")
        await store.ask(c.Resume(**ID, incarnation=ANY, park_seq=Sequence(2)))
        await store.ask(c.Terminate(**ID, incarnation=ANY))
        log = await store.ask(c.ReadEvents(**ID))

    assert [event.actor for event in log.events] == [None, None, "ada", "ada"]


@pytest.mark.parametrize("body", ["memory", "sqlite", "postgres"])
async def test_a_start_and_a_message_name_their_operator(
    body: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    """The console's buttons make these calls in an operator's name."""
    async with open_store(body, tmp_path, Random(5), request) as store:
        acting.set_operator("ada")
        await store.ask(c.Start(**ID, workflow="order", batch_id="start"))
        acting.set_operator(None)
        wait = MessageWait(id="paid", message=Message(name="paid"))
        await store.ask(c.Park(**ID, incarnation=ANY, batch_id="park", waits=(wait,)))
        acting.set_operator("bob")
        await store.ask(c.Send(**ID, chain=ANY, message_id="m", name="paid"))
        log = await store.ask(c.ReadEvents(**ID))

    assert [event.actor for event in log.events] == ["ada", None, "bob", "bob"]
