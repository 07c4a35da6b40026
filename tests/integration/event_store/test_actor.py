"""The event log names the operator who changed the execution."""

from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any

import pytest

from loom import acting
from loom.ids import ANY, ExecutionId, Namespace, Sequence
from loom.kernel import calls as c
from loom.kernel.decide import DECISIONS
from loom.kernel.model.approvals import Approval
from loom.kernel.model.parks import Message, MessageWait, Timer, TimerWait
from loom_conformance import Subject
from loom_conformance.approvals import decide_call, start_asking
from loom_conformance.callers import ADA, call_as, read_callers
from loom_conformance.harness import Harness
from loom_conformance.waits import message
from loom_event_store.storage import rows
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


@pytest.mark.parametrize("body", ["memory", "sqlite", "postgres"])
async def test_a_start_records_its_caller(body, tmp_path, request):
    """The conformance suite `callers` compares all other ways with this one."""
    async with open_store(body, tmp_path, Random(5), request) as store:
        execution = await call_as(ADA, Harness(Subject(body, store), "w").start())

        assert await read_callers(execution) == [(ADA.name, ADA.readable_name)]


async def test_an_older_event_store_cannot_decide_for_a_group(tmp_path, request, monkeypatch):
    """After a return to the version before, its rows lack the new columns, and it checks neither."""
    async with open_store("postgres", tmp_path, Random(5), request) as store:
        harness, write = Harness(Subject("p", store), "w"), rows.approval_row
        limited, plain = await start_asking(harness, groups=["finance"]), await start_asking(harness)
        monkeypatch.setattr(Approval, "why_barred", lambda *_: None)
        monkeypatch.setattr(
            rows,
            "approval_row",
            lambda it: {name: value for name, value in write(it).items() if name not in ("groups", "not_by")},
        )

        assert (await store.ask(decide_call(plain))).status == "decided"
        with pytest.raises(Exception, match="too old"):
            await store.ask(decide_call(limited))


async def test_a_caller_keeps_starts_and_messages_at_one_statement(tmp_path, request, monkeypatch):
    """The kernel, which would take several, has no rule for them here."""
    async with open_store("postgres", tmp_path, Random(5), request) as store:
        monkeypatch.delitem(DECISIONS, c.Start)
        monkeypatch.delitem(DECISIONS, c.Send)
        execution = await call_as(ADA, Harness(Subject("p", store), "w").start_parked(message("mail")))
        await call_as(ADA, execution.send("mail"))

        assert await read_callers(execution, "MESSAGE_CONSUMED") == [(ADA.name, ADA.readable_name)]
