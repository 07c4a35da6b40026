"""Test harness of one conformance case: creates executions and calls the store on them."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import replace
from typing import Any

from loom.errors import LoomError, NotYet
from loom.ids import (
    Chain,
    ChainRef,
    Credential,
    ExecutionId,
    ExecutionRef,
    GrantSecret,
    Incarnation,
    Instant,
    Namespace,
    Sequence,
    Token,
)
from loom.kernel import calls as c
from loom.kernel.model.budgets import Budget, make_shared_id
from loom.kernel.model.events import Event, NewEvent
from loom.kernel.model.gates import FEATURES
from loom.kernel.model.heads import Head
from loom.kernel.model.hints import Envelope
from loom.kernel.model.parks import Edge, Wait
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.records import Meta, StepReport, Transcript
from loom.kernel.model.releases import RELEASE
from loom.kernel.model.store_limits import Limits
from loom.stores.event_store import DamageHook, EventStore, TestHook, iterate_pages
from loom.stores.timer_store import ReadTimers, TimerStore
from loom_conformance.checks import Broken, attempt, check_equal
from loom_conformance.subject import NotReachable, Subject
from loom_conformance.waits import timer

LEASE_MS = 60_000
SHORT_LEASE_MS = 250
UNHURRIED_MS = 5_000  # far enough ahead that a slow call over a network arrives before it
FIRST_DELAY_MS = 200  # the longest delay before the next claim, after two owners in a row lost the execution
WORKFLOW = "conformance"
FAILURE = "the step render ended its process: killed, signal 9"


def mint(what: str = "key") -> str:
    """Return a unique name that begins with `what`."""
    return f"{what}-{secrets.token_hex(6)}"


def mint_budget(amount: str = "10") -> Budget:
    """Return a shared budget that no other case uses."""
    name = mint("budget")
    return Budget(id=make_shared_id(name, "acme", "usd"), unit="usd", amount=amount, name=name, key="acme")


def mint_grant_secret() -> GrantSecret:
    """Return a secret of 128 random bits."""
    return GrantSecret(secrets.token_hex(16))


def event(kind: str, value: Any = None, **members: Any) -> NewEvent:
    """Return a new event. `value` is encoded as JSON; a `RawJson` is used as it is."""
    payload = value if isinstance(value, RawJson) else RawJson.of(value)
    return NewEvent(kind=kind, payload=payload, **members)


class Harness:
    """Test harness of one case. It uses its own queue and execution ids, and never lists the whole store.

    `start_owned`, `start_parked` and the like start an execution and bring it into that state. If the subject lacks
    what a method needs, it raises `NotReachable`, and the case counts as not reachable.
    """

    def __init__(self, subject: Subject, case_id: str) -> None:
        self.subject = subject
        self.store: EventStore = subject.store
        self.namespace = Namespace("conformance")
        self.queue = mint("queue")
        self._prefix = case_id.replace("/", ".")[:80]
        self._earlier_rules: int | None = None

    @property
    def hook(self) -> TestHook:
        """The store's test hook. Raises `NotReachable` if the subject has none."""
        if self.subject.hook is None:
            raise NotReachable("needs the store's test hook")
        return self.subject.hook

    @property
    def timers(self) -> TimerStore:
        """The timer store. Raises `NotReachable` if the subject has none."""
        if self.subject.timers is None:
            raise NotReachable("needs a timer store")
        return self.subject.timers

    async def published_hints(self) -> tuple[Envelope, ...]:
        """Return the hints that the store has written so far. Raises `NotReachable` if the subject can't show them."""
        if self.subject.read_hints is None:
            raise NotReachable("needs access to the outbox")
        return await self.subject.read_hints()

    async def reopen(self) -> None:
        """Open the same data again, as after a restart. Does nothing if the subject can't."""
        if self.subject.reopen is not None:
            self.store = await self.subject.reopen()

    async def pass_time(self, ms: int) -> None:
        await self.subject.pass_time(ms)

    async def pass_days(self, days: int) -> None:
        """Advance the store's clock by days. Raises `NotReachable` if it can't be moved."""
        if self.subject.clock is None:
            raise NotReachable("needs a clock that can be moved")
        await self.subject.pass_time(days * 24 * 3_600_000)

    async def turn_clock(self, ms: int) -> None:
        """Move the store's clock by `ms`, back if negative. Raises `NotReachable` if it can't be moved.

        Then read from both stores. A SQLite store's clock never goes back, so both must see each new time, or they
        would disagree later.
        """
        if self.subject.clock is None:
            raise NotReachable("needs a clock that can be moved")
        self.subject.clock.advance(ms)
        await self.limits()
        if self.subject.timers is not None:
            await self.subject.timers.read(ReadTimers(namespace=self.namespace, execution_id=self.mint_id()))

    async def now(self) -> Instant:
        """Return the store's time, read from an event that it writes."""
        probe = await self.start()
        return (await probe.log())[0].recorded_at

    async def limits(self) -> Limits:
        return (await self.store.ask(c.ReadStore())).limits

    async def send_heartbeat(self, instance: str, features: tuple[str, ...] = FEATURES) -> tuple[str, ...]:
        """Report an instance that knows `features`, in a role that no service has. Return the gates that are on."""
        call = c.Heartbeat(instance=instance, role="conformance", version=RELEASE, features=features)
        return (await self.store.ask(call)).features

    @contextmanager
    def earlier_rules(self, number: int) -> Iterator[None]:
        """Let `start` give its executions these replay rules within the block, as an earlier release did."""
        self._earlier_rules = number
        try:
            yield
        finally:
            self._earlier_rules = None

    @asynccontextmanager
    async def gate_off(self, name: str) -> AsyncIterator[None]:
        """Keep a feature gate off within the block. Raises `NotReachable` unless the store exists only for tests."""
        if self.subject.hook is None:
            raise NotReachable("switches a feature gate, so it needs a store for tests only, with a test hook")
        await self.store.ask(c.SwitchFeature(name=name, on=False))
        try:
            yield
        finally:
            await self.store.ask(c.SwitchFeature(name=name, on=True))

    def mint_id(self) -> ExecutionId:
        return ExecutionId(mint(self._prefix))

    def unknown_execution(self) -> Execution:
        """Return an execution that was never started."""
        number = secrets.randbits(63)
        ref = ExecutionRef(namespace=self.namespace, execution_id=self.mint_id(), incarnation=Incarnation(number))
        return Execution(
            self, ref, ChainRef(namespace=ref.namespace, execution_id=ref.execution_id, chain=Chain(number))
        )

    def start_call(self, **members: Any) -> c.Start:
        """Build a start of a new id on this case's queue."""
        given = {
            "namespace": self.namespace,
            "execution_id": self.mint_id(),
            "batch_id": mint(),
            "workflow": WORKFLOW,
            "code_version": "0",
            "queue": self.queue,
        }
        return c.Start(**(given | members))

    async def start(self, **members: Any) -> Execution:
        """Start an execution on this case's queue. It is pending."""
        execution = self.wrap_started(await self.store.ask(self.start_call(**members)))
        if self._earlier_rules is not None:
            if not isinstance(self.hook, DamageHook):
                raise NotReachable("needs a test hook that can overwrite a head")
            await self.hook.overwrite(execution.ref, {"replay": self._earlier_rules}, {})
        return execution

    async def start_unfenced(self, **members: Any) -> Execution:
        """Start a pending execution in unfenced mode, in which writes need no credential."""
        return await self.start(queue=None, **members)

    async def start_owned(self, ttl_ms: int = LEASE_MS, **members: Any) -> Execution:
        """Start an execution and claim it. It is running."""
        execution = await self.start(**members)
        await execution.claim(ttl_ms)
        return execution

    async def start_parked(self, *waits: Wait, **members: Any) -> Execution:
        """Start an execution, claim it and park it, by default on a timer that is already due."""
        execution = await self.start_owned(**members)
        await execution.park(*waits)
        return execution

    async def start_runnable(self) -> Execution:
        """Start an execution that was parked and resumed: it is running and has no owner."""
        execution = await self.start_parked()
        await execution.resume()
        return execution

    async def start_ended(self, kind: str = "EXECUTION_COMPLETED", **members: Any) -> Execution:
        """Start an execution and let its owner end it with an event of `kind`."""
        execution = await self.start_owned(**members)
        await execution.end(kind)
        return execution

    async def start_deleted(self) -> Execution:
        """Start an execution, complete it and delete it. Its id is a tombstone."""
        execution = await self.start_ended()
        await execution.delete()
        return execution

    async def start_blocked(self) -> Execution:
        """Start an execution and report failures until the store blocks it."""
        execution = await self.start()
        for _ in range((await self.limits()).reported_failures):
            await execution.claim()
            await execution.release(failure=FAILURE)
        return execution

    async def start_quarantined(self) -> Execution:
        """Start an execution and let its leases expire until the store quarantines it. Its claim delay is over."""
        execution = await self.start()
        for _ in range((await self.limits()).claims_without_progress):
            await execution.claim(SHORT_LEASE_MS)
            await self.pass_time(SHORT_LEASE_MS + 1)
        await self.pass_time(FIRST_DELAY_MS)
        return execution

    def wrap_started(self, started: c.Started) -> Execution:
        ref = started.execution
        chain = ChainRef(namespace=ref.namespace, execution_id=ref.execution_id, chain=started.chain)
        return Execution(self, ref, chain)

    @asynccontextmanager
    async def check_unchanged(self, *executions: Execution) -> AsyncIterator[None]:
        """Check that the block changes nothing that can be read of these executions."""
        before = [await execution.read_everything() for execution in executions]
        yield
        for execution, was in zip(executions, before, strict=True):
            now = await execution.read_everything()
            for name, value in was.items():
                check_equal(now[name], value, f"{name}, which must not change")


