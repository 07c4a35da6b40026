"""Erasure in SQL: the part of the kernel's view that it reads."""

from __future__ import annotations

from abc import abstractmethod

from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.erasure.rows import ValueState, derive_prefix
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import encode
from loom.kernel.model.tombstones import ERASED
from loom_event_store.storage import rows
from loom_event_store.storage.rows import GREATEST, Row
from loom_event_store.storage.schedules import SqlScheduleView, whole_schedule_from


class SqlErasureView(SqlScheduleView):
    """The methods of `ErasureView`, which `SqlView` inherits."""

    @abstractmethod
    def _list(self, items: tuple[int | str, ...]) -> object: ...

    def erasable(self, call: c.ListErasable) -> tuple[Head, ...]:
        if call.subject is not None:
            return self._all("heads_of_subject", rows.head_from, **rows.plain_row(call))
        if call.execution_id is None or call.root is None or call.root > GREATEST:
            return ()
        prefix = derive_prefix(call.execution_id)
        ids = {"least": prefix, "above": prefix + "\x7f"}  # greater than every character of an id
        return self._all("heads_of_tree", rows.head_from, **rows.plain_row(call), **ids, erased=ERASED)

    def subject_schedules(self, call: c.ListErasable, limit: int) -> tuple[c.ScheduleState, ...]:
        given = {**rows.plain_row(call), "limit": limit, "member": encode({"subject": call.subject})[1:-1]}
        found = self._all("subject_schedules", whole_schedule_from, **given)
        return tuple(each for each in found if each.start.subject == call.subject)  # a damaged one has none

    def used_values(self, heads: tuple[int, ...]) -> tuple[tuple[int, str], ...]:
        return self._all("used_values", lambda row: (row["head"], row["digest"]), heads=self._list(heads))

    def receivers(self, namespace: Namespace, senders: tuple[str, ...]) -> tuple[tuple[str, Head], ...]:
        return self._all("receivers", _receiver_from, namespace=namespace, senders=self._list(senders))

    def reruns_of(self, namespace: Namespace, ids: tuple[str, ...]) -> tuple[Head, ...]:
        return self._all("reruns_of", rows.head_from, namespace=namespace, ids=self._list(ids))

    def value_states(self, namespace: Namespace, digests: tuple[str, ...]) -> tuple[ValueState, ...]:
        return self._all("value_states", _state_from, namespace=namespace, digests=self._list(digests))


def _state_from(row: Row) -> ValueState:
    return ValueState(row[0], bool(row[1]), bool(row[2]), bool(row[3]), row[4])


def _receiver_from(row: Row) -> tuple[str, Head]:
    return row["sender"], rows.head_from(row)
