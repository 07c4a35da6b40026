"""The frequent calls: one SQL function each, in one round trip.

If a function changed nothing, it returns no row. Then the kernel decides: it refuses the call,
recognises a retry, or handles a case that the function doesn't cover.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from typing import Any, Generic, TypeVar

from loom import acting
from loom.ids import ANY, Chain, Credential, ExecutionId, ExecutionRef, Incarnation, Instant, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model.callers import encode_caller
from loom.kernel.model.debts import read_changes
from loom.kernel.model.events import NewEvent, kind_of
from loom.kernel.model.heads import Status
from loom.kernel.model.large_values import has_references
from loom.kernel.model.parks import (
    MessageWait,
    TimerWait,
    Wait,
    children_of,
    count_batch,
    is_unnamed,
    read_pause,
    why_unsatisfiable,
)
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.model.store_limits import TOGETHER_MAX, Limits
from loom.kernel.rules.carried_events import can_carry
from loom.kernel.rules.children import describe_parent, encode_child_started
from loom.kernel.rules.local_children import describe_claim
from loom.kernel.rules.resume import build_claimed
from loom.kernel.rules.sizes import size_of
from loom.kernel.rules.start import choose_caller, encode_by_name, encode_sent_version, encode_trace_length
from loom.kernel.rules.tags import encode_tags
from loom.kernel.store.delays import outlasts_timeout
from loom.kernel.store.digests import child_id, digest_of, digest_of_input, grant_hash
from loom.kernel.store.rates import is_for_ticket
from loom.tracing import current, current_length
from loom_event_store.postgres import coverage
from loom_event_store.postgres.statements import Statements
from loom_event_store.postgres.tx_context import Incarnations
from loom_event_store.storage import rows
from loom_event_store.storage.rows import GREATEST, Row
from loom_servicekit.database.postgres import Connection

_NO_WORK = c.PendingWork()
_ANSWER_BYTES = 16_384  # of a message that a park takes in its function; larger ones would delay the calls beside it
_WAIT_KINDS = {"TimerWait": "timer", "ChildWait": "child", "GroupWait": "group", "MessageWait": "message"}

A = TypeVar("A")
_Parameters = dict[str, Any]
_Work = Collection[tuple[str, str | None]]  # executions that a call may make runnable, each with its queue if known


@dataclass(slots=True)
class FunctionCall(Generic[A]):
    """A call as its SQL function takes it. `statement` is in `calls.sql`. `read` makes the response from the row."""

    statement: str
    parameters: _Parameters
    read: Callable[[Row], A]
    is_recognised: bool
    incarnations: tuple[Incarnation, ...] = ()  # of the executions that it starts
    size: int = 0  # of its payloads
    work: _Work = ()


def is_recognised(call: c.Call[Any]) -> bool:
    """Return True if the store recognises a retry of this call by what it wrote, so that retrying is safe (I3)."""
    return any(getattr(call, name, None) is not None for name in ("batch_id", "message_id", "grant_secret"))


def awaits_messages(call: c.Call[Any]) -> bool:
    """Return True for a park that a message can answer. In a conversation, that message often races with it."""
    return isinstance(call, c.Park) and MessageWait in map(type, call.waits)


def prepare(call: c.Call[A], limits: Limits, incarnations: Incarnations) -> FunctionCall[A] | None:
    """Return the function for a call, or None if there is none that covers it."""
    builder = _BUILDERS.get(type(call))
    return builder(call, limits, incarnations) if builder and fits(call) else None


def fits(call: Any) -> bool:
    """Return True if the call's numbers fit into their columns and its credential is for the execution addressed."""
    if isinstance(call, c.RenewBatch):
        return _is_batch(call)
    credential: Credential | None = getattr(call, "credential", None)
    shown = credential or getattr(call, "sender", None)
    if shown is not None and max(shown.token, shown.incarnation) > GREATEST:
        return False
    own = credential is None or (credential.namespace, credential.execution_id) == (call.namespace, call.execution_id)
    return own


def _is_batch(call: c.RenewBatch) -> bool:
    ids = {credential.execution_id for credential in call.credentials}
    numbers = (number for credential in call.credentials for number in (credential.token, credential.incarnation))
    are_own = all(credential.namespace == call.namespace for credential in call.credentials)
    return are_own and 0 < len(ids) == len(call.credentials) <= TOGETHER_MAX and max(numbers) <= GREATEST


