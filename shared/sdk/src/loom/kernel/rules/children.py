"""Decisions that start children, one or several in a transaction, or attach an execution as a child."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import partial

from loom.errors import AlreadyExists, IllegalTransition, Invalid, LimitReached, Refused
from loom.ids import ExecutionRef, Incarnation, Sequence, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.model import payloads
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.heads import EDGE_STATUS, Head, Status
from loom.kernel.model.legality import check_legal
from loom.kernel.model.parks import Edge
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.rules.carried_events import add_carried
from loom.kernel.rules.change_builder import ChangeBuilder, merge_changes
from loom.kernel.rules.deadlocks import locate_way
from loom.kernel.rules.fence import authorize_writer, check_own, is_of_chain, of_chain
from loom.kernel.rules.idempotency import first_event, named_head, read_input
from loom.kernel.rules.leases import check_together, read_pending_work
from loom.kernel.rules.local_children import claim_new, list_owned_children
from loom.kernel.rules.sizes import check_payload_size
from loom.kernel.rules.start import open_head, record_start
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.digests import child_id, digest_of, digest_of_input, digest_of_text
from loom.kernel.store.sameness import is_same_value
from loom.kernel.store.view import View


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
        return None, _return_same_child(changes.view, edge, call)
    _check_room(changes, started)
    return _add_new_child(changes, call)


Adoption = c.StartChild | c.Attach


def find_repeated_child(view: View, call: Adoption) -> c.ChildStarted | None:
    """Return the first result if this call is a retry, or None."""
    check_own(call.credential, call.namespace, call.execution_id)
    repeat = first_event(view, named_head(view, call), call, respell=partial(_respell, view, call))
    if repeat is None:
        return None
    return c.ChildStarted(child=_decode_child(repeat.payload), seq=repeat.seq, created=True)


def _respell(view: View, call: Adoption, event: Event) -> Adoption:
    if isinstance(call, c.Attach) or event.kind != EventKind.CHILD_STARTED:
        return call
    first = _read_first_input(view, _decode_child(event.payload))
    if first is None or not (call.input_digest or is_same_value(view, call.namespace, first, call.input, call.types)):
        return call
    return replace(call, input=first)  # the digest of the call covers `input_digest`


def authorize_parent(view: View, call: Adoption, tx: TxContext) -> Head:
    """Return the parent, if the caller may start a child. Raises the errors of the guard."""
    parent = view.head_named(call.namespace, call.execution_id)
    writer = authorize_writer(parent, call.credential, call.incarnation, tx)
    assert parent is not None
    check_legal(EventKind.CHILD_STARTED, writer, parent)
    return parent


def _decode_child(payload: RawJson) -> ExecutionRef:
    started: payloads.ChildStarted = payload.parse()
    return ExecutionRef.decode(started["child"])


def _return_same_child(view: View, edge: Edge, call: c.StartChild) -> c.ChildStarted:
    """Return the child that the key has. Raises AlreadyExists if it has another workflow or input."""
    same_workflow = is_of_workflow(edge, call)
    if not same_workflow or not is_of_input(view, edge, call):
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


def is_of_input(view: View, edge: Edge, call: c.StartChild) -> bool:
    """Return whether the child was started with the call's input, or if the edge doesn't know its input."""
    if edge.input_digest in (None, call.input_digest, digest_of_text(call.input)):
        return True
    first = _read_first_input(view, edge.child)
    return first is not None and is_same_value(view, call.namespace, first, call.input, call.types)


def _read_first_input(view: View, child: ExecutionRef) -> RawJson | None:
    """Return the input that the child's chain was started with, or None if that log was deleted."""
    head = view.head_of(child.incarnation)
    head = head and view.head_of(Incarnation(head.chain))
    started = head and view.event(head.row_id, Sequence(1))
    return read_input(started) if started else None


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
        input_digest=digest_of_input(call),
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
    return encode(payloads.ChildStarted(key=child_key, child=child, workflow=workflow, attached=attached))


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
        # A later owner replays the attach, and must get the same child.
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
    # The edge names the workflow with which the chain began, as it does for a started child.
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


def start_children(view: View, call: c.StartChildren, tx: TxContext) -> Change:
    """Start each child as `start_child` does, and skip those that it would refuse. With `events`, start all or none.

    Raises Invalid if two children have the same key or `batch_id`, TooLarge if there are too many.
    """
    for names in ("child_key", "batch_id"):
        check_together([getattr(child, names) for child in call.children], tx.limits.append_events)
    calls = [child.start_alone(call.namespace, call.execution_id, call.credential) for child in call.children]
    items = [find_repeated_child(view, single) for single in calls]
    if all(items):
        # The call is a retry. It returns the claims of its first try, or those children would wait out their leases.
        owned = list_owned_children(view, filter(None, items), call.claim, tx) if call.claim else ()
        return Change((), _build_started(view, call, items, owned))

    changes = ChangeBuilder(view, tx, authorize_parent(view, calls[0], tx))
    add_carried(changes, call.events)
    started: list[ChangeBuilder] = []
    for number, single in enumerate(calls):
        if items[number] is None:
            with suppress(Refused, Invalid):  # one refused child must not fail the others
                child, items[number] = add_child(changes, single, len(started))
                if child is not None:
                    started.append(child)
    if call.events and len(started) < len(calls):
        # The events have no Idempotency-Key of their own. After a partial start, a retry would write them again.
        return Change((), c.ChildrenStarted(items=(None,) * len(calls)))

    may_claim = len(started) == len(calls) and _are_as_asked(started, calls)
    claims: tuple[c.Claimed, ...] = ()
    if call.claim and may_claim:
        claims = claim_new(changes, started, call.claim)
    return merge_changes((*started, changes) if started else (), _build_started(view, call, items, claims))


def _are_as_asked(started: list[ChangeBuilder], calls: list[c.StartChild]) -> bool:
    """Return whether each child has the version of its call. The parent's worker may lack any other."""
    pairs = zip(started, calls, strict=False)
    return all(call.code_version in (None, child.head.code_version) for child, call in pairs)


def _build_started(
    view: View, call: c.StartChildren, items: list[c.ChildStarted | None], claims: tuple[c.Claimed, ...]
) -> c.ChildrenStarted:
    parent = named_head(view, call) if call.events else None
    pending = None if parent is None else read_pending_work(view, parent)
    return c.ChildrenStarted(items=tuple(items), pending=pending, claims=claims)
