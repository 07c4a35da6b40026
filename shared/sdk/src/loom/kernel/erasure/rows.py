"""The rows that an erasure reads and writes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple, Protocol

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.schedules.rows import ScheduleView
from loom.kernel.store.change import Write
from loom.kernel.store.digests import PARENT_CHARS


class ValueState(NamedTuple):
    """A large value without its bytes. `is_used`: by an execution or a schedule.

    `offered_at`: its last write, whose reference may still be to come. None if it was written once, and then used.
    """

    digest: str
    is_pointer: bool
    is_used: bool
    is_archived: bool
    offered_at: Instant | None


@dataclass(frozen=True, slots=True)
class RemoveValues(Write):
    """Delete these large values, except those that are used or were offered since `before`."""

    namespace: Namespace
    digests: tuple[str, ...]
    before: Instant


class ErasureView(ScheduleView, Protocol):
    """The reads of an erasure. Each is a single statement."""

    def erasable(self, call: c.ListErasable) -> tuple[Head, ...]:
        """Return the heads that the call selects and no erasure has deleted, in the order of their `row_id`."""

    def subject_schedules(self, call: c.ListErasable, limit: int) -> tuple[c.ScheduleState, ...]:
        """Return the subject's schedules from before the request, by name. They may lack their inputs."""

    def used_values(self, heads: tuple[int, ...]) -> tuple[tuple[int, str], ...]:
        """Return the digest of each large value that one of these heads uses, after that head. Sorted."""

    def receivers(self, namespace: Namespace, senders: tuple[str, ...]) -> tuple[tuple[str, Head], ...]:
        """Return each head whose inbox has a message of one of these senders, after that sender."""

    def reruns_of(self, namespace: Namespace, ids: tuple[str, ...]) -> tuple[Head, ...]:
        """Return the heads whose `rerun_of` is one of these ids."""

    def value_states(self, namespace: Namespace, digests: tuple[str, ...]) -> tuple[ValueState, ...]:
        """Return those of the values that are stored, by digest."""


def is_selected(head: Head, call: c.ListErasable) -> bool:
    """Return whether the head has the call's subject, or is a run or a descendant of its id."""
    if call.subject is not None:
        return head.subject == call.subject
    return head.root == call.root and is_derived(head.execution_id, call.execution_id or "")


def is_derived(execution_id: str, origin: str) -> bool:
    """Return whether a run or a descendant of `origin` can have this id."""
    return execution_id == origin or execution_id.startswith(derive_prefix(origin))


def derive_prefix(execution_id: str) -> str:
    """Return how the ids of an execution's earlier runs and descendants begin."""
    return f"{execution_id}~" if len(execution_id) <= PARENT_CHARS else execution_id[:PARENT_CHARS]