def _make(
    statement: str,
    call: Any,
    read: Callable[[Row], A],
    incarnations: tuple[Incarnation, ...] = (),
    size: int = 0,
    work: _Work = (),
    **parameters: Any,
) -> FunctionCall[A]:
    address = {"namespace": call.namespace, "execution_id": call.execution_id}
    return FunctionCall(statement, {**address, **parameters}, read, is_recognised(call), incarnations, size, work)


def identify_writer(call: c.Append | c.Park) -> _Parameters:
    """Return the owner's incarnation, token and grant. Without a credential, return the incarnation the caller saw."""
    if call.credential is not None:
        return _grant(call.credential)
    seen = None if call.incarnation == ANY or call.incarnation is None else int(call.incarnation)
    return {"incarnation": seen, "token": None, "grant_hash": None}


def _grant(credential: Credential) -> _Parameters:
    return {
        "incarnation": credential.incarnation,
        "token": credential.token,
        "grant_hash": grant_hash(credential.grant_secret),
    }


def _number_or_none(number: Incarnation | Chain | str | None) -> int | None:
    return None if number is None or number == ANY else int(number)


def _is_inline(payload: RawJson, types: RawJson | None, limits: Limits) -> bool:
    """Return True if a function can write the value: it isn't too large, and refers to no large value."""
    return size_of(payload, types) <= limits.event_bytes and not has_references(payload, types)


def _start(call: c.Start, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Started] | None:
    return prepare_start(call, call.code_version or "0", limits, incarnations)


def prepare_start(
    call: c.Start, code_version: str, limits: Limits, incarnations: Incarnations
) -> FunctionCall[c.Started] | None:
    """Return the function that starts this version, or None if there is none that covers the call."""
    if not coverage.START.covers(call) or call.if_exists not in ("raise", "return"):
        return None
    if len(call.tags) > limits.meta_tags or not _is_inline(call.input, call.types, limits):
        return None
    if outlasts_timeout(call.delay_ms, call.timeout_ms):
        return None
    described = {"workflow": call.workflow, "code_version": code_version, "queue": call.queue}
    incarnation = incarnations.take()
    given = {"input": call.input, "parent": None, "cancel": False, **encode_by_name(call, call.queue)}
    optional = {**encode_trace_length(current_length()), **encode_tags(call.tags), **encode_caller(acting.caller.get())}
    made = _make(
        "make_starts",
        call,
        lambda row: _build_started(call, incarnation),
        (incarnation,),
        size=size_of(call.input, call.types),
        work=[(call.execution_id, call.queue)] if call.queue else (),
        incarnation=incarnation,
        **described,
        payload=encode({**described, **given, **encode_sent_version(call), **optional}),
        types=call.types,
        subject=call.subject,
        group=call.group,
        priority=call.priority,
        delay_ms=call.delay_ms,
        timeout_ms=call.timeout_ms,
        batch_id=call.batch_id,
        digest=digest_of(call),
        traceparent=current(),
    )
    return _add_tags(made, {call.execution_id: call.tags}) if call.tags else made


def _add_tags(made: FunctionCall[A], tags: Mapping[ExecutionId, tuple[str, ...]]) -> FunctionCall[A]:
    """Return the call for the function that also writes the tags of these new executions."""
    address = {name: made.parameters[name] for name in ("namespace", "execution_id")}
    tagged = [(id, list(dict.fromkeys(own))) for id, own in tags.items()]
    parameters = {**address, "call": made.parameters, "tagged": tagged}
    return replace(made, statement=f"{made.statement}_with_tags", parameters=parameters)


def _build_started(call: c.Start, incarnation: Incarnation) -> c.Started:
    started = ExecutionRef(namespace=call.namespace, execution_id=call.execution_id, incarnation=incarnation)
    chain = Chain(incarnation)
    return c.Started(
        execution=started, chain=chain, token=Token(0), status=Status.PENDING, created=True, is_first_try=True
    )


def _start_child(call: c.StartChild, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.ChildStarted] | None:
    if call.credential is None:
        return None
    return _start_all(call, call.credential, [call], (), limits, incarnations, lambda started: started.items[0])


def _start_children(
    call: c.StartChildren, limits: Limits, incarnations: Incarnations
) -> FunctionCall[c.ChildrenStarted] | None:
    children = [child.start_alone(call.namespace, call.execution_id, call.credential) for child in call.children]
    return _start_all(call, call.credential, children, call.events, limits, incarnations, lambda started: started)


