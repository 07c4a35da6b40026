"""The messages and approvals that a new run takes over."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from loom.kernel.model.approvals import DECISION
from loom.kernel.model.events import REPLY_KINDS, NewEvent
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import InboxMessage
from loom.kernel.reruns.copies import Selection
from loom.kernel.reruns.entries import Entry
from loom.kernel.rules import approvals
from loom.kernel.rules.change_builder import ChangeBuilder


def copy_messages(
    following: ChangeBuilder, log: Sequence[Entry], selection: Selection, messages: Iterable[InboxMessage]
) -> None:
    """Copy the inbox. A message whose receipt isn't kept is unread again, and a decision is asked for again."""
    consumed = selection.number(K.MESSAGE_CONSUMED, "message_id")
    decided = selection.number(K.EXECUTION_APPROVAL_CLOSED, "key")
    received = {entry.form["message_id"] for entry in log if entry.kind == K.MESSAGE_CONSUMED}
    replied = {entry.form["message_id"] for entry in selection.list_kind(*REPLY_KINDS)}
    for message in messages:
        if message.message_id in received:
            seq = consumed.get(message.message_id)
            message = replace(message, consumed_at_seq=seq, consumed_at=message.consumed_at if seq else None)
            if seq is None or message.message_id not in replied:
                message = replace(message, reply_status=None, reply=None, reply_types=None)
        if message.name != DECISION or message.consumed_at_seq is not None or message.key in decided:
            following.write_message(message)


def reopen_approvals(following: ChangeBuilder, selection: Selection) -> None:
    """Open the approvals that are open at the cut."""
    closed = selection.number(K.EXECUTION_APPROVAL_CLOSED, "key")
    for entry in selection.list_kind(K.EXECUTION_APPROVAL_REQUESTED):
        if entry.form["key"] not in closed:
            request = NewEvent(kind=entry.kind, payload=entry.event.payload)
            following.write_approval(approvals.read_request(following, request))
