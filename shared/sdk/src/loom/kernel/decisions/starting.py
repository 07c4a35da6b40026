"""Decisions that start an execution or a child. No others create a head, except `continue_as_new` (I5)."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

from loom.errors import AlreadyExists, Deleted, FleetBehind, IllegalTransition, Invalid, LimitReached
from loom.ids import Chain, ExecutionId, ExecutionRef, Incarnation, Instant, Namespace, Sequence, Token, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.change import Change, TxContext
from loom.kernel.circles import locate_way
from loom.kernel.decisions.change_builder import ChangeBuilder, merge_changes
from loom.kernel.decisions.repeats import first_event, named_head
from loom.kernel.decisions.sizes import check_payload_size
from loom.kernel.digests import child_id, digest_of, digest_of_text, recreated_incarnation
from loom.kernel.events import Event, TraceLength
from loom.kernel.features import REPLAY_5, replay_of
from loom.kernel.groups import check_gate
from loom.kernel.guards import authorize_writer, check_own, is_of_chain, of_chain
from loom.kernel.heads import EDGE_STATUS, Head, Status
from loom.kernel.kinds import EventKind
from loom.kernel.legality import check_legal
from loom.kernel.parks import Edge
from loom.kernel.raw_json import RawJson, encode
from loom.kernel.view import View

VERSION_SEEN_MS = 600_000  # versions for which no worker has asked for so long are only started if there are no others


def start(view: View, call: c.Start, tx: TxContext) -> Change:
    """Create a head, or reuse that of a tombstone with `recreate`. A retry is recognised by event 1.

    Raises TooLarge for the input, Deleted for a tombstone, AlreadyExists if the id is taken.
    """
    check_payload_size(call.input, "an input", tx.limits, call.types)
    existing = view.head_named(call.namespace, call.execution_id)
    if existing is None or is_startable_tombstone(existing, call):
        address = (call.namespace, call.execution_id)
        incarnation = recreated_incarnation(call) if call.recreate else None
        changes = open_head(view, tx, call, existing, address=address, queue=call.queue, incarnation=incarnation)
        record_start(changes.with_idempotency_key(call.batch_id, digest_of(call)), call)
        return changes.change(_build_started(changes.head, created=True))
    return Change((), _return_existing(view, existing, call))


def start_if_absent(view: View, call: c.Send | c.Claim, existing: Head | None, tx: TxContext) -> ChangeBuilder | None:
    """Begin the change that starts the execution of a message or claim. None: it exists, or the call has no `start`."""
    how = call.start
    if how is None or not (existing is None or is_startable_tombstone(existing, call)):
        return None
    check_payload_size(how.input, "an input", tx.limits, how.types)
    address, incarnation = (call.namespace, call.execution_id), recreated_incarnation(call) if how.recreate else None
    changes = open_head(view, tx, how, existing, address=address, queue=how.queue, incarnation=incarnation)
    record_start(changes, how)
    return changes


def is_startable_tombstone(existing: Head, call: c.Start | c.Send | c.Claim) -> bool:
    """Return whether the call may start a tombstone again.

    Only its parent can start a deleted child again. And a retry of the start that created the deleted execution must
    not start it a second time.
    """
    is_free = existing.status is Status.DELETED and existing.parent_incarnation is None
    how = call if isinstance(call, c.Start) else call.start
    return is_free and how is not None and how.recreate and existing.chain != Chain(recreated_incarnation(call))


def _return_existing(view: View, existing: Head, call: c.Start) -> c.Started:
    if existing.status is Status.DELETED:
        remedy = (
            "to start it again, set `recreate` and use a new Idempotency-Key"
            if existing.parent_incarnation is None
            else "its parent started it"
        )
        raise Deleted(
            f"{existing.execution_id} was deleted after it {existing.final_status}: {remedy}",
            execution_id=existing.execution_id,
            final_status=None if existing.final_status is None else str(existing.final_status),
        )
    first_link = view.head_of(Incarnation(existing.chain))
    first = first_event(view, first_link, call)
    if first is not None:
        return _repeat_first_result(existing, first)
    if call.if_exists == "raise" or existing.workflow != call.workflow:
        raise AlreadyExists(
            f"{existing.execution_id} exists: {existing.workflow}, {existing.display_status}",
            execution_id=existing.execution_id,
            incarnation=str(int(existing.incarnation)),
        )
    return _build_started(existing, created=False)


def _repeat_first_result(existing: Head, first: Event) -> c.Started:
    """Return the original result of the chain's start, whichever link has the id now."""
    ref = replace(existing.ref, incarnation=Incarnation(existing.chain))
    return c.Started(execution=ref, chain=existing.chain, token=first.fence, status=Status.PENDING, created=True)