def _start_all(
    call: Any,
    own: Credential,
    children: list[c.StartChild],
    events: tuple[NewEvent, ...],
    limits: Limits,
    incarnations: Incarnations,
    answer: Callable[[c.ChildrenStarted], Any],
) -> FunctionCall[Any] | None:
    """Return the function that starts new children of one parent. `answer` makes the call's own response."""
    carried = _describe_carried(events, limits) if coverage.CHILDREN.covers(call) else None
    if carried is None or acting.current_operator() is not None or not _are_startable(children, limits):
        return None
    taken = tuple(incarnations.take() for _ in children)
    refs = [
        ExecutionRef(
            namespace=own.namespace, execution_id=child_id(own.execution, child.child_key), incarnation=incarnation
        )
        for child, incarnation in zip(children, taken, strict=True)
    ]

    def read(row: Row) -> Any:
        started = (
            c.ChildStarted(child=ref, seq=Sequence(seq), created=True) for seq, ref in enumerate(refs, row["first_seq"])
        )
        return answer(c.ChildrenStarted(items=tuple(started), pending=read_pending_work(row) if events else None))

    made = _make(
        "make_children",
        call,
        read,
        taken,
        size=carried["bytes"] + sum(size_of(child.input, child.types) for child in children),
        work=[(ref.execution_id, child.queue or None) for child, ref in zip(children, refs, strict=True)],
        **_grant(own),
        children=[_describe_child(child, ref, own.execution) for child, ref in zip(children, refs, strict=True)],
        room=limits.log_events - limits.log_reserved,
        open_max=limits.children_open,
        **carried,
        traceparent=current(),
    )
    tags = {ref.execution_id: child.tags for child, ref in zip(children, refs, strict=True) if child.tags}
    if isinstance(call, c.StartChildren) and call.claim is not None:
        return _add_claim(_add_tags(made, tags), call.claim)
    return _add_tags(made, tags) if tags else made


def _add_claim(made: FunctionCall[c.ChildrenStarted], terms: c.ChildClaim) -> FunctionCall[c.ChildrenStarted]:
    """Return the call for the function that also claims the children. It hands nothing over to polls."""

    def read(row: Row) -> c.ChildrenStarted:
        found = json.loads(row["claims"] or "[]")
        claims = (describe_claim(rows.head_from(each["head"]), rows.event_from(each["start"]), terms) for each in found)
        return replace(made.read(row), claims=tuple(claims))

    grant = {"grant_hash": grant_hash(terms.grant_secret), "owner": terms.owner, "ttl_ms": terms.ttl_ms}
    parameters = {**made.parameters, **grant, "replay": terms.replay}
    return replace(made, statement="make_local_children", parameters=parameters, read=read, work=())


def _are_startable(children: list[c.StartChild], limits: Limits) -> bool:
    """Return True if the function can start these children: they are distinct, and not too large."""
    keys = {child.child_key for child in children}
    batches = {child.batch_id for child in children}
    return len(keys) == len(batches) == len(children) in range(1, limits.append_events + 1) and all(
        child.code_version is not None
        and len(child.tags) <= limits.meta_tags
        and not outlasts_timeout(child.delay_ms, child.timeout_ms)
        and _is_inline(child.input, child.types, limits)
        for child in children
    )


def _describe_child(child: c.StartChild, ref: ExecutionRef, parent: ExecutionRef) -> _Parameters:
    described = {"workflow": child.workflow, "code_version": child.code_version}
    given = {"input": child.input, "parent": describe_parent(parent, child.child_key), "cancel": False}
    tags = encode_tags(child.tags, are_inherited=child.inherits_tags)
    return {
        "id": ref.execution_id,
        "incarnation": ref.incarnation,
        "key": child.child_key,
        **described,
        "queue": child.queue or None,
        "delay_ms": child.delay_ms,
        "timeout_ms": child.timeout_ms,
        "on_parent_close": child.on_parent_close,
        "scope": child.scope,
        "input_digest": digest_of_input(child),
        "batch_id": child.batch_id,
        "digest": digest_of(child),
        "started": encode_child_started(child.child_key, ref, child.workflow, attached=False),
        "described": encode(described)[:-1],
        "payload": encode({**given, **encode_trace_length(current_length()), **tags})[1:],
        "types": child.types,
        "group": child.group,
        "priority": child.priority,
    }


def _describe_carried(events: tuple[NewEvent, ...], limits: Limits) -> _Parameters | None:
    """Return the parameters for events that travel with a call. None if only the kernel can write or refuse them."""
    size = sum(size_of(event.payload, event.types) for event in events)
    if any(map(read_changes, events)):  # of the SQL functions, only that of appends counts debts
        return None
    are_plain = all(can_carry(event) and _is_inline(event.payload, event.types, limits) for event in events)
    if not are_plain or len(events) > limits.append_events or size > limits.append_bytes:
        return None
    described = [(event.kind, event.payload, None, kind_of(event.kind) is not None, event.types) for event in events]
    return {"events": described, "bytes": size}


