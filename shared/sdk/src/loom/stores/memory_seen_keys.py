"""The part of the store in memory that has the keys of recent calls."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Iterable

from loom.ids import ExecutionId, Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.heads import InboxMessage
from loom.kernel.model.raw_json import encode
from loom.kernel.store.change import RememberMessages
from loom.kernel.store.seen_keys import MESSAGE, PastMessage, SeenKey


class SeenKeyRows:
    """The table as a dict, with its method of the kernel's `View`. `Rows` inherits them."""

    def __init__(self) -> None:
        super().__init__()
        self.seen_keys: OrderedDict[tuple[Namespace, ExecutionId, str], SeenKey] = OrderedDict()  # oldest first

    def seen_key(self, namespace: Namespace, execution_id: ExecutionId, key: str) -> SeenKey | None:
        return self.seen_keys.get((namespace, execution_id, key))

    def write_seen_key(self, row: SeenKey) -> None:
        address = (row.namespace, row.execution_id, row.key)
        self.seen_keys[address] = row
        self.seen_keys.move_to_end(address)

    def remember_messages(self, write: RememberMessages, inbox: Iterable[InboxMessage | PastMessage]) -> None:
        for message in inbox:
            consumed_at, moves = message.consumed_at, isinstance(message, InboxMessage) and message.next_start
            stays = not moves if consumed_at is None else consumed_at >= write.consumed_since
            if stays and message.name != DECISION:
                row = SeenKey(
                    namespace=write.run.namespace,
                    execution_id=write.run.execution_id,
                    key=MESSAGE + message.message_id,
                    incarnation=write.run.incarnation,
                    response=encode(c.Sent(inbox_seq=message.inbox_seq, resumed=message.resumed)),
                    seen_at=write.at,
                )
                self.write_seen_key(row)

    def forget_seen_keys(self, before: Instant) -> None:
        while self.seen_keys and next(iter(self.seen_keys.values())).seen_at < before:
            self.seen_keys.popitem(last=False)
