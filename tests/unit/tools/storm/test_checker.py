from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass, replace
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

from loom.clock import ManualClock
from loom.errors import LoomError, StoreUnavailable
from loom.ids import Chain, Credential, ExecutionId, GrantSecret, Incarnation, Instant, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model.events import Event, NewEvent
from loom.kernel.model.heads import GrantRow, Status
from loom.kernel.model.parks import Child, ChildWait, Message, MessageWait, Wait
from loom.kernel.model.raw_json import RawJson
from loom.stores.memory import MemoryEventStore
from tools.drills.interleavings.tables import Tables, from_memory
from tools.drills.storm.checker import CHECKS, LOCK_WAIT_MS, check
from tools.drills.storm.history import Operation, Record, RecordingStore, read_histories

AT: dict[str, Any] = {"namespace": Namespace("default"), "execution_id": ExecutionId("parent")}
TTL_MS = 2_000


class UnreliableStore:
    """A store that loses the responses to calls with a key in `lost`, and the calls with a key in `lost_calls`."""

    def __init__(self, store: Any) -> None:
        self._store = store
        self.lost: tuple[str, ...] = ()
        self.lost_calls: tuple[str, ...] = ()

    async def ask(self, call: Any) -> Any:
        if getattr(call, "batch_id", None) in self.lost_calls:
            raise StoreUnavailable("nobody is there")
        answer = await self._store.ask(call)
        if getattr(call, "batch_id", None) in self.lost:
            raise StoreUnavailable("the answer was lost")
        return answer


@dataclass
class RecordedRun:
    """Two workers, a client and an unrecorded supervisor on one store in memory."""

    folder: Path

    def __post_init__(self) -> None:
        self.clock = ManualClock()
        self.memory = MemoryEventStore(self.clock)
        self.faulty = UnreliableStore(self.memory)
        self.grant_secrets = 0
        self.records: list[Record] = []

    def client(self, name: str) -> RecordingStore:
        self.records.append(Record(self.folder / f"{name}.jsonl"))
        return RecordingStore(self.faulty, self.records[-1])

    async def claim(self, store: RecordingStore, execution_id: str, owner: str) -> Credential:
        head = await store.ask(c.ReadHead(namespace=AT["namespace"], execution_id=ExecutionId(execution_id)))
        self.grant_secrets += 1
        call = c.ClaimRunnable(
            namespace=AT["namespace"],
            queue="default",
            workflows=(f"{head.workflow}@0",),
            max=1,
            grant_secret=GrantSecret(f"{self.grant_secrets:032}"),
            owner=owner,
            ttl_ms=TTL_MS,
        )
        credential: Credential = (await store.ask(call)).items[0].credential
        assert credential.execution_id == execution_id
        return credential

    async def append(self, store: RecordingStore, own: Credential, key: str, *events: NewEvent) -> c.Appended:
        call = c.Append(
            namespace=own.namespace, execution_id=own.execution_id, credential=own, batch_id=key, events=events
        )
        answer: c.Appended = await store.ask(call)
        return answer

    async def park(self, store: RecordingStore, own: Credential, key: str, *waits: Wait) -> c.Parked:
        answer: c.Parked = await store.ask(c.Park(**AT, credential=own, batch_id=key, waits=waits))
        return answer

    async def resume(self, parked: c.Parked, incarnation: Incarnation) -> None:
        await self.memory.ask(
            c.Resume(**AT, incarnation=incarnation, park_seq=parked.park_seq, wait="child", keys=("k",))
        )


def event(kind: str, value: Any) -> NewEvent:
    """Return an event with this value as its payload."""
    return NewEvent(kind=kind, payload=RawJson.of(value))