class Execution:
    """One incarnation and the calls on it. After `claim`, calls carry the credential."""

    def __init__(self, harness: Harness, ref: ExecutionRef, chain: ChainRef) -> None:
        self.budgets: tuple[Budget, ...] = ()  # as its last declaration has returned them
        self.harness = harness
        self.ref = ref
        self.chain = chain
        self.credential: Credential | None = None
        self.park_seq: Sequence = Sequence(0)

    @property
    def store(self) -> EventStore:
        return self.harness.store

    @property
    def at(self) -> dict[str, Any]:
        """Arguments that address a call to this id, whatever incarnation it names."""
        return {"namespace": self.ref.namespace, "execution_id": self.ref.execution_id}

    @property
    def seen(self) -> dict[str, Any]:
        """Arguments that address a call to this incarnation."""
        return self.at | {"incarnation": self.ref.incarnation}

    @property
    def as_owner(self) -> dict[str, Any]:
        """Arguments that address an owner's call. Without a credential, those of unfenced mode."""
        return self.at | {"credential": self.credential} if self.credential else self.seen

    @property
    def held_credential(self) -> Credential:
        if self.credential is None:
            raise Broken("the case made an owner's call before claim()")
        return self.credential

    # --- reading ---

    async def head(self) -> Head:
        return await self.store.ask(c.ReadHead(**self.at))

    async def log(self) -> tuple[Event, ...]:
        return (await self.store.ask(c.ReadEvents(**self.at))).events

    async def kinds(self) -> list[str]:
        return [event.kind for event in await self.log()]

    async def edges(self) -> dict[str, Edge]:
        children = await self.store.ask(c.ReadChildren(**self.at))
        return {edge.child_key: edge for edge in children.items}

    async def inbox(self, name: str | None = None, key: str | None = None) -> list[str]:
        """Return the ids of the waiting messages."""
        inbox = await self.store.ask(c.ReadInbox(**self.at, name=name, key=key))
        return [message.message_id for message in inbox.items]

    async def meta(self) -> Meta:
        return await self.store.ask(c.ReadMeta(**self.at))

    async def transcripts(self, **members: Any) -> list[str]:
        """Return the names of the transcripts."""
        return [each.ref for each in (await self.store.ask(c.ListTranscripts(**self.at, **members))).items]

    async def read_transcript(self, ref: str) -> bytes:
        return (await self.store.ask(c.ReadTranscript(**self.at, ref=ref))).data

    async def read_park(self) -> c.OpenPark:
        return await self.store.ask(c.ReadPark(**self.seen))

    async def due(self, kind: str, grace_ms: int = 0) -> list[c.Due]:
        """Return the entries of this execution in the store's list of due work, read page by page."""
        found = []
        call = c.ListDue(kind=kind, grace_ms=grace_ms)  # type: ignore[arg-type]
        async for page in iterate_pages(self.store.ask, call):
            found += [due for due in page.items if due.execution == self.ref]
        return found

    async def _read_pins(self) -> object:
        """The answer's `pinned` also depends on other executions."""
        return (await self.store.ask(c.ReadPins(**self.at))).items

    async def read_everything(self) -> dict[str, Any]:
        """Return everything that can be read of this execution, by name. A failed read gives its error code."""
        reads: dict[str, Callable[[], Any]] = {
            "the head": self.head,
            "the log": self.log,
            "the edges": self.edges,
            "the inbox": self.inbox,
            "the pins": self._read_pins,
            "the meta": self.meta,
            "the reports": self.read_reports,
            "the transcripts": lambda: self.store.ask(c.ListTranscripts(**self.at)),
        }
        answers = {name: await attempt(read()) for name, read in reads.items()}
        return {name: answer.code if isinstance(answer, LoomError) else answer for name, answer in answers.items()}

    # --- owning ---

    def claim_call(self, ttl_ms: int = LEASE_MS, *, token: Token | None, **members: Any) -> c.Claim:
        given = self.seen | {
            "token": token,
            "grant_secret": mint_grant_secret(),
            "owner": mint("owner"),
            "ttl_ms": ttl_ms,
        }
        return c.Claim(**(given | members))

    async def claim(self, ttl_ms: int = LEASE_MS, **members: Any) -> c.Claimed:
        """Claim the execution and keep the credential. Uses the token on the head unless `token` is given."""
        token = members.pop("token", None)
        seen = token if token is not None else (await self.head()).token
        claimed = await self.store.ask(self.claim_call(ttl_ms, token=seen, **members))
        self.credential = claimed.credential
        return claimed

    async def claim_when_due(self, ttl_ms: int = LEASE_MS) -> c.Claimed:
        """Claim the execution. While the store answers `not-yet`, wait and try again."""
        for _ in range(200):
            answer = await attempt(self.claim(ttl_ms))
            if not isinstance(answer, NotYet):
                break
            await self.harness.pass_time(1_000)
        if isinstance(answer, LoomError):
            raise answer
        return answer

    async def renew(self, ttl_ms: int = LEASE_MS, credential: Credential | None = None) -> c.Renewed:
        return await self.store.ask(c.Renew(**self.at, credential=credential or self.held_credential, ttl_ms=ttl_ms))

    async def release(self, *, credential: Credential | None = None, **members: Any) -> c.Released:
        """Release the lease, perhaps with `delay_ms` and `failure`."""
        return await self.store.ask(c.Release(**self.at, credential=credential or self.held_credential, **members))

    async def evict(self, **members: Any) -> c.Released:
        """Evict the owner. Uses the token on the head unless `token` is given."""
        token = members.pop("token", None)
        seen = token if token is not None else (await self.head()).token
        return await self.store.ask(c.Evict(**(self.seen | {"token": seen} | members)))

    # --- writing ---

    def append_call(self, *events: NewEvent | str, **members: Any) -> c.Append:
        new_events = tuple(event(each) if isinstance(each, str) else each for each in events)
        return c.Append(**({"batch_id": mint(), "events": new_events} | self.as_owner | members))

    async def append(self, *events: NewEvent | str, **members: Any) -> c.Appended:
        return await self.store.ask(self.append_call(*events, **members))

    def park_call(self, *waits: Wait, seen_cancel_seq: Sequence | None = None, **members: Any) -> c.Park:
        given = {"batch_id": mint(), "waits": waits or (timer(),), "seen_cancel_seq": seen_cancel_seq}
        return c.Park(**(given | self.as_owner | members))

    async def park(self, *waits: Wait, seen_cancel_seq: Sequence | None = None, **members: Any) -> c.Parked:
        """Park the execution and keep `park_seq`."""
        parked = await self.store.ask(self.park_call(*waits, seen_cancel_seq=seen_cancel_seq, **members))
        self.park_seq = parked.park_seq
        return parked

    async def end(self, kind: str = "EXECUTION_COMPLETED", value: Any = None) -> c.Appended:
        """Append a terminal event as the owner. If needed, claim the execution and request a cancel first."""
        head = await self.head()
        if not head.unfenced and head.owner is None:
            await self.claim_when_due()
        if kind == "EXECUTION_CANCELLED":
            await self.cancel()
        return await self.append(event(kind, value))

    def continue_call(self, **members: Any) -> c.ContinueAsNew:
        return c.ContinueAsNew(**({"batch_id": mint()} | self.as_owner | members))

    async def continue_as_new(self, **members: Any) -> Execution:
        """Continue as new. Returns the next link, which has no owner yet."""
        return self.next_link(await self.store.ask(self.continue_call(**members)))

    def next_link(self, continued: c.Continued) -> Execution:
        """Return the link that continues this one."""
        return Execution(self.harness, continued.execution, replace(self.chain, chain=continued.chain))

    @property
    def ended_link(self) -> Execution:
        """This link under the id that it gets once it has been continued."""
        id = ExecutionId(f"{self.ref.execution_id}~{int(self.ref.incarnation)}")
        return Execution(self.harness, replace(self.ref, execution_id=id), replace(self.chain, execution_id=id))

    # --- resuming -----------------------------------------------------------------------------------------------------

    def resume_call(self, wait: str | None = "timer", *keys: str, **members: Any) -> c.Resume:
        return c.Resume(**(self.seen | {"park_seq": self.park_seq, "wait": wait, "keys": keys} | members))

    async def resume(self, wait: str | None = "timer", *keys: str, **members: Any) -> c.Resumed:
        return await self.store.ask(self.resume_call(wait, *keys, **members))

    def acquire_call(self, *, token: Token, **members: Any) -> c.AcquireIfParked:
        given = self.seen | {
            "park_seq": self.park_seq,
            "token": token,
            "grant_secret": mint_grant_secret(),
            "owner": mint("acquirer"),
            "ttl_ms": LEASE_MS,
        }
        return c.AcquireIfParked(**(given | members))

    async def acquire(self, **members: Any) -> Credential:
        """Acquire the open park. Uses the token on the head unless `token` is given."""
        token = members.pop("token", None)
        seen = token if token is not None else (await self.head()).token
        return (await self.store.ask(self.acquire_call(token=seen, **members))).credential

    async def set_meta(self, value: Any = None, **members: Any) -> int:
        """Replace the meta and return its version. `value` is encoded as JSON; a `RawJson` is used as it is."""
        meta = value if isinstance(value, RawJson) else RawJson.of(value)
        return (await self.store.ask(c.SetMeta(**(self.as_owner | {"meta": meta} | members)))).version

    async def put_transcript(self, ref: str, data: bytes = b"data", **members: Any) -> Transcript:
        return await self.store.ask(c.PutTranscript(**(self.as_owner | {"ref": ref, "data": data} | members)))

    async def report(self, step: str, start: int, *values: Any, **members: Any) -> c.ReportAdded:
        given = {"step": step, "start": start, "values": RawJson.of(list(values))}
        return await self.store.ask(c.AddReport(**(self.as_owner | given | members)))

    async def request_permit(self, **members: Any) -> c.Permit:
        """Ask for a permit, by default of a new rate."""
        given = {"rate": mint("rate"), "interval_us": 1_000_000}
        return await self.store.ask(c.RequestPermit(**(self.as_owner | given | members)))

    async def declare(self, *budgets: Budget, **members: Any) -> None:
        """Declare these budgets, or a new one."""
        call = c.DeclareBudgets(**(self.as_owner | members), budgets=budgets or (mint_budget(),))
        self.budgets = (await self.store.ask(call)).budgets

    def list_shares(self, amount: str) -> tuple[c.Share, ...]:
        return tuple(c.Share(budget_id=budget.id, amount=amount) for budget in self.budgets)

    async def reserve(self, amount: str = "1", reservation: int = 0, **members: Any) -> bool:
        """Reserve this amount of each declared budget. Return whether it fits."""
        call = c.Reserve(**(self.as_owner | members), reservation=reservation, shares=self.list_shares(amount))
        return not (await self.store.ask(call)).short

    def list_settlements(self, used: str, reservation: int = 0) -> tuple[c.Settlement, ...]:
        return (c.Settlement(reservation=reservation, used=self.list_shares(used)),)

    async def settle(self, used: str = "1", reservation: int = 0, **members: Any) -> None:
        await self.store.ask(
            c.Settle(**(self.as_owner | members), settlements=self.list_settlements(used, reservation))
        )

    async def read_reports(self, after: int = 0) -> tuple[StepReport, ...]:
        return (await self.store.ask(c.ReadEvents(**self.at, after_report=after))).reports

    async def delete_transcript(self, ref: str, **members: Any) -> None:
        await self.store.ask(c.DeleteTranscript(**(self.as_owner | {"ref": ref} | members)))

    async def send(self, name: str = "mail", value: Any = None, *, key: str | None = None, **members: Any) -> c.Sent:
        given = self.at | {"chain": self.chain.chain, "message_id": mint("message"), "payload": RawJson.of(value)}
        return await self.store.ask(c.Send(**(given | members), name=name, key=key))

    # --- children ---

    def child_call(self, key: str, **members: Any) -> c.StartChild:
        given = {"batch_id": mint(), "child_key": key, "workflow": WORKFLOW, "queue": self.harness.queue}
        return c.StartChild(**(self.as_owner | given | members))

    def children_call(self, *keys: str, **members: Any) -> c.StartChildren:
        """Build a call that starts several children. `members`: fields of each child."""
        given = {"workflow": WORKFLOW, "queue": self.harness.queue}
        children = tuple(c.NewChild(batch_id=mint(), child_key=key, **(given | members)) for key in keys)
        return c.StartChildren(**self.at, credential=self.held_credential, children=children)

    async def start_child(self, key: str, **members: Any) -> Execution:
        answer = await self.store.ask(self.child_call(key, **members))
        return await self.read_execution(answer.child)

    async def cancel_children(self, *keys: str, **members: Any) -> c.ChildrenCancelled:
        given = {"credential": self.credential, "keys": keys}
        return await self.store.ask(c.CancelChildren(**(self.at | given | members)))

    def attach_call(self, key: str, child: Execution, **members: Any) -> c.Attach:
        target = {"child_id": child.ref.execution_id, "chain": child.chain.chain}
        return c.Attach(**(self.as_owner | {"batch_id": mint(), "child_key": key} | target | members))

    async def attach(self, key: str, child: Execution, **members: Any) -> c.ChildStarted:
        return await self.store.ask(self.attach_call(key, child, **members))

    async def read_execution(self, ref: ExecutionRef) -> Execution:
        """Return the execution that `ref` names, on this harness."""
        head = await self.store.ask(c.ReadHead(namespace=ref.namespace, execution_id=ref.execution_id))
        chain = ChainRef(namespace=ref.namespace, execution_id=ref.execution_id, chain=head.chain)
        return Execution(self.harness, ref, chain)

    # --- ending ---

    async def cancel(self, **members: Any) -> c.CancelRequested:
        return await self.store.ask(c.Cancel(**(self.at | {"chain": self.chain.chain} | members)))

    async def terminate(self, **members: Any) -> c.Ended:
        return await self.store.ask(c.Terminate(**(self.seen | members)))

    async def fail(self, **members: Any) -> c.Ended:
        return await self.store.ask(c.Fail(**(self.seen | members)))

    async def delete(self, **members: Any) -> c.Tombstone:
        return await self.store.ask(c.Delete(**(self.seen | members)))

    async def note(self, kind: str = "ANNOTATED", value: Any = None, **members: Any) -> c.AuditAppended:
        """Append an audit event."""
        call = c.AppendIfUnchanged(**(self.seen | {"kind": kind, "payload": RawJson.of(value)} | members))
        return await self.store.ask(call)

    async def recreate(self, **members: Any) -> Execution:
        """Start the next incarnation of this id, which must have been deleted."""
        return await self.harness.start(execution_id=self.ref.execution_id, recreate=True, **members)
