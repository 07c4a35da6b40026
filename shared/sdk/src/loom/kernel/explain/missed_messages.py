"""Messages that have reached an execution, but got no reaction. Their senders wonder why nothing happens."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from loom.kernel.calls import Reason
from loom.kernel.explain.text import format_messages
from loom.kernel.model import payloads
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.debts import UNREAD, DebtState, fold_debts
from loom.kernel.model.events import REPLY_KINDS, Event, EventKind
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.parks import REQUEST_MARK, MessageWait, Wait, list_matching
from loom.kernel.store.view import View
from loom.kernel.text.events import format_event, shorten
from loom.kernel.text.missed_messages import list_names

UNREAD_READ = 5  # the oldest ones; each is read with its payload
DETAIL_CHARS = 300
EVENTS_SEARCHED = 1_000  # the last ones, for requests without a reply


def list_missed(view: View, head: Head, waits: tuple[Wait, ...], events: Sequence[Event]) -> Iterator[Reason]:
    """Yield reasons for unread messages that no wait takes, and for the last message if it was set aside."""
    if not events or not any(isinstance(wait, MessageWait) for wait in waits):
        return
    unread = [
        (message.name, message.key)
        for message in view.inbox(head.row_id, None, None, 0, UNREAD_READ)
        if message.name != DECISION and not any(list_matching(waits, message.name, message.key))
    ]
    if unread:
        yield Reason(code="unread", detail=format_messages(unread))
    kinds = (EventKind.MESSAGE_CONSUMED, EventKind.MESSAGE_SET_ASIDE)
    last = next((event for event in reversed(events) if event.kind in kinds), None)
    if last is not None and last.kind == EventKind.MESSAGE_SET_ASIDE:
        detail = shorten(" ".join(format_event(last).split()), DETAIL_CHARS)
        yield Reason(code="set-aside", since=last.recorded_at, detail=detail)


def list_left(view: View, head: Head) -> Iterator[Reason]:
    """Yield reasons for the messages that an execution hasn't read or answered before its end.

    A rerun has taken over both kinds, and the next link of a chain the unread ones.
    """
    if not has_left_its_inbox(head):
        return
    had_messages = head.status is Status.CONTINUED or view.last_inbox_seq(head.row_id) > 0
    events = view.last_events(head.row_id, EVENTS_SEARCHED) if had_messages else ()
    unread: list[tuple[str, str | None]] = [(name, None) for name in _list_taken_in_vain(events)]
    in_inbox = view.waiting_messages(head.row_id)
    count = len(unread) + in_inbox
    if in_inbox:
        unread += [(message.name, message.key) for message in view.inbox(head.row_id, None, None, 0, UNREAD_READ)]
    if unread:
        yield Reason(code="never-read", count=count, detail=list_names(unread, has_more=count > len(unread)))
    if in_inbox and head.is_serial and not head.is_renamed and (waiting := view.messages_for_next_run(head.row_id)):
        yield Reason(code="for-next-run", count=len(waiting))
    if names := list_unanswered(events):
        yield Reason(code="unanswered", count=len(names), detail=list_names((name, None) for name in names))


def _list_taken_in_vain(events: Sequence[Event]) -> list[str]:
    """Return the name of each message that a wait has taken, but that the run has ended without."""
    debts = fold_debts(events).values()
    return [debt.get("name", "") for debt in debts if debt.get("error") == UNREAD and debt["state"] == DebtState.VOID]


def has_left_its_inbox(head: Head) -> bool:
    """Return whether the execution has ended, and no rerun has got a copy of its messages."""
    return head.ended and head.status is not Status.DELETED and head.rerun_as is None


def list_unanswered(events: Sequence[Event]) -> list[str]:
    """Return the name of each request that these events receive and don't answer."""
    names: dict[str, str] = {}
    for event in events:
        if event.kind == EventKind.MESSAGE_CONSUMED and REQUEST_MARK in event.payload:
            form: payloads.MessageConsumed = event.payload.parse()
            if (form["wait"] or "").endswith(REQUEST_MARK):
                names[form["message_id"]] = form["name"]
        elif event.kind in REPLY_KINDS and names:
            reply: payloads.MessageReplied = event.payload.parse()
            names.pop(reply["message_id"], None)
    return list(names.values())
