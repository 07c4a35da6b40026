"""All topics, with their messages, keys, writers and readers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from loom.ids import Incarnation
from loom.kernel.model.hints import ChildDone, ExecutionParked, Hint, NotifyResume

ServiceName = Literal["event-store", "supervisor", "timers", "retention"]


@dataclass(frozen=True, slots=True, kw_only=True)
class DeadLetter:
    """A hint that a handler gave up on. No work is lost, because a sweep finds it."""

    hint: Hint
    group: str | None
    error: str
    attempts: int


DAY_MS = 86_400_000


@dataclass(frozen=True, slots=True, kw_only=True)
class Topic:
    """A topic. The replicas of a service in `readers` share its messages; each replica of one in `tails` reads all.

    `partitions`: enough for the largest fleet, because adding some later would move keys to other partitions.
    `retention_ms`: longer than the longest outage of a reader. `bytes_max`: the size of the largest record.
    """

    name: str
    message: type[Hint] | type[DeadLetter]
    keyed_by: Literal["parent", "execution", "original key"]
    writers: tuple[ServiceName, ...]
    readers: tuple[ServiceName, ...] = ()
    tails: tuple[ServiceName, ...] = ()
    partitions: int = 24
    replication: int = 3
    retention_ms: int = 7 * DAY_MS
    cleanup: Literal["delete"] = "delete"
    bytes_max: int = 1_048_588  # the default of a broker

    @property
    def in_sync_min(self) -> int:
        """The number of replicas that must have a record before it counts as written."""
        return max(1, self.replication - 1)

    def is_used_by(self, service: ServiceName) -> bool:
        return service in {*self.writers, *self.readers, *self.tails}


TOPICS: tuple[Topic, ...] = (
    Topic(
        name=ChildDone.TOPIC,
        message=ChildDone,
        keyed_by="parent",
        writers=("event-store",),
        readers=("supervisor",),
        tails=("event-store",),
    ),
    Topic(
        name=ExecutionParked.TOPIC,
        message=ExecutionParked,
        keyed_by="execution",
        writers=("event-store",),
        readers=("supervisor", "timers"),
    ),
    Topic(
        name=NotifyResume.TOPIC,
        message=NotifyResume,
        keyed_by="execution",
        writers=("event-store",),
        tails=("event-store",),
        retention_ms=DAY_MS,
    ),
    Topic(
        name="loom.dead-letter.v1",
        message=DeadLetter,
        keyed_by="original key",
        writers=("supervisor", "timers"),
        partitions=3,
        retention_ms=30 * DAY_MS,
        bytes_max=2 << 20,  # the largest record of another topic, and the headers that say why it is here
    ),
)

DEAD_LETTERS = TOPICS[-1]


def group_of(service: ServiceName) -> str:
    """Return the consumer group that the replicas of a service share."""
    return f"loom-{service}"


def addressee(hint: Hint) -> tuple[str, Incarnation]:
    """Return the execution that a hint is for; if a child has ended, that is its parent. Key queues coalesce by it."""
    return hint.key, hint.parent_incarnation if isinstance(hint, ChildDone) else hint.incarnation
