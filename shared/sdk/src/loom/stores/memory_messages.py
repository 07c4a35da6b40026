"""The part of the store in memory that has inboxes, and the past messages of chains."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import MutableMapping
from dataclasses import fields

from loom.ids import Chain, Instant, Namespace
from loom.kernel.model.heads import Head, InboxMessage, Status
from loom.kernel.model.large_values import has_references, list_digests
from loom.kernel.rules.sizes import size_of
from loom.kernel.store.change import LeaveMessages, MoveMessages, RememberMessages
from loom.kernel.store.seen_keys import PastMessage
from loom.stores.memory_seen_keys import SeenKeyRows

_COPIED = {field.name for field in fields(PastMessage)} & {field.name for field in fields(InboxMessage)}


class MessageRows(SeenKeyRows):
    """The tables as dicts, with their methods of the kernel's `View`. `Rows` inherits them."""

    heads: MutableMapping[int, Head]
    value_uses: dict[int, set[tuple[Namespace, str]]]

    def __init__(self) -> None:
        super().__init__()
        self.inboxes: dict[int, dict[str, InboxMessage]] = defaultdict(dict)
        self.past_messages: dict[Chain, dict[str, PastMessage]] = {}  # each by `inbox_seq`

    def message(self, head: int, message_id: str) -> InboxMessage | None:
        return self.inboxes[head].get(message_id)

    def messages(self, head: int) -> tuple[InboxMessage, ...]:
        return tuple(sorted(self.inboxes[head].values(), key=lambda message: message.inbox_seq))

    def waiting(self, head: int) -> list[InboxMessage]:
        waiting = (message for message in self.inboxes[head].values() if message.consumed_at_seq is None)
        return sorted(waiting, key=lambda message: message.inbox_seq)

    def oldest_message(self, head: int, name: str, key: str | None) -> InboxMessage | None:
        return next(
            (message for message in self.waiting(head) if message.name == name and key in (None, message.key)), None
        )

    def waiting_messages(self, head: int) -> int:
        return len(self.waiting(head))

    def count_unread(self, head: int, name: str, key: str | None) -> int:
        return sum(message.name == name and key in (None, message.key) for message in self.waiting(head))

    def messages_for_next_run(self, head: int) -> tuple[tuple[str, bool], ...]:
        return tuple(
            (each.message_id, each.next_start != "null") for each in self.waiting(head) if each.next_start is not None
        )

    def last_inbox_seq(self, head: int) -> int:
        past = reversed(self._past_of(head).values())
        return max(self.last_own_seq(head), next((message.inbox_seq for message in past), 0))

    def last_own_seq(self, head: int) -> int:
        return max((message.inbox_seq for message in self.inboxes[head].values()), default=0)

    def consumed_messages(self, head: int, bytes_max: int, limit: int) -> tuple[InboxMessage, ...]:
        consumed = (each for each in reversed(self.messages(head)) if each.consumed_at_seq is not None)
        return tuple(each for each in consumed if size_of(each.payload) <= bytes_max)[:limit]

    def past_message(self, chain: Chain, message_id: str) -> PastMessage | None:
        return self.past_messages.get(chain, {}).get(message_id)

    def _past_of(self, head: int) -> dict[str, PastMessage]:
        return self.past_messages.get(self.heads[head].chain, {})

    def pass_on_messages(self, write: MoveMessages | LeaveMessages | RememberMessages) -> None:
        match write:
            case MoveMessages(head, to, consumed_since):
                self._move_messages(head, to, consumed_since)
            case LeaveMessages():
                self._leave_messages(write)
            case RememberMessages(head):
                self.remember_messages(write, (*self.inboxes[head].values(), *self._past_of(head).values()))

    def _move_messages(self, head: int, to: int, consumed_since: Instant | None) -> None:
        if consumed_since is None:
            moving = [row for row in self.waiting(head) if row.next_start is not None]
        else:
            inbox = self.inboxes[head].values()
            moving = [row for row in inbox if row.consumed_at is None or row.consumed_at >= consumed_since]
        for message in moving:
            self.inboxes[to][message.message_id] = self.inboxes[head].pop(message.message_id)
        texts = (
            (row.payload, row.types, row.reply, row.reply_types, row.next_start) for row in self.inboxes[to].values()
        )
        moved = set(list_digests(text for some in texts for text in some))
        self.value_uses[to] |= {key for key in self.value_uses[head] if key[1] in moved}

    def _leave_messages(self, write: LeaveMessages) -> None:
        link, inbox = self.heads[write.head], self.inboxes[write.head]
        past = [row for row in self._past_of(write.head).values() if row.consumed_at >= write.consumed_since]
        for id, message in list(inbox.items()):
            if message.consumed_at is None or message.consumed_at < write.consumed_since:
                continue
            if message.reply is not None and has_references(message.reply, message.reply_types):
                self.inboxes[write.to][id] = inbox.pop(id)
            else:
                past.append(_make_past(message, link, write.digests.get(id)))
        self.past_messages[link.chain] = {row.message_id: row for row in sorted(past, key=lambda row: row.inbox_seq)}

    def remove_past_messages(self, deleted: Head) -> None:
        if deleted.final_status is not Status.CONTINUED and deleted.rerun_as is None:
            self.past_messages.pop(deleted.chain, None)


def _make_past(message: InboxMessage, link: Head, digest: str | None) -> PastMessage:
    copied = {name: getattr(message, name) for name in _COPIED}
    return PastMessage(
        namespace=link.namespace, chain=link.chain, incarnation=link.incarnation, digest=digest, **copied
    )
