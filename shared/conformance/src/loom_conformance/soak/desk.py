"""The desk of a soak: one execution in unfenced mode, at which all writers race for its approvals and requests."""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from random import Random
from typing import Any

from loom.client.event_logs import read_between
from loom.errors import AlreadyDecided, IllegalTransition
from loom.kernel import calls as c
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.events import EventKind, NewEvent
from loom_conformance.approvals import decide_call, requested, timed_out
from loom_conformance.checks import check_equal
from loom_conformance.harness import Execution, mint
from loom_conformance.requests import replied

_ONCE_FOR: dict[str, str] = {
    EventKind.EXECUTION_APPROVAL_CLOSED: "key",
    EventKind.EXECUTION_MESSAGE_REPLIED: "message_id",
    EventKind.MESSAGE_CONSUMED: "message_id",
}


async def race_at(desk: Execution, rng: Random) -> None:
    """Try to close the oldest approval and to settle the oldest message. If there is none, make one. Raises Broken."""
    with suppress(AlreadyDecided):
        await _race_for_approval(desk, rng)
    with suppress(IllegalTransition):
        await _race_for_message(desk, rng)


async def _race_for_approval(desk: Execution, rng: Random) -> None:
    approvals = (await desk.store.ask(c.ListApprovals(**desk.at, limit=1))).items
    if not approvals:
        await desk.append(requested(mint()))
    elif rng.random() < 0.3:
        await desk.append(timed_out(approvals[0].key))
    else:
        await desk.store.ask(decide_call(desk, key=approvals[0].key))


async def _race_for_message(desk: Execution, rng: Random) -> None:
    messages = (await desk.store.ask(c.ReadInbox(**desk.at, limit=1))).items
    if not messages:
        await desk.send()
        return
    at: dict[str, Any] = desk.at | {"message_id": messages[0].message_id}
    consumed = NewEvent(kind=EventKind.MESSAGE_CONSUMED, message_id=at["message_id"])
    if messages[0].name == DECISION:
        await desk.append(consumed)
    elif rng.random() < 0.3:
        reply = await desk.store.ask(c.WithdrawMessage(**at))
        check_equal((await desk.store.ask(c.ReadReply(**at))).status, reply.status, "a request after its withdrawal")
    else:
        await desk.append(consumed, replied(mark := mint(), message_id=at["message_id"]))
        check_equal((await desk.store.ask(c.ReadReply(**at))).payload, f'"{mark}"', "the reply that was accepted")


async def list_double_wins(desk: Execution) -> list[str]:
    """Return a line for each approval that was closed twice, and each message that was consumed or answered twice."""
    events = read_between(desk.store, desk.ref, 1, (await desk.head()).last_seq)
    wins = Counter([(e.kind, e.payload.parse()[_ONCE_FOR[e.kind]]) async for e in events if e.kind in _ONCE_FOR])
    return [f"the desk has {kind} {times} times for {name}" for (kind, name), times in wins.items() if times > 1]