def _build_started(head: Head, *, created: bool) -> c.Started:
    return c.Started(execution=head.ref, chain=head.chain, token=head.token, status=head.status, created=created)


Opening = c.Start | c.StartChild | c.StartIfAbsent


def choose_version(
    view: View, namespace: Namespace, queue: str | None, workflow: str, code_version: str | None, now: Instant
) -> str:
    """Return `code_version`, or else the newest version of the workflow's workers, or else 0."""
    if code_version is not None:
        return code_version
    since = Instant(now - VERSION_SEEN_MS)
    return (None if queue is None else view.newest_version(namespace, queue, workflow, since)) or "0"


def open_head(
    view: View,
    tx: TxContext,
    call: Opening,
    existing: Head | None,
    *,
    address: tuple[Namespace, ExecutionId],
    queue: str | None,
    parent: Head | None = None,
    incarnation: Incarnation | None = None,
) -> ChangeBuilder:
    """Begin a change that creates a head. If `existing` is a tombstone, reuse its row and continue its token (I19)."""
    incarnation = tx.new_incarnation() if incarnation is None else incarnation
    now = tx.now
    group, priority = _choose_flow(call, parent, tx)
    head = Head(
        row_id=existing.row_id if existing else tx.new_head(),
        namespace=address[0],
        execution_id=address[1],
        incarnation=incarnation,
        chain=Chain(incarnation),
        unfenced=queue is None,
        token=existing.token if existing else Token(0),
        status=Status.PENDING,
        last_seq=Sequence(0),
        workflow=call.workflow,
        code_version=choose_version(view, address[0], queue, call.workflow, call.code_version, now),
        queue=queue,
        not_before=_add_delay(now, call.delay_ms),
        delay_ms=call.delay_ms,
        deadline_at=_add_delay(now, call.timeout_ms),
        root=incarnation if parent is None else parent.root,
        subject=_choose_subject(call, parent, tx),
        group=group,
        priority=priority or None,
        shares_slot=True if parent and group and queue and (group, queue) == (parent.group, parent.queue) else None,
        created_at=now,
        status_at=now,
        replay=replay_of(tx.features),
    )
    return ChangeBuilder(view, tx, head)


def _choose_subject(call: Opening, parent: Head | None, tx: TxContext) -> str | None:
    """Raises FleetBehind while an older event store may run, which would start the next link without the subject."""
    if isinstance(call, c.StartChild):
        return None if parent is None else parent.subject
    if call.subject is not None and REPLAY_5 not in tx.features:
        raise FleetBehind(f"a subject needs the feature gate {REPLAY_5}: finish the upgrade, then turn the gate on")
    return call.subject


def _choose_flow(call: Opening, parent: Head | None, tx: TxContext) -> tuple[str | None, int | None]:
    """Return the group and the priority of the call, or else those of the parent. Raises FleetBehind."""
    if call.group is not None or call.priority is not None:
        check_gate("a group or a priority", tx.features)
    if parent is None:
        return call.group, call.priority
    return call.group or parent.group, parent.priority if call.priority is None else call.priority


def _add_delay(now: Instant, ms: int | None) -> Instant | None:
    return None if ms is None else Instant(now + ms)


def record_start(
    changes: ChangeBuilder,
    call: Opening | c.ContinueAsNew,
    *,
    parent: dict[str, object] | None = None,
    cancel: dict[str, Any] | None = None,
    reason: str = "started",
    schedule: dict[str, Any] | None = None,
) -> None:
    """Add event 1, with the call's input. `cancel`: the open request that it takes over from the previous link.

    `schedule`: the `name` of the schedule that has started the chain, the `time`, and its zone's `offset_s`.
    """
    head = changes.head
    payload = {
        "workflow": head.workflow,
        "code_version": head.code_version,
        "queue": head.queue,
        "input": call.input,
        "parent": parent,
        "cancel": cancel or False,
        **({"schedule": schedule} if schedule else {}),
        **encode_trace_length(changes.tx.trace_length),
    }
    changes.add(EventKind.EXECUTION_STARTED, encode(payload), types=call.types)
    changes.hint_runnable(reason)


def encode_trace_length(length: TraceLength | None) -> dict[str, object]:
    """Return the `trace` field of a STARTED: the length of its trace so far. Empty for a start from outside."""
    return {} if length is None else {"trace": length}


