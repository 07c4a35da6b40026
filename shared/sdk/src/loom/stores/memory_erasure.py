"""The part of the store in memory that erasures read and write."""

from __future__ import annotations

from collections.abc import MutableMapping

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.erasure.rows import RemoveValues, ValueState, is_selected
from loom.kernel.erasure.rules import is_own_schedule
from loom.kernel.model.heads import Head, InboxMessage
from loom.kernel.model.objects import ARCHIVE, LABEL
from loom.kernel.model.tombstones import ERASED
from loom.kernel.store.change import UseValues, WriteValue


class ErasureRows:
    """The methods of `ErasureView`. `Rows` inherits them."""

    heads: MutableMapping[int, Head]
    inboxes: dict[int, dict[str, InboxMessage]]
    large_values: dict[tuple[Namespace, str], WriteValue]
    value_uses: dict[int, set[tuple[Namespace, str]]]
    schedule_rows: dict[tuple[Namespace, str], c.ScheduleState]

    def __init__(self) -> None:
        super().__init__()
        self.stored_again: dict[tuple[Namespace, str], Instant] = {}
        self.never_used: dict[tuple[Namespace, str], Instant] = {}

    def erasable(self, call: c.ListErasable) -> tuple[Head, ...]:
        later = (head for head in self._list_heads(call.namespace) if head.row_id > call.after)
        return tuple(head for head in later if is_selected(head, call) and head.deletion != ERASED)[: call.limit]

    def subject_schedules(self, call: c.ListErasable, limit: int) -> tuple[c.ScheduleState, ...]:
        rows = (row for _, row in sorted(self.schedule_rows.items()) if row.namespace == call.namespace)
        return tuple(row for row in rows if is_own_schedule(row, call))[:limit]

    def used_values(self, heads: tuple[int, ...]) -> tuple[tuple[int, str], ...]:
        return tuple(sorted((head, digest) for head in heads for _, digest in self.value_uses.get(head, ())))

    def receivers(self, namespace: Namespace, senders: tuple[str, ...]) -> tuple[tuple[str, Head], ...]:
        return tuple(
            (message.sender, head)
            for head in self._list_heads(namespace)
            for message in self.inboxes.get(head.row_id, {}).values()
            if message.sender is not None and message.sender in senders
        )

    def reruns_of(self, namespace: Namespace, ids: tuple[str, ...]) -> tuple[Head, ...]:
        return tuple(head for head in self._list_heads(namespace) if head.rerun_of in ids)

    def _list_heads(self, namespace: Namespace) -> list[Head]:
        return [head for _, head in sorted(self.heads.items()) if head.namespace == namespace]

    def value_states(self, namespace: Namespace, digests: tuple[str, ...]) -> tuple[ValueState, ...]:
        keys = sorted({(namespace, digest) for digest in digests} & self.large_values.keys())
        return tuple(map(self._describe_value, keys))

    def _describe_value(self, key: tuple[Namespace, str]) -> ValueState:
        users = {head for head, used in self.value_uses.items() if key in used}
        is_pointer = self.large_values[key].data.startswith(LABEL)
        offered_at = self.stored_again.get(key, self.never_used.get(key))
        return ValueState(key[1], is_pointer, bool(users - {ARCHIVE}), ARCHIVE in users, offered_at)

    def write_value(self, write: WriteValue) -> None:
        """Store a large value, and remember when it was offered."""
        key = (write.namespace, write.digest)
        if key in self.large_values:
            self.stored_again[key] = write.at
        else:
            self.stored_again.pop(key, None)
            self.never_used[key] = write.at
        self.large_values[key] = write

    def use_values(self, write: UseValues) -> None:
        """Keep the values for a head."""
        for key in ((write.namespace, digest) for digest in write.digests):
            self.value_uses[write.head].add(key)
            self.never_used.pop(key, None)

    def remove_values(self, write: RemoveValues) -> None:
        """Delete the values. No other call can have come since the decision."""
        for key in ((write.namespace, digest) for digest in write.digests):
            del self.large_values[key]
            self.stored_again.pop(key, None)
            self.value_uses.get(ARCHIVE, set()).discard(key)