async def play(folder: Path) -> tuple[list[Operation], Tables]:
    """Record a run: a parent with a child and a message.

    One response is lost, one call never arrives, and one owner is taken over.
    """
    it = RecordedRun(folder)
    client, one, two = it.client("client"), it.client("one"), it.client("two")
    await client.ask(c.Start(**AT, batch_id="s", workflow="parent", queue="default"))
    own = await it.claim(one, "parent", "one")
    await one.ask(c.Renew(**AT, credential=own, ttl_ms=TTL_MS))
    started = await one.ask(c.StartChild(**AT, credential=own, batch_id="c", child_key="k", workflow="child"))
    it.faulty.lost, it.faulty.lost_calls = ("lost",), ("lost_calls",)
    for key in ("lost", "lost_calls"):
        with pytest.raises(StoreUnavailable):
            await it.append(one, own, key, event("STEP_STARTED", key), event("order.placed", key))
    parked = await it.park(one, own, "p", ChildWait(id="child", child=Child(key="k")))
    child = await it.claim(two, started.child.execution_id, "two")
    await it.append(two, child, "done", event("EXECUTION_COMPLETED", 7))
    await it.resume(parked, own.incarnation)
    frozen = await it.claim(one, "parent", "one")
    it.clock.advance(1)
    await one.ask(c.RenewBatch(namespace=frozen.namespace, credentials=(frozen,), ttl_ms=TTL_MS // 2))
    it.clock.advance(TTL_MS // 2)
    with pytest.raises(LoomError):
        await it.append(one, frozen, "late", event("STEP_COMPLETED", "late"))
    taken = await it.claim(two, "parent", "two")
    with pytest.raises(LoomError):
        await it.append(one, frozen, "later", event("STEP_COMPLETED", "later"))
    await it.append(two, taken, "w", event("STEP_COMPLETED", 1), event("STEP_COMPLETED", 2))
    await it.park(two, taken, "q", MessageWait(id="mail", message=Message(name="go")))
    await client.ask(c.Send(**AT, chain="*", message_id="m", name="go", payload=RawJson.of({"n": 1})))
    last = await it.claim(two, "parent", "two")
    await it.append(two, last, "end", event("EXECUTION_COMPLETED", 8))
    for record in it.records:
        record.close()
    files = [folder / f"{name}.jsonl" for name in ("client", "one", "two")]
    return read_histories(files), from_memory(it.memory.rows)


@pytest.fixture
async def history(tmp_path: Path) -> tuple[list[Operation], Tables]:
    """Record a run without violations."""
    return await play(tmp_path)


def of_parent(tables: Tables) -> int:
    """Return the row id of the parent."""
    return next(number for number, head in tables.heads.items() if head.execution_id == "parent")


def log(tables: Tables) -> list[Event]:
    """Return the parent's log."""
    return tables.events[of_parent(tables)]


def change(tables: Tables, place: int, **members: Any) -> None:
    """Change the event at this place of the parent's log."""
    events = log(tables)
    events[place - 1] = replace(events[place - 1], **members)


def at(tables: Tables, kind: str, nth: int = 0) -> Event:
    """Return an event of this kind in the parent's log, by default the first."""
    return [event for event in log(tables) if event.kind == kind][nth]


def change_record(operations: list[Operation], key: str, **members: Any) -> None:
    """Change the client's record of the call with this key."""
    for number, operation in enumerate(operations):
        if key in (operation.call.get("batch_id"), operation.method):
            operations[number] = replace(operation, **members)
            return
    raise AssertionError(key)


# --- each function breaks one promise ---------------------------------------------------------------------------------


def skip_a_sequence(operations: list[Operation], tables: Tables) -> None:
    """Skip a sequence, also in the response that the client recorded."""
    head, last = of_parent(tables), len(log(tables))
    seq = Sequence(last + 1)
    change(tables, last, seq=seq)
    tables.heads[head] = replace(tables.heads[head], last_seq=seq)
    change_record(operations, "end", answer={"first_seq": seq, "last_seq": seq})


def change_acknowledged_payload(operations: list[Operation], tables: Tables) -> None:
    """Change the payload of an acknowledged event."""
    change(tables, at(tables, "STEP_COMPLETED").seq, payload=RawJson("9"))


def lose_acknowledged_message(operations: list[Operation], tables: Tables) -> None:
    """Lose an acknowledged message."""
    change_record(operations, "send", call={**read_call(operations, "send"), "message_id": "another"})


def forge_acknowledged_claim(operations: list[Operation], tables: Tables) -> None:
    """Acknowledge a claim that the store did not record."""
    claimed = next(operation for operation in operations if operation.method == "claim_runnable")
    forged = json.loads(json.dumps(claimed.answer))
    forged["items"][0]["credential"]["token"] = str(2**32 + 77)
    operations.append(replace(claimed, number=claimed.number + 1, answer=forged))


def write_refused_event(operations: list[Operation], tables: Tables) -> None:
    """Record a refusal for a call that was written."""
    change_record(operations, "lost", end="fail", reason="stale")


def write_half_of_unknown_call(operations: list[Operation], tables: Tables) -> None:
    """Write only the first event of a call with unknown outcome."""
    seq = at(tables, "order.placed").seq
    change(tables, seq, payload=RawJson('"another"'))


def write_payload_twice(operations: list[Operation], tables: Tables) -> None:
    """Write a call twice, with two keys."""
    for number, payload in ((0, 1), (1, 1)):
        seq = at(tables, "STEP_COMPLETED", number).seq
        change(tables, seq, payload=RawJson.of(payload))
    call = read_call(operations, "w")
    events = [{**one, "payload": 1} for one in call["events"]]
    change_record(operations, "w", call={**call, "events": events})


def remove_record_of_event(operations: list[Operation], tables: Tables) -> None:
    """Remove the record of a call that was written."""
    operations[:] = [one for one in operations if one.call.get("batch_id") != "lost"]


def reorder_events(operations: list[Operation], tables: Tables) -> None:
    """Acknowledge the parent's last event before the one in front of it was called."""
    first = min(operation.invoked_at for operation in operations)
    change_record(operations, "end", invoked_at=first - 2, ended_at=first - 1)


def decrease_token(operations: list[Operation], tables: Tables) -> None:
    """Decrease a fence that nobody presented."""
    change(tables, at(tables, "EXECUTION_RESUMED", 1).seq - 1, fence=Token(1))


def grant_token_twice(operations: list[Operation], tables: Tables) -> None:
    """Record two grants with one token."""
    head = of_parent(tables)
    tables.grants[head].append(GrantRow(token=tables.grants[head][0].token, rule="claim", owner="x", at=Instant(0)))


def write_with_foreign_token(operations: list[Operation], tables: Tables) -> None:
    """Let a write succeed with a token that is not the owner's."""
    call = read_call(operations, "w")
    taken = {**call["credential"], "token": str(int(call["credential"]["token"]) - 1)}
    change_record(operations, "w", call={**call, "credential": taken})


def change_head(operations: list[Operation], tables: Tables) -> None:
    """Make the head differ from its log."""
    head = of_parent(tables)
    tables.heads[head] = replace(tables.heads[head], cancel_seq=Sequence(2))


def answer_park_twice(operations: list[Operation], tables: Tables) -> None:
    """Let both RESUMED events answer the first park."""
    park = at(tables, "EXECUTION_SUSPENDED")
    change(tables, at(tables, "EXECUTION_RESUMED", 1).seq, answers_park=park.seq)


def grant_during_live_lease(operations: list[Operation], tables: Tables) -> None:
    """Grant an execution while its old lease is live."""
    head = of_parent(tables)
    grants = sorted(tables.grants[head], key=lambda grant: grant.token)
    took_over = next(b for a, b in pairwise(grants) if b.token == a.token + 1)
    tables.grants[head] = [
        replace(one, at=Instant(one.at - 1)) if one.token == took_over.token else one for one in grants
    ]


def write_after_lease(operations: list[Operation], tables: Tables) -> None:
    """Accept a write long after its owner's lease ended."""
    seq = at(tables, "STEP_COMPLETED").seq
    late = Instant(at(tables, "STEP_COMPLETED").recorded_at + TTL_MS + LOCK_WAIT_MS + 1)
    for number in (seq, seq + 1):
        change(tables, number, recorded_at=late)


def start_second_child(operations: list[Operation], tables: Tables) -> None:
    """Start a second child with the same key."""
    head = next(head for head in tables.heads.values() if head.parent_key == "k")
    other = Incarnation(head.incarnation + 1)
    status: dict[str, Any] = {"status": Status.CANCELLED, "final_status": Status.CANCELLED}
    at: dict[str, Any] = {"row_id": 99, "execution_id": ExecutionId("b"), "incarnation": other, "chain": Chain(other)}
    tables.heads[99] = replace(head, **at, **status)
    started, ended = tables.events[head.row_id]
    tables.events[99] = [started, replace(ended, kind="EXECUTION_CANCELLED", batch_id=None)]


def leave_edge_open(operations: list[Operation], tables: Tables) -> None:
    """Leave the edge of an ended child open."""
    tables.edges[0] = replace(tables.edges[0], status="open")


def read_call(operations: list[Operation], key: str) -> dict[str, Any]:
    """Return the call that a client made with this key."""
    return next(one.call for one in operations if key in (one.call.get("batch_id"), one.method))


BROKEN: dict[Callable[[list[Operation], Tables], None], str] = {
    skip_a_sequence: "sequences",
    change_acknowledged_payload: "acknowledged writes",
    lose_acknowledged_message: "acknowledged writes",
    forge_acknowledged_claim: "acknowledged writes",
    write_refused_event: "refused writes",
    write_half_of_unknown_call: "partial writes",
    write_payload_twice: "duplicate events",
    remove_record_of_event: "unknown events",
    reorder_events: "order of events",
    decrease_token: "tokens",
    grant_token_twice: "tokens",
    write_with_foreign_token: "tokens of writes",
    change_head: "heads",
    answer_park_twice: "answers of parks",
    grant_during_live_lease: "leases",
    write_after_lease: "leases",
    start_second_child: "duplicate effects",
    leave_edge_open: "invariants",
}


async def test_storm_checker_accepts_a_correct_history(history: tuple[list[Operation], Tables]) -> None:
    """Calls with unknown outcomes may have been written or not, refused ones were not, and takeovers are correct."""
    operations, tables = history

    assert check(operations, tables) == []
    assert {operation.end for operation in operations} == {"ok", "fail", "unknown"}


async def test_an_append_may_renew_a_lease(history: tuple[list[Operation], Tables]) -> None:
    """A worker with the default lease extends the short one of its claim with the start of a step."""
    operations, tables = history
    step = at(tables, "STEP_COMPLETED")
    change(tables, step.seq + 2, recorded_at=Instant(step.recorded_at + TTL_MS + LOCK_WAIT_MS + 1))  # the park
    assert "leases" in {each.check for each in check(operations, tables)}

    next(each for each in operations if each.call.get("batch_id") == "w").call["ttl_ms"] = 2 * TTL_MS

    assert "leases" not in {each.check for each in check(operations, tables)}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("broken", "noticed"), BROKEN.items(), ids=lambda it: getattr(it, "__name__", it))
async def test_each_broken_promise_fails_only_its_own_storm_check(
    history: tuple[list[Operation], Tables], broken: Callable[[list[Operation], Tables], None], noticed: str
) -> None:
    """Negative control for the checks."""
    operations, tables = history
    broken(operations, tables)

    assert {violation.check for violation in check(operations, tables)} == {noticed}


def test_every_storm_check_has_a_history_that_fails_it() -> None:
    """A check that never fails would be worthless."""
    assert set(BROKEN.values()) == {*CHECKS, "invariants"}