def start_child(view: View, call: c.StartChild, tx: TxContext) -> Change:
    """Check the parent's credential, then write CHILD_STARTED, the edge and the child in one transaction.

    Raises AlreadyExists if the key has another child, LimitReached if the parent has too many open children.
    """
    repeat = find_repeated_child(view, call)
    if repeat:
        return Change((), repeat)
    changes = ChangeBuilder(view, tx, authorize_parent(view, call, tx))
    child, started = add_child(changes, call)
    return Change((), started) if child is None else merge_changes((child, changes), started)


def add_child(
    changes: ChangeBuilder, call: c.StartChild, started: int = 0
) -> tuple[ChangeBuilder | None, c.ChildStarted]:
    """Add a new child to its parent's `changes`. Return the child's own changes, None if the key already had it.

    `started`: how many children these changes have started before. Raises the errors of `start_child`.
    """
    check_payload_size(call.input, "an input", changes.tx.limits, call.types)
    edge = changes.edge(call.child_key)
    if edge is not None:
        return None, _return_same_child(edge, call)
    _check_room(changes, started)
    return _add_new_child(changes, call)


Adoption = c.StartChild | c.Attach


def find_repeated_child(view: View, call: Adoption) -> c.ChildStarted | None:
    """Return the first result if this call is a retry, or None."""
    check_own(call.credential, call.namespace, call.execution_id)
    repeat = first_event(view, named_head(view, call), call)
    if repeat is None:
        return None
    return c.ChildStarted(child=_decode_child(repeat.payload), seq=repeat.seq, created=True)


def authorize_parent(view: View, call: Adoption, tx: TxContext) -> Head:
    """Return the parent, if the caller may start a child. Raises the errors of the guard."""
    parent = view.head_named(call.namespace, call.execution_id)
    writer = authorize_writer(parent, call.credential, call.incarnation, tx)
    assert parent is not None
    check_legal(EventKind.CHILD_STARTED, writer, parent)
    return parent


def _decode_child(payload: RawJson) -> ExecutionRef:
    child = json.loads(payload)["child"]
    return ExecutionRef(
        namespace=Namespace(child["namespace"]),
        execution_id=ExecutionId(child["execution_id"]),
        incarnation=Incarnation.parse(child["incarnation"]),
    )


def _return_same_child(edge: Edge, call: c.StartChild) -> c.ChildStarted:
    """Return the child that the key has. Raises AlreadyExists if it has another workflow or input."""
    same_workflow = is_of_workflow(edge, call)
    if not same_workflow or not is_of_input(edge, call):
        wanted = call.workflow if call.code_version is None else WorkflowKey(call.workflow, call.code_version)
        other = f"{wanted}{' with another input' if same_workflow else ''}"
        raise AlreadyExists(
            f"the key {call.child_key} already has a child of {edge.workflow}, {edge.child.execution_id}: "
            f"start {other} under a key of its own",
            execution_id=edge.child.execution_id,
        )
    return c.ChildStarted(child=edge.child, seq=None, created=False)


def is_of_workflow(edge: Edge, call: c.StartChild) -> bool:
    """Return whether the child was started with the call's workflow and, with `exact_version`, in the same version."""
    if edge.workflow is None:
        return True
    name, version = WorkflowKey.parse(edge.workflow)
    return name == call.workflow and (not call.exact_version or version == call.code_version)


def is_of_input(edge: Edge, call: c.StartChild) -> bool:
    """Return whether the child was started with the call's input, or if the edge doesn't know its input."""
    return edge.input_digest in (None, digest_of_text(call.input))


def _check_room(changes: ChangeBuilder, started: int = 0) -> None:
    parent, most = changes.head, changes.tx.limits.children_open
    if changes.view.open_children(parent.ref) + started >= most:
        raise LimitReached(
            f"{parent.execution_id} has {most} open children: wait for some first", execution_id=parent.execution_id
        )


def _add_new_child(changes: ChangeBuilder, call: c.StartChild) -> tuple[ChangeBuilder, c.ChildStarted]:
    parent = changes.head
    address = (call.namespace, child_id(parent.ref, call.child_key))
    existing = changes.view.head_named(*address)
    if existing is not None and existing.status is not Status.DELETED:
        raise AlreadyExists(
            f"{existing.execution_id} exists and is not a child of this parent", execution_id=existing.execution_id
        )
    queue = call.queue or parent.queue
    child = open_head(changes.view, changes.tx, call, existing, address=address, queue=queue, parent=parent)
    child.update_head(parent_head=parent.row_id, parent_incarnation=parent.incarnation, parent_key=call.child_key)
    record_start(child, call, parent=describe_parent(parent.ref, call.child_key))
    edge = Edge(
        parent=parent.ref,
        child_key=call.child_key,
        child=child.head.ref,
        workflow=child.head.workflow_key,
        input_digest=digest_of_text(call.input),
    )
    seq = _adopt(changes, call, edge, call.workflow)
    return child, c.ChildStarted(child=child.head.ref, seq=seq, created=True)


