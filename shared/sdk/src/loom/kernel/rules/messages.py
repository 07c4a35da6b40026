"""The decision to send a message: into the inbox, or directly to the park that waits for it (I16)."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import IllegalTransition, InboxFull, KeyReused
from loom.ids import ANY
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, InboxMessage, Status
from loom.kernel.model.legality import Writer
from loom.kernel.model.parks import list_matching, message_wait
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.fence import authorize, is_of_chain, of_chain
from loom.kernel.rules.message_batches import answer_batch, locate_full_batch
from loom.kernel.rules.resume import answer_with_message
from loom.kernel.rules.sizes import check_payload_size
from loom.kernel.rules.start import start_if_absent
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.sameness import is_same_value
from loom.kernel.store.view import View


def send(view: View, call: c.Send, tx: TxContext) -> Change:
    """Deliver a message. If a park waits for it, answer the park at once. A retry gets the first result.

    Raises IllegalTransition if the receiver has ended, InboxFull if it has too many unread messages.
    """
    named = view.head_named(call.namespace, call.execution_id)
    first = view.message(named.row_id, call.message_id) if named and is_of_chain(named, call.chain) else None
    if first is not None:
        return Change((), _repeat_result(view, first, call))
    if call.sender:
        _check_sender(view, call, tx)
    if call.chain == ANY and (started := start_if_absent(view, call, named, tx)):
        return _deliver_first(started, call)
    head = of_chain(named, call.chain, of=call.execution_id)
    if head.ended:
        raise IllegalTransition(
            f"{head.execution_id} has already ended with status {head.status}",
            execution_id=head.execution_id,
            state=head.display_status,
        )
    check_payload_size(call.payload, "a message", tx.limits, call.types)
    return _deliver(view, call, tx, head)


def _deliver_first(started: ChangeBuilder, call: c.Send) -> Change:
    """Deliver the message in the transaction that starts its receiver. A retry is recognised by the message id."""
    check_payload_size(call.payload, "a message", started.tx.limits, call.types)
    started.write_message(_build_message(call, started.tx, inbox_seq=1))
    return started.change(c.Sent(inbox_seq=1, resumed=False))


def _check_sender(view: View, call: c.Send, tx: TxContext) -> None:
    """Raise Stale if the sending execution has lost its grant, for example because its worker stalled (H15)."""
    assert call.sender is not None
    sender = view.head_named(call.sender.namespace, call.sender.execution_id)
    writer = authorize(sender, call.sender, tx)
    if writer is not Writer.OWNER:
        raise IllegalTransition(f"{call.sender.execution_id} is parked: only running executions can send messages")


def _repeat_result(view: View, first: InboxMessage, call: c.Send) -> c.Sent:
    """Raises KeyReused for another message. Its `is_own` tells a worker that the same run has sent the first one."""
    has_same_label = (first.name, first.key) == (call.name, call.key)
    if not has_same_label or not is_same_value(view, call.namespace, first.payload, call.payload, call.types):
        is_own = has_same_label and first.sender is not None and first.sender == _name_sender(call)
        raise KeyReused(f"the message id {call.message_id} was used for another message", is_own=is_own or None)
    return c.Sent(inbox_seq=first.inbox_seq, resumed=first.resumed)


def _deliver(view: View, call: c.Send, tx: TxContext, head: Head) -> Change:
    message = _build_message(call, tx, inbox_seq=view.last_inbox_seq(head.row_id) + 1)
    changes = ChangeBuilder(view, tx, head)
    waits = head.waits if head.status is Status.PARKED and not head.unknown_tail else ()
    if wait := message_wait(waits, call.name, call.key):
        answer_with_message(changes, message, wait, by="send")
    elif wait := locate_full_batch(changes, list_matching(waits, call.name, call.key), arriving=1):
        changes.write_message(replace(message, resumed=True))
        answer_batch(changes, wait, by="send")
    else:
        _check_room(view, head, tx)
        changes.write_message(message)
        changes.hint_owner("send")
    return changes.change(c.Sent(inbox_seq=message.inbox_seq, resumed=wait is not None))


def _build_message(call: c.Send, tx: TxContext, *, inbox_seq: int) -> InboxMessage:
    return InboxMessage(
        message_id=call.message_id,
        inbox_seq=inbox_seq,
        name=call.name,
        key=call.key,
        payload=call.payload,
        types=call.types,
        sender=_name_sender(call),
        sent_at=tx.now,
    )


def _name_sender(call: c.Send) -> str | None:
    return f"{call.sender.execution_id}@{call.sender.incarnation}" if call.sender else None


def _check_room(view: View, head: Head, tx: TxContext) -> None:
    if view.waiting_messages(head.row_id) >= tx.limits.inbox_waiting:
        raise InboxFull(
            f"{head.execution_id} has {tx.limits.inbox_waiting} unread messages: send again later",
            execution_id=head.execution_id,
        )
