"""Decisions about requests. A message gets one reply, from the owner of the run that received it (I66)."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import IllegalTransition, Invalid, NotFound
from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model import payloads
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.debts import LISTED, DebtState, fold_debts, read_changes
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.heads import Head, InboxMessage, ReplyStatus, Status
from loom.kernel.model.hints import REPLIED
from loom.kernel.model.raw_json import encode
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.earlier_runs import locate_other_chain, lock_run, recall_message
from loom.kernel.rules.fence import of_chain
from loom.kernel.rules.messages import choose_chain
from loom.kernel.rules.past_messages import locate_message
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.seen_keys import PastMessage
from loom.kernel.store.view import View


def reply(changes: ChangeBuilder, event: NewEvent) -> None:
    """Record an owner's MESSAGE_REPLIED or MESSAGE_REJECTED, and keep a copy with the message for its sender.

    Raises IllegalTransition unless this run has received the message and has not replied yet.
    """
    if event.message_id is None:
        raise Invalid(f"{event.kind} needs `message_id`")
    message = changes.message(event.message_id)
    if message is None or not _awaits_reply(changes, message):
        raise IllegalTransition(
            f"the message {event.message_id} has a reply already, or this run hasn't received it",
            execution_id=changes.head.execution_id,
        )
    payload = encode(payloads.MessageReplied(message_id=message.message_id, name=message.name, payload=event.payload))
    changes.add(event.kind, payload, types=event.types, position=event.position, reserved=False)
    status: ReplyStatus = "replied" if event.kind == EventKind.EXECUTION_MESSAGE_REPLIED else "rejected"
    message = replace(message, consumed_at=changes.tx.now)  # so that the next run keeps the reply, however late it is
    changes.write_message(replace(message, reply_status=status, reply=event.payload, reply_types=event.types))
    changes.hint_owner(REPLIED + message.message_id)


def record_debts(changes: ChangeBuilder, event: NewEvent) -> None:
    """Record an EXECUTION_DEBTS_CHANGED, and wake the senders of the requests that it lists as lost."""
    changes.add(event.kind, event.payload, types=event.types, position=event.position, reserved=False)
    for debt in read_changes(event):
        if message_id := debt.get("request"):
            changes.hint_owner(REPLIED + message_id)


def _gets_no_reply(view: View, head: Head, message: InboxMessage) -> bool:
    """Return whether the request lacks a reply, and this run will never give one."""
    if message.reply_status is not None:
        return False
    if head.ended:
        return True
    if message.consumed_at_seq is None:
        return False
    # An abandoned wait may have taken the request. Its sender must not wait for the end of the run to learn that.
    if head.debts is not None and head.debts.abandoned:
        return _is_lost(view, head, message)
    # The head doesn't count dismissed debts. Most requests get their reply before a park, and are spared this read.
    return head.status == Status.PARKED and _is_lost(view, head, message)


def _is_lost(view: View, head: Head, message: InboxMessage) -> bool:
    """Return whether this run has listed the request as lost. A dismissal from an earlier run doesn't count."""
    events = view.debt_events((head.row_id,)).get(head.row_id, [])
    entries = (debt for event in events for debt in read_changes(event) if debt.get("request") == message.message_id)
    listed = {debt["step"] for debt in entries if debt["state"] in LISTED}
    book = fold_debts(events)
    return any(book[step]["state"] in (*LISTED, DebtState.DISMISSED) for step in listed)


def _awaits_reply(changes: ChangeBuilder, message: InboxMessage) -> bool:
    if message.reply_status is not None or message.consumed_at_seq is None:
        return False
    stored = changes.view.message(changes.head.row_id, message.message_id)
    is_in_same_append = stored is not None and stored.consumed_at_seq is None
    return is_in_same_append or is_received_by(changes.view, changes.head, message)


def is_received_by(view: View, head: Head, message: InboxMessage) -> bool:
    """Return whether this run has consumed the message. Its inbox may have those of earlier runs, too."""
    event = None if message.consumed_at_seq is None else view.event(head.row_id, message.consumed_at_seq)
    if event is None or event.kind != EventKind.MESSAGE_CONSUMED:
        return False
    consumed: payloads.MessageConsumed = event.payload.parse()
    return consumed["message_id"] == message.message_id


def read_reply(view: View, call: c.ReadReply, limits: Limits) -> c.Reply:
    """Return the state of a request. Raises NotFound for an unknown message."""
    return _describe(view, *_find_message(view, call))


def withdraw_message(view: View, call: c.WithdrawMessage, tx: TxContext) -> Change:
    """Mark an unread message as consumed by no event. Its row stays, so that a late resend has no effect.

    Also mark one that a run has left without a reply or has lost, because a rerun could make it unread again.
    """
    head, message = _find_message(view, call)
    if isinstance(message, InboxMessage) and message.consumed_at_seq is None:
        marked = mark_withdrawn(message, tx.now)
    elif isinstance(message, InboxMessage) and _gets_no_reply(view, head, message):
        marked = replace(message, reply_status="withdrawn")
    else:
        return Change((), c.Reply(status=_describe(view, head, message).status))  # its caller may not read the reply
    changes = ChangeBuilder(view, tx, lock_run(view, head) or head)
    changes.write_message(marked)
    return changes.change(_describe(view, head, marked))


def mark_withdrawn(message: InboxMessage, at: Instant) -> InboxMessage:
    """Return the message as one that no workflow can receive."""
    return replace(message, consumed_at_seq=Sequence(0), consumed_at=at, reply_status="withdrawn")


def _find_message(view: View, call: c.ReadReply | c.WithdrawMessage) -> tuple[Head, InboxMessage | PastMessage]:
    """Return the message and the run that has it, which may have lost the id to a successor."""
    named = view.head_named(call.namespace, call.execution_id)
    chain = choose_chain(view, named, call.chain)
    head = locate_other_chain(view, named, chain) or named
    if head and head.is_serial and not locate_message(view, head, call.message_id):
        seen = recall_message(view, call)
        head = (seen and view.head_of(seen.incarnation)) or head
    head = of_chain(head, chain, of=call.execution_id)
    message = locate_message(view, head, call.message_id)
    if message is None or message.name == DECISION:  # senders must not withdraw a decision
        raise NotFound(f"{head.execution_id} has no message {call.message_id}", execution_id=head.execution_id)
    return head, message


def _describe(view: View, head: Head, message: InboxMessage | PastMessage) -> c.Reply:
    if isinstance(message, PastMessage):
        return c.Reply(status=message.reply_status or "unanswered", payload=message.reply, types=message.reply_types)
    if message.reply_status == "withdrawn" and message.consumed_at_seq:  # too late: the workflow has acted on it
        return c.Reply(status="unanswered")
    if message.reply_status is not None:
        return c.Reply(status=message.reply_status, payload=message.reply, types=message.reply_types)
    if _gets_no_reply(view, head, message):
        return c.Reply(status="unanswered")
    if message.consumed_at_seq is None:
        return c.Reply(status="waiting")
    return c.Reply(status="received" if is_received_by(view, head, message) else "unanswered")