def _adopt(changes: ChangeBuilder, call: Adoption, edge: Edge, workflow: str) -> Sequence:
    """Add CHILD_STARTED to the parent's log and write the edge, with the call's close policy and scope."""
    changes.with_idempotency_key(call.batch_id, digest_of(call))
    if changes.head.status is Status.PENDING:
        changes.update_head(status=Status.RUNNING)
    attached = isinstance(call, c.Attach)
    payload = encode_child_started(edge.child_key, edge.child, workflow, attached=attached)
    seq = changes.add(EventKind.CHILD_STARTED, payload, reserved=False)
    changes.reset_claim_counts()
    changes.write_edge(replace(edge, on_parent_close=call.on_parent_close, scope=call.scope))
    return seq


def encode_child_started(child_key: str, child: ExecutionRef, workflow: str, *, attached: bool) -> RawJson:
    """Return the payload of a CHILD_STARTED."""
    return encode({"key": child_key, "child": child, "workflow": workflow, "attached": attached})


def describe_parent(parent: ExecutionRef, child_key: str) -> dict[str, object]:
    """Return the `parent` field of a child's STARTED."""
    ref = {"namespace": parent.namespace, "execution_id": parent.execution_id, "incarnation": parent.incarnation}
    return {**ref, "key": child_key}


def attach(view: View, call: c.Attach, tx: TxContext) -> Change:
    """Write an edge to an existing chain. If it has ended, the edge has its outcome at once (I41).

    Raises Invalid for the parent's own chain, IllegalTransition for an ended link or a child that waits for the parent,
    AlreadyExists if the key has another child, LimitReached if the parent has too many open children.
    """
    repeat = find_repeated_child(view, call)
    if repeat:
        return Change((), repeat)
    parent = authorize_parent(view, call, tx)
    edge = view.edge(parent.ref, call.child_key)
    if edge is not None:
        return Change((), _return_same_target(view, edge, call))
    child = of_chain(view.head_named(call.namespace, call.child_id), call.chain, of=call.child_id)
    if child.chain == parent.chain:
        raise Invalid(f"{parent.execution_id} can't wait for itself")
    if child.status is Status.CONTINUED:
        raise IllegalTransition(
            f"{child.execution_id} is an ended link of a chain: attach to the id, which names the newest one",
            execution_id=child.execution_id,
            state=child.display_status,
        )
    _check_no_circle(view, parent, child)
    changes = ChangeBuilder(view, tx, parent)
    _check_room(changes)
    first = view.head_of(Incarnation(child.chain)) or child
    edge = Edge(parent=parent.ref, child_key=call.child_key, child=child.ref, workflow=first.workflow_key)
    seq = _adopt(changes, call, _copy_outcome(view, edge, child), child.workflow)
    return changes.change(c.ChildStarted(child=child.ref, seq=seq, created=True))


def _check_no_circle(view: View, parent: Head, child: Head) -> None:
    """Raise IllegalTransition if the child waits for the parent.

    This is best effort: an execution that parks at the same time can still complete a circle.
    """
    way = locate_way(view, child, parent.chain)
    if way is not None:
        through = " › ".join(head.execution_id for head in (*way, parent))
        raise IllegalTransition(
            f"{child.execution_id} waits for {parent.execution_id} itself, so neither would ever end: {through}",
            execution_id=child.execution_id,
            state=child.display_status,
        )


def _return_same_target(view: View, edge: Edge, call: c.Attach) -> c.ChildStarted:
    child = view.head_of(edge.child.incarnation)
    if edge.child.execution_id != call.child_id or (child is not None and not is_of_chain(child, call.chain)):
        raise AlreadyExists(
            f"the key {call.child_key} already has the child {edge.child.execution_id}",
            execution_id=edge.child.execution_id,
        )
    return c.ChildStarted(child=edge.child, seq=None, created=False)


def _copy_outcome(view: View, edge: Edge, child: Head) -> Edge:
    if not child.ended:
        return edge
    end = view.terminal_event(child.row_id)
    if end is None:
        raise IllegalTransition(
            f"the head of {child.execution_id} says {child.status}, but its log hasn't ended: run `loom audit`",
            execution_id=child.execution_id,
        )
    return replace(edge, status=EDGE_STATUS[child.status], outcome=end.payload, types=end.types)
