"""Messages that have reached an execution, but haven't ended its wait. Their senders wonder why nothing happens."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from loom.kernel.calls import Reason
from loom.kernel.explain.text import format_messages
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import MessageWait, Wait, message_wait
from loom.kernel.store.view import View
from loom.kernel.text.events import format_event, shorten

UNREAD_READ = 5  # the oldest ones; each is read with its payload
DETAIL_CHARS = 300


def list_missed(view: View, head: Head, waits: tuple[Wait, ...], events: Sequence[Event]) -> Iterator[Reason]:
    """Yield reasons for unread messages that no wait takes, and for the last message if it was set aside."""
    if not events or not any(isinstance(wait, MessageWait) for wait in waits):
        return
    unread = [
        (message.name, message.key)
        for message in view.inbox(head.row_id, None, None, 0, UNREAD_READ)
        if message.name != DECISION and message_wait(waits, message.name, message.key) is None
    ]
    if unread:
        yield Reason(code="unread", detail=format_messages(unread))
    kinds = (EventKind.MESSAGE_CONSUMED, EventKind.MESSAGE_SET_ASIDE)
    last = next((event for event in reversed(events) if event.kind in kinds), None)
    if last is not None and last.kind == EventKind.MESSAGE_SET_ASIDE:
        detail = shorten(" ".join(format_event(last).split()), DETAIL_CHARS)
        yield Reason(code="set-aside", since=last.recorded_at, detail=detail)