def _park(call: c.Park, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Parked] | None:
    if not coverage.PARK.covers(call) or (call.credential is None and call.incarnation is None):
        return None
    if not _is_parkable(call.waits) or (carried := _describe_carried(call.events, limits)) is None:
        return None
    messages = [wait for wait in call.waits if isinstance(wait, MessageWait)]
    waits = [encode(wait) for wait in call.waits]
    delays = [wait.timer.delay_ms if isinstance(wait, TimerWait) else None for wait in call.waits]
    kinds = sorted({_WAIT_KINDS[type(wait).__name__] for wait in call.waits})
    child_keys = list({key for wait in call.waits for key in children_of(wait)})
    room = limits.log_events
    if call.events:
        # The reserve is for the kernel's events. Without it, a full log would have no room for the execution's end.
        room -= limits.log_reserved + len(call.events)
    return _make(
        "make_parks",
        call,
        lambda row: c.Parked(park_seq=row["park_seq"], token=Token(row["token"]), answered_seq=row["answered_seq"]),
        work=[(call.execution_id, None)] if messages else (),
        size=carried["bytes"] + sum(map(len, waits)),
        **identify_writer(call),
        waits=waits,
        delays=delays,
        kinds=kinds,
        keys=child_keys,
        message_waits=[wait.id for wait in messages],
        names=[wait.message.name for wait in messages],
        message_keys=[wait.message.key for wait in messages],
        message_bytes=_ANSWER_BYTES,
        seen_cancel_seq=call.seen_cancel_seq,
        batch_id=call.batch_id,
        digest=digest_of(call),
        room=room,
        **carried,
        take_outcomes=call.take_outcomes,
        traceparent=current(),
    )


def _is_parkable(waits: tuple[Wait, ...]) -> bool:
    """Return True if the function can park on these waits. The kernel does the rare ones, such as batches."""
    named = bool(waits) and not any(map(is_unnamed, waits))
    distinct = len({wait.id for wait in waits}) == len(waits)
    can_end = all(is_for_ticket(wait) or why_unsatisfiable(wait) is None for wait in waits)
    return named and distinct and can_end and not any(map(count_batch, waits))


def _resume(call: c.Resume, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Resumed] | None:
    if not coverage.RESUME.covers(call):
        return None
    if read_pause(call.wait or "") is not None:
        return None  # the function doesn't delay an execution until its turn
    shown = call.credential
    if acting.current_operator() is not None or (
        shown is not None and call.incarnation not in (ANY, shown.incarnation)
    ):
        return None  # the function doesn't record the actor
    unowned = {"incarnation": _number_or_none(call.incarnation), "token": None, "grant_hash": None}
    return _make(
        "make_resumes",
        call,
        lambda row: c.Resumed(resumed_seq=row["resumed_seq"], token=Token(row["token"])),
        work=[(call.execution_id, None)],
        **(unowned if shown is None else _grant(shown)),
        park_seq=call.park_seq,
        wait=call.wait,
        keys=list(call.keys),
        batch_id=call.batch_id,
        digest=None if call.batch_id is None else digest_of(call),
        traceparent=current(),
    )


def _acquire_parameters(call: c.Claim | c.AcquireIfParked) -> _Parameters:
    """Return the incarnation and token that the caller saw, and the grant that it asks for."""
    return {
        "incarnation": _number_or_none(call.incarnation),
        "token": None if call.token is None else int(call.token),
        "grant_hash": grant_hash(call.grant_secret),
        "owner": call.owner,
        "ttl_ms": call.ttl_ms,
    }


def _claim(call: c.Claim, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Claimed] | None:
    if not coverage.CLAIM.covers(call) or call.token is None or call.incarnation is None:
        return None
    return _make("make_claims", call, lambda row: build_claimed(rows.head_from(row), call), **_acquire_parameters(call))


def _acquire(call: c.AcquireIfParked, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Claimed] | None:
    if not coverage.ACQUISITION.covers(call):
        return None
    parameters = {**_acquire_parameters(call), "park_seq": call.park_seq}
    return _make("make_acquisitions", call, lambda row: build_claimed(rows.head_from(row), call), **parameters)


