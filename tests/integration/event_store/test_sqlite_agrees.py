"""Random scripts of calls, on the store in memory and on SQLite: the same responses, the same refusals,
the same rows.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from fractions import Fraction
from pathlib import Path
from random import Random
from typing import Any

import pytest

from loom.clock import ManualClock
from loom.errors import LoomError
from loom.ids import ANY, Credential, ExecutionId, ExecutionRef, GrantSecret, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.decide import DECISIONS
from loom.kernel.model.budget_waits import Demand
from loom.kernel.model.budgets import Budget
from loom.kernel.model.events import NewEvent
from loom.kernel.model.heads import LIVE, Head, LeaderLease, Status
from loom.kernel.model.parks import (
    Child,
    ChildWait,
    Group,
    GroupWait,
    Message,
    MessageWait,
    Operator,
    OperatorWait,
    Timer,
    TimerWait,
    Wait,
)
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.digests import digest_of_text
from loom.stores.memory import MemoryEventStore
from loom_conformance.approvals import requested
from loom_conformance.debts import doubt
from loom_event_store.sqlite.store import SqliteEventStore
from tests.fixtures.plain_calls import list_plain_calls, plain_call
from tests.fixtures.traces import in_span

SCRIPTS = 25
WITH_SUCCESSORS = 5  # further scripts, whose starts and messages use their ids again
STEPS = 154
INDEBTED_FROM = 150
BUDGETED_FROM = 120
OPERATED_FROM = 100  # the step from which operators and retention work on what the script has made
NAMESPACES = tuple(map(Namespace, ("default", "shop")))
IDS = tuple(map(ExecutionId, ("a", "b", "c")))
KEYS = ("k1", "k2", "k3")
ABOUT: tuple[Any, ...] = ("overdue", "satisfied", "cancels", "deadlines", "closes")
PAYLOADS = tuple(map(RawJson, ("null", '"\\u0000\\ud800"', '{"b":1,"a":[1e400]}', "1" * 400)))
LIMITS = Limits(log_events=40, log_reserved=8, inbox_waiting=3, children_open=2, reported_failures=2)


class Script:
    """A random sequence of calls, made from what a caller has seen. Now and then that is out of date or somebody
    else's.
    """

    def __init__(self, seed: int, memory: MemoryEventStore) -> None:
        self.random = Random(seed)
        self._heads, self._inboxes, self._approvals = memory.rows.heads, memory.rows.inboxes, memory.rows.approval_rows
        self.credentials: list[Credential] = []
        self.executions: list[ExecutionRef] = []
        self.leader_lease_term = 0
        self.number = 0
        self._steps = 0
        self._has_successors = seed >= SCRIPTS

    def next_call(self) -> Any:
        """Return the next call of the port."""
        self._steps += 1
        if self._steps > INDEBTED_FROM:
            return self._owe()
        if self._steps > BUDGETED_FROM and self.random.random() < 0.8 and (call := self._spend()):
            return call
        call = (
            self.random.choice(self._calls)() if not OPERATED_FROM < self._steps <= BUDGETED_FROM else self._operate()
        )
        return self._use_id_again(call) if self._has_successors else call

    def _owe(self) -> Any:
        """Return a call that records a doubt, or dismisses one."""
        if head := next((each for each in self._heads.values() if each.debts), None):
            return c.DismissDebts(namespace=head.namespace, execution_id=head.execution_id, incarnation="*", reason="a")
        return c.Append(**self._credential_or_place(), batch_id=self._key(), events=doubt())

    def _spend(self) -> Any:
        """Return a call about one budget of 5, or None."""
        owned, id, amount = self._credential_or_place(), "b" * 32, self.random.choice(("0", "2.5", "6"))
        if "credential" not in owned:
            return None
        shares, number = (c.Share(budget_id=id, amount=amount),), self.random.randrange(2)
        return self.random.choice(
            (
                c.DeclareBudgets(**owned, budgets=(Budget(id=id, unit="usd", amount="5", name="n"),)),
                c.Reserve(**owned, reservation=number, shares=shares),
                c.Settle(**owned, settlements=(c.Settlement(reservation=number, used=shares),)),
                c.SetBudget(namespace=owned["namespace"], budget_id=id, amount=amount),
                c.Park(**owned, batch_id=self._key(), waits=(Demand(id, Fraction(amount), bool(number)).wait,)),
            )
        )

    def _use_id_again(self, call: Any) -> Any:
        if isinstance(call, c.Start):
            return replace(call, if_exists=self.random.choice(("again", "replace")))
        if isinstance(call, c.Send) and self.random.random() < 0.7:
            return replace(call, chain="*", start=c.StartIfAbsent(workflow="w", queue="default", if_exists="again"))
        return call

    def learn(self, answer: Any) -> None:
        """Remember what a caller would know from this response."""
        match answer:
            case c.Started(execution=execution):
                self.executions.append(execution)
            case c.ChildStarted(child=child):
                self.executions.append(child)
            case c.ChildrenStarted(items=children):
                self.executions += [started.child for started in children if started]
            case c.Continued(execution=execution):
                self.executions.append(execution)
            case c.Claimed(credential=credential):
                self.credentials.append(credential)
            case c.Claims(items=items):
                self.credentials += [item.credential for item in items]
            case LeaderLease(term=term):
                self.leader_lease_term = term

    @property
    def _calls(self) -> tuple[Callable[[], Any], ...]:
        owners = (self._append, self._park, self._start_child, self._claims)
        others = (self._start, self._resume, self._send, self._continue)
        rest = (self._claim, self._renew, self._release, self._acquire, self._audit, self._batch, self._leader_lease)
        more = (self._attach, self._attach, self._evict, self._due)
        ends = (self._cancel, self._terminate, self._fail, self._delete, self._pin, self._mark_archived)
        records = (self._set_meta, self._transcript, self._complete, self._start_children) * 3
        records += (self._cancel_children,)
        return owners * 8 + others * 5 + (*rest, *more) * 2 + ends + records

    def _operate(self) -> Any:
        """Return a call about approvals, audits, retention, reruns or versions. Half of them concern a running head."""
        head = self.random.choice((self._head(Status.RUNNING), self._head(*Status)))
        if head is None:
            return c.Purge()
        at = {"namespace": head.namespace, "execution_id": head.execution_id}
        seen = at | {"incarnation": head.incarnation}
        logs = (c.SeenLog(execution_id=head.execution_id, incarnation=head.incarnation, last_seq=head.last_seq),)
        message_id = next(iter(self._inboxes[head.row_id]), "none")
        return self.random.choice(
            (
                *[c.Append(**self._credential_or_place(), batch_id=self._key(), events=(requested("pay"),))] * 3,
                *(
                    c.Decide(namespace=row.namespace, execution_id=row.execution_id, key="pay", decision=RawJson("1"))
                    for row in self._approvals.values()
                ),
                c.WithdrawMessage(**at, message_id=message_id),
                c.Repair(**seen),
                c.AcceptFindings(**seen, reason="known"),
                c.AcceptRow(row=head.row_id, reason="known"),
                c.DeleteEnded(namespace=head.namespace, items=logs, reason="a rule"),
                c.Postpone(namespace=head.namespace, items=logs),
                c.EraseExecutions(namespace=head.namespace, requested_at=head.status_at, items=logs),
                c.EraseValues(namespace=head.namespace, digests=("a" * 64,)),
                c.Rerun(**seen, last_seq=head.last_seq, batch_id=self._key(), dry_run=self.random.random() < 0.3),
                c.Migrate(**seen, last_seq=head.last_seq, code_version="2"),
            )
        )

    def _key(self) -> str:
        self.number += 1
        return f"key {self.random.randrange(self.number) if self.random.random() < 0.1 else self.number}"

    def _grant_secret(self) -> GrantSecret:
        return GrantSecret(f"{self.random.randrange(40):032}")

    def _place(self) -> dict[str, Any]:
        """Return the address of a known execution, seldom with the incarnation of another one."""
        if not self.executions or self.random.random() < 0.1:
            return {"namespace": NAMESPACES[0], "execution_id": self.random.choice(IDS), "incarnation": ANY}
        execution = self._recent(self.executions)
        seen = self._recent(self.executions).incarnation if self.random.random() < 0.05 else execution.incarnation
        return {"namespace": execution.namespace, "execution_id": execution.execution_id, "incarnation": seen}

    def _recent(self, items: list[Any]) -> Any:
        return items[-1 - min(int(self.random.expovariate(0.5)), len(items) - 1)]

    def _credential_or_place(self) -> dict[str, Any]:
        if not self.credentials or self.random.random() < 0.2:
            return self._place()
        credential = self._recent(self.credentials)
        return {
            "namespace": credential.namespace,
            "execution_id": credential.execution_id,
            "credential": credential,
        }

    def _head(self, *statuses: Status) -> Head | None:
        """Return a random execution in one of these statuses, if there is one."""
        heads = [head for head in self._heads.values() if head.status in statuses]
        return self.random.choice(heads) if heads and self.random.random() < 0.85 else None

    def _at_park(self) -> dict[str, Any]:
        head = self._head(Status.PARKED)
        if head is None:
            return {**self._place(), "park_seq": Sequence(self.random.randrange(1, 9))}
        park_seq = head.park_seq or Sequence(1)
        return {
            "namespace": head.namespace,
            "execution_id": head.execution_id,
            "incarnation": head.incarnation,
            "park_seq": park_seq if self.random.random() < 0.9 else Sequence(park_seq - 1),
        }

    def _token(self, place: dict[str, Any]) -> Token:
        """Return the current token, most of the time."""
        there = [head.token for head in self._heads.values() if head.execution_id == place["execution_id"]]
        return there[0] if there and self.random.random() < 0.8 else Token(0)

    def _chain(self) -> dict[str, Any]:
        place = self._place()
        return {**{name: place[name] for name in ("namespace", "execution_id")}, "chain": place["incarnation"]}

    def _event(self) -> NewEvent:
        draw = self.random.random()
        if draw < 0.1:
            return NewEvent(kind="MESSAGE_CONSUMED", message_id=f"m{self.random.randrange(12)}", wait="w")
        if draw < 0.2:
            return NewEvent(kind="CHILD_OUTCOME", child_key=self.random.choice(KEYS))
        ends = ("EXECUTION_COMPLETED", "EXECUTION_FAILED")
        kinds = ends if draw < 0.3 else ("note", "STEP_STARTED", "STEP_COMPLETED")
        position = self.random.randrange(50) if draw > 0.8 else None
        return NewEvent(kind=self.random.choice(kinds), payload=self.random.choice(PAYLOADS), position=position)

    def _wait(self, id: str) -> Wait:
        policy: Any = self.random.choice(("all", "any", 1, 2))
        members = tuple(self.random.sample(KEYS, self.random.randint(1, 2)))
        key = self.random.choice((None, "x"))
        return self.random.choice(
            (
                TimerWait(id=id, timer=Timer(delay_ms=self.random.randrange(2_000))),
                ChildWait(id=id, child=Child(key=self.random.choice(KEYS))),
                GroupWait(id=id, group=Group(members=members, policy=policy)),
                MessageWait(id=id, message=Message(name="paid", key=key)),
                OperatorWait(id=id, operator=Operator(reason="blocked")),
            )
        )

    def _start(self) -> Any:
        return c.Start(
            namespace=self.random.choice(NAMESPACES),
            execution_id=self.random.choice(IDS),
            batch_id=self._key(),
            workflow=self.random.choice(("w", "v")),
            queue=self.random.choice(("default", "default", None)),
            input=self.random.choice(PAYLOADS),
            if_exists=self.random.choice(("raise", "return")),
            recreate=self.random.random() < 0.5,
            delay_ms=self.random.choice((None, None, 500)),
            timeout_ms=self.random.choice((None, 3_000)),
        )

    def _start_child(self) -> Any:
        return c.StartChild(
            **self._credential_or_place(),
            batch_id=self._key(),
            child_key=self.random.choice(KEYS),
            workflow="w",
            queue="default",
            on_parent_close=self.random.choice(("terminate", "cancel", "abandon")),
            scope=self.random.choice(("run", "chain", "chain")),
        )

    def _start_children(self) -> Any:
        owned = self._credential_or_place()
        if "credential" not in owned:
            return self._start_child()
        keys = self.random.sample(KEYS, self.random.randint(1, 2))
        children = tuple(c.NewChild(batch_id=self._key(), child_key=key, workflow="w", queue="default") for key in keys)
        return c.StartChildren(**owned, children=children)

    def _cancel_children(self) -> Any:
        owned = self._credential_or_place()
        keys = tuple(self.random.sample(KEYS, self.random.randint(1, 2)))
        return c.CancelChildren(**owned, keys=keys) if "credential" in owned else self._start_child()

    def _attach(self) -> Any:
        """Attach to any execution: ended runs, tombstones and the parent itself too."""
        owned = self._credential_or_place()
        child = self.random.choice(list(self._heads.values())).execution_id if self._heads else IDS[0]
        chain = self._chain()["chain"] if self.random.random() < 0.3 else ANY
        return c.Attach(**owned, batch_id=self._key(), child_key=self.random.choice(KEYS), child_id=child, chain=chain)

    def _continue(self) -> Any:
        workflow = self.random.choice((None, None, "v"))
        return c.ContinueAsNew(
            **self._credential_or_place(), batch_id=self._key(), input=self.random.choice(PAYLOADS), workflow=workflow
        )

    def _due(self) -> Any:
        return c.ListDue(kind=self.random.choice(ABOUT), limit=self.random.choice((100, 500)))

    def _evict(self) -> Any:
        head = self._head(Status.RUNNING)
        if head is None:
            place = self._place()
            return c.Evict(**place, token=self._token(place))
        at: dict[str, Any] = {
            "namespace": head.namespace,
            "execution_id": head.execution_id,
            "incarnation": head.incarnation,
        }
        return c.Evict(**at, token=head.token if self.random.random() < 0.9 else Token(0), reason="why not")

    def _append(self) -> Any:
        events = tuple(self._event() for _ in range(self.random.randint(1, 2)))
        release = (self.random.choice(KEYS),) if self.random.random() < 0.2 else ()
        return c.Append(**self._credential_or_place(), batch_id=self._key(), events=events, ignore_outcomes=release)

    def _complete(self) -> Any:
        """Complete an execution in unfenced mode, because few of the others have an owner at any time."""
        unfenced = [head for head in self._heads.values() if head.unfenced and head.status in LIVE]
        if not unfenced:
            return self._append()
        head = self.random.choice(unfenced)
        at: dict[str, Any] = {"namespace": head.namespace, "execution_id": head.execution_id}
        events = (NewEvent(kind="EXECUTION_COMPLETED"),)
        return c.Append(**at, incarnation=head.incarnation, batch_id=self._key(), events=events)

    def _batch(self) -> Any:
        """Append to several executions of one namespace, with the newest grant or as an unfenced writer."""
        namespace = self.random.choice(NAMESPACES)
        grants = {of.execution_id: of for of in self.credentials if of.namespace == namespace}
        items = tuple(
            c.AppendItem(
                execution_id=head.execution_id,
                credential=None if head.unfenced else grants.get(head.execution_id),
                incarnation=head.incarnation,
                events=(NewEvent(kind="note"), self._event()),
            )
            for head in self._heads.values()
            if head.namespace == namespace and head.status in LIVE and self.random.random() < 0.5
        )
        return c.AppendBatch(namespace=namespace, batch_id=self._key(), items=items)

    def _park(self) -> Any:
        waits = tuple(self._wait(f"w{number}") for number in range(self.random.randint(1, 2)))
        return c.Park(**self._credential_or_place(), batch_id=self._key(), waits=waits)

    def _resume(self) -> Any:
        place = self._at_park()
        head = self._head(Status.PARKED)
        known = [wait.id for wait in head.waits] if head else []
        ended = [key for key in KEYS if self.random.random() < 0.4]
        return c.Resume(**place, wait=self.random.choice((None, "w0", "w1", *known)), keys=tuple(ended))

    def _claims(self) -> Any:
        return c.ClaimRunnable(
            namespace=self.random.choice(NAMESPACES),
            queue="default",
            workflows=self.random.choice((("w@0",), ("w@0", "v@0"))),
            max=self.random.randint(1, 3),
            grant_secret=self._grant_secret(),
            owner="me",
            ttl_ms=self.random.choice((500, 20_000)),
            quarantined=self.random.random() < 0.2,
        )

    def _claim(self) -> Any:
        place = self._place()
        return c.Claim(**place, token=self._token(place), grant_secret=self._grant_secret(), owner="me", ttl_ms=1_000)

    def _acquire(self) -> Any:
        place = self._at_park()
        return c.AcquireIfParked(
            **place, token=self._token(place), grant_secret=self._grant_secret(), owner="me", ttl_ms=1_000
        )

    def _renew(self) -> Any:
        owned = self._credential_or_place()
        if "credential" not in owned:
            return self._append()
        if self.random.random() < 0.5:
            return c.Renew(**owned, ttl_ms=2_000)
        credentials = {own.execution_id: own for own in self.credentials if own.namespace == owned["namespace"]}
        return c.RenewBatch(namespace=owned["namespace"], credentials=tuple(credentials.values()), ttl_ms=2_000)

    def _release(self) -> Any:
        owned = self._credential_or_place()
        delay_ms = self.random.choice((None, 500))
        failure = self.random.choice((None, "killed"))
        return c.Release(**owned, delay_ms=delay_ms, failure=failure) if "credential" in owned else self._append()

    def _audit(self) -> Any:
        return c.AppendIfUnchanged(**self._place(), kind=self.random.choice(("ANNOTATED", "OUTCOME_RECORDED")))

    def _send(self) -> Any:
        sender = self._recent(self.credentials) if self.credentials and self.random.random() < 0.3 else None
        return c.Send(
            **self._chain(),
            message_id=f"m{self.random.randrange(12)}",
            name=self.random.choice(("paid", "paid", "other")),
            key=self.random.choice((None, "x", "y")),
            payload=self.random.choice(PAYLOADS),
            sender=sender,
            start=c.StartIfAbsent(workflow="w", queue="default") if self.random.random() < 0.2 else None,
        )

    def _cancel(self) -> Any:
        by: Any = self.random.choice(("request", "request", "deadline"))
        return c.Cancel(**self._chain(), by=by, deadline_ms=self.random.choice((None, 1_000)), batch_id=self._key())

    def _terminate(self) -> Any:
        cancel_seq = self.random.choice((None, Sequence(self.random.randrange(9))))
        return c.Terminate(**self._place(), cancel_seq=cancel_seq, by=self.random.choice(("terminate", "parent")))

    def _fail(self) -> Any:
        return c.Fail(**self._place(), failure=RawJson('{"type":"E","message":"m","details":null,"traceback":""}'))

    def _delete(self) -> Any:
        return c.Delete(**self._place())

    def _pin(self) -> Any:
        owner = self.random.choice(("me", "you"))
        if self.random.random() < 0.5:
            plain = list_plain_calls()
            return plain_call(plain[self.number % len(plain)], self._place(), owner)
        return c.SetPin(**self._place(), owner=owner, reason="why not", ttl_ms=self.random.choice((None, 1_000)))

    def _mark_archived(self) -> Any:
        return c.MarkArchived(**self._place(), seq=Sequence(self.random.randrange(6)))

    def _set_meta(self) -> Any:
        texts: dict[str, Any] = {"name": self.random.choice((None, "n", "")), "tags": self.random.choice((None, KEYS))}
        version = self.random.choice((None, None, 0, 1, 2))
        return c.SetMeta(**self._credential_or_place(), meta=self.random.choice(PAYLOADS), **texts, version=version)

    def _transcript(self) -> Any:
        owned, ref = self._credential_or_place(), self.random.choice(("a", "a/b"))
        if "credential" in owned and self.random.random() < 0.4:
            overdue_ms, interval_us = self.random.choice((None, 0, 9_000)), self.random.choice((50_000, 9_000_000))
            cleanup = overdue_ms is None and interval_us > 50_000
            return c.RequestPermit(**owned, rate="r", interval_us=interval_us, overdue_ms=overdue_ms, cleanup=cleanup)
        if self.random.random() < 0.3:
            return c.DeleteTranscript(**owned, ref=ref)
        if self.random.random() < 0.3:
            return c.PutValue(namespace=owned["namespace"], digest=digest_of_text("v"), data=b"v")
        if self.random.random() < 0.3:
            return c.AddReport(**owned, step=ref, start=self.random.randrange(3), values=RawJson("[1]"))
        return c.PutTranscript(**owned, ref=ref, data=self.random.randbytes(4))

    def _leader_lease(self) -> Any:
        owner = self.random.choice(("me", "you"))
        term = self.leader_lease_term - (self.random.random() < 0.2 and self.leader_lease_term > 0)
        if self.random.random() < 0.3:
            return c.ResignLeadership(name="relay", owner=owner, term=term)
        return c.AcquireLeadership(name="relay", owner=owner, term=term, ttl_ms=1_000, ran=self.random.random() < 0.5)


Store = MemoryEventStore | SqliteEventStore

OF_SCHEDULES = {call for call in DECISIONS if issubclass(call, c.OfSchedules)}  # in test_schedules_agree.py
COMPARED = (
    (frozenset(DECISIONS) | {c.ClaimRunnable, c.ListDue})
    - OF_SCHEDULES
    - {c.DescribeWorkflows, c.Heartbeat, c.SwitchFeature}
)
COMPARED -= {c.SetLimit, c.UnsetLimit, c.DeclareLimits, c.PauseQueue, c.ResumeQueue}  # see test_lanes.py


async def _outcome(answer: Awaitable[Any]) -> Any:
    try:
        return await answer
    except LoomError as error:
        return (type(error).__name__, error.detail, error.extensions)


def _to_comparable(outcome: Any) -> Any:
    return outcome if isinstance(outcome, tuple) else encode(outcome)


async def _rows(store: Store) -> list[Any]:
    """Return everything that can be read from a store."""
    found: list[Any] = [encode(await store.ask(c.ListNamespaces()))]
    for namespace in NAMESPACES:
        found.append((await store.ask(c.CountExecutions(namespace=namespace))).counts)
        listed = await store.ask(c.ListExecutions(namespace=namespace))
        found.append(encode(listed))
        found.append(await store.ask(c.ListBudgets(namespace=namespace)))
        for head in listed.items:
            found += await _rows_of(store, {"namespace": namespace, "execution_id": head.execution_id})
    for about in ABOUT:
        found.append((about, encode(await store.ask(c.ListDue(kind=about)))))
    found.append(encode(await store.ask(c.ListNeeds())))
    found.append(encode(await store.ask(c.ReadLeaderLease(name="relay"))))
    envelopes = [envelope for _, envelope in await store.read_outbox(0, 10_000)]
    found.append([(envelope.hint, envelope.traceparent) for envelope in envelopes])
    info = await store.ask(c.ReadStore())
    found.append(encode(replace(info, schema_version=1, database=None)))  # differs by store
    return found


async def _rows_of(store: Store, place: dict[str, Any]) -> list[Any]:
    log = await store.ask(c.ReadEvents(**place))
    others = (
        store.ask(c.ReadPark(**place)),
        store.ask(c.ReadInbox(**place)),
        store.ask(c.ReadInbox(**place, name="paid", key="x", after=1, limit=2)),
        store.ask(c.ReadChildren(**place)),
        store.ask(c.ReadChildren(**place, after="k1", limit=1)),
        store.ask(c.ReadPins(**place)),
        store.ask(c.ReadMeta(**place)),
        store.ask(c.ListTranscripts(**place)),
        store.ask(c.ReadWhy(**place)),
    )
    return [log, *[_to_comparable(await _outcome(other)) for other in others], await _ownership(store, place)]


async def _ownership(store: Store, place: dict[str, Any]) -> Any:
    """Return the ownership with sorted refusals: those of the same millisecond have no order."""
    met = await _outcome(store.ask(c.ReadOwnership(**place)))
    if isinstance(met, c.Ownership):
        by_instant = sorted(met.refusals, key=lambda row: (row.last_at, row.token, row.surface))
        return replace(met, refusals=tuple(by_instant))
    return met


async def why_differs(seed: int, path: Path) -> str | None:
    """Run the script on both stores. Return the first difference and the calls that led to it, or None."""
    clock = ManualClock()
    memory = MemoryEventStore(clock, limits=LIMITS, rng=Random(seed))
    sqlite = SqliteEventStore.open(path, clock=clock, limits=LIMITS, rng=Random(seed))
    script = Script(seed, memory)
    trail: list[str] = []
    try:
        for step in range(STEPS):
            call = script.next_call()
            with in_span(step):
                expected = await _outcome(memory.ask(call))
                met = await _outcome(sqlite.ask(call))
            trail.append(f"{call}\n  memory {expected}\n  sqlite {met}")
            if _to_comparable(met) != _to_comparable(expected):
                return "\n".join(trail[-5:])
            script.learn(expected)
            clock.advance(script.random.choice((0, 1, 100, 400)))
        pairs = zip(await _rows(memory), await _rows(sqlite), strict=True)
        return next((f"memory {row}\nsqlite {other}" for row, other in pairs if row != other), None)
    finally:
        sqlite.close()


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("seed", range(SCRIPTS + WITH_SUCCESSORS))
async def test_sqlite_store_behaves_like_the_memory_store(seed: int, tmp_path: Path):
    """The store in memory is the oracle for random scripts of calls."""
    assert await why_differs(seed, tmp_path / "a.db") is None


async def test_random_scripts_reach_every_status_and_every_call(tmp_path: Path):
    """Negative control for the comparison of the stores: scripts that only met refusals would prove nothing."""
    statuses: set[Status] = set()
    answered: set[type] = set()
    for seed in range(SCRIPTS):
        clock = ManualClock()
        memory = MemoryEventStore(clock, limits=LIMITS, rng=Random(seed))
        script = Script(seed, memory)
        for _ in range(STEPS):
            call = script.next_call()
            outcome = await _outcome(memory.ask(call))
            if not isinstance(outcome, tuple):
                answered.add(type(call))
            script.learn(outcome)
            clock.advance(script.random.choice((0, 1, 100, 400)))
            statuses |= {head.status for head in memory.rows.heads.values()}

    assert statuses == set(Status)
    assert answered == COMPARED