def _renew(call: c.Renew, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Renewed] | None:
    if not coverage.RENEWAL.covers(call):
        return None
    parameters = {**_grant(call.credential), "ttl_ms": call.ttl_ms}
    return _make("make_renewals", call, lambda row: _read_renewal(row, call.ttl_ms), **parameters)


async def renew_batch(connection: Connection, call: c.RenewBatch) -> c.BatchRenewed | None:
    """Renew these leases. Return None if the kernel must decide."""
    if not coverage.RENEWAL.covers(call) or not fits(call):
        return None
    renewals = [
        {"namespace": own.namespace, "execution_id": own.execution_id, **_grant(own), "ttl_ms": call.ttl_ms}
        for own in call.credentials
    ]
    made = await Statements(connection).make("make_renewals", renewals)
    return c.BatchRenewed(items=tuple(None if row is None else _read_renewal(row, call.ttl_ms) for row in made))


def read_pending_work(row: Row) -> c.PendingWork:
    """Return what waits for the owner."""
    messages = row["messages"]
    outcomes = row["outcomes"]
    cancel_seq = row["cancel_seq"]
    if not messages and not outcomes and cancel_seq is None:
        return _NO_WORK
    return c.PendingWork(messages=messages, outcomes=outcomes, cancel_seq=cancel_seq)


def _read_renewal(row: Row, ttl_ms: int) -> c.Renewed:
    return c.Renewed(lease_until=Instant(row["lease_until"]), ttl_ms=ttl_ms, pending=read_pending_work(row))


def _release(call: c.Release, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Released] | None:
    if not coverage.RELEASE.covers(call):
        return None
    given = {**_grant(call.credential), "delay_ms": call.delay_ms, "traceparent": current()}
    return _make("make_releases", call, lambda row: c.Released(token=Token(row["token"])), **given)


def _permit(call: c.RequestPermit, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Permit] | None:
    if call.ticket is not None:
        return _free_permit(call)
    if not coverage.PERMIT.covers(call):
        return None
    return _make(
        "make_permits",
        call,
        lambda row: c.Permit(granted=row["granted"], at=Instant(row["at"]), wait_ms=row["wait_ms"]),
        **_grant(call.credential),
        rate=call.rate,
        key=call.key or "",
        interval_us=call.interval_us,
        overdue_ms=call.overdue_ms,
        cleanup=call.cleanup,
    )


def _free_permit(call: c.RequestPermit) -> FunctionCall[c.Permit] | None:
    if not coverage.FREE_PERMIT.covers(call):
        return None
    return _make(
        "make_free_permits",
        call,
        lambda row: c.Permit(granted=True, at=Instant(row["at"]), wait_ms=row["wait_ms"]),
        **_grant(call.credential),
        rate=call.rate,
        key=call.key or "",
        interval_us=call.interval_us,
        extra_us=call.extra_us or 0,
        ticket=call.ticket,
    )


def _send(call: c.Send, limits: Limits, incarnations: Incarnations) -> FunctionCall[c.Sent] | None:
    if not coverage.SEND.covers(call) or not _is_inline(call.payload, call.types, limits):
        return None
    return _make(
        "make_sends",
        call,
        lambda row: c.Sent(inbox_seq=row["inbox_seq"], resumed=row["resumed"]),
        size=size_of(call.payload, call.types),
        work=[(call.execution_id, None)],
        chain=_number_or_none(call.chain),
        message_id=call.message_id,
        name=call.name,
        key=call.key,
        payload=call.payload,
        types=call.types,
        **_sender(call.sender),
        **encode_caller(choose_caller(call, acting.caller.get())),
        waiting_max=limits.inbox_waiting,
        traceparent=current(),
    )


def _sender(sender: Credential | None) -> _Parameters:
    if sender is None:
        return dict.fromkeys(("sender_namespace", "sender_id", "sender_incarnation", "sender_token", "sender_hash"))
    return {
        "sender_namespace": sender.namespace,
        "sender_id": sender.execution_id,
        "sender_incarnation": int(sender.incarnation),
        "sender_token": int(sender.token),
        "sender_hash": grant_hash(sender.grant_secret),
    }


_BUILDERS: dict[type, Callable[[Any, Limits, Incarnations], FunctionCall[Any] | None]] = {
    c.Start: _start,
    c.StartChild: _start_child,
    c.StartChildren: _start_children,
    c.Park: _park,
    c.Resume: _resume,
    c.Claim: _claim,
    c.Renew: _renew,
    c.Release: _release,
    c.Send: _send,
    c.RequestPermit: _permit,
    c.AcquireIfParked: _acquire,
}
