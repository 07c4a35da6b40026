"""Recent looks at the store that have found nothing, so that a new poll needn't begin with the same read.

A look never gives a response. It only lets a poll wait first, as if that poll had made the look itself and had waited
since. The poll still asks the store before it returns nothing, and when the look is as old as the interval between two
looks. So if a look is outdated unnoticed, as after a write elsewhere or a failover, that costs what a lost hint costs.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.validation import check_wellformed

LOOKS_MAX = 10_000  # after so many new ones, all are forgotten, which costs each worker and client one read

_LIMITS = Limits()


@dataclass(slots=True)
class _QueueLook:
    at: float
    grant_secret: str = ""  # of the poll that has left the queue empty; none until one has


class RecentLooks:
    """The queues that a worker's last poll has left empty, and the executions that have only just been started."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._queues: dict[str, dict[int, _QueueLook]] = {}  # by namespace and `_hash_terms`
        self._running: dict[tuple[str, str], float] = {}  # by namespace and execution
        self._added = 0

    def take(self, call: object) -> float | None:
        """Return the time of a look that has found nothing for this poll, or None. Each look serves one poll."""
        match call:
            case c.ClaimRunnable():
                looked_at = self._take_queue(call)
            case c.ReadEvents(from_seq=c.END, after_report=None):
                looked_at = self._running.pop((call.namespace, call.execution_id), None)
            case _:
                return None
        return looked_at if looked_at is not None and _is_wellformed(call) else None

    def _take_queue(self, call: c.ClaimRunnable) -> float | None:
        look = self._locate(call)
        if look is None:
            return None
        last, look.grant_secret = look.grant_secret, ""
        return None if last in ("", call.grant_secret) else look.at  # a retry must get what it owns

    def begin(self, call: c.ClaimRunnable) -> None:
        """Remember that a poll is about to ask the store. Work that is announced from now on undoes this look."""
        self._make_room()
        self._queues.setdefault(call.namespace, {})[_hash_terms(call)] = _QueueLook(self._clock())

    def track_empty(self, call: c.ClaimRunnable) -> None:
        """Remember that a poll has left nothing in its queue. The look keeps its time, so that workers go on asking."""
        if look := self._locate(call):
            look.grant_secret = call.grant_secret

    def track_running(self, namespace: str, execution_id: str) -> None:
        """Remember that an execution has just been started."""
        self._make_room()
        self._running[namespace, execution_id] = self._clock()

    def forget_queues(self, namespace: str) -> None:
        """Forget the looks at the queues of a namespace, because one of them may have work."""
        self._queues.pop(namespace, None)

    def forget_running(self, namespace: str, execution_id: str) -> None:
        """Forget the look at an execution, because it may have ended."""
        self._running.pop((namespace, execution_id), None)

    def forget_all(self) -> None:
        """Forget every look."""
        self._queues.clear()
        self._running.clear()
        self._added = 0

    def _locate(self, call: c.ClaimRunnable) -> _QueueLook | None:
        return self._queues.get(call.namespace, {}).get(_hash_terms(call))

    def _make_room(self) -> None:
        if self._added >= LOOKS_MAX:
            self.forget_all()
        self._added += 1


def _hash_terms(call: c.ClaimRunnable) -> int:
    """Return the same number for the polls of one worker. The terms themselves could take much memory."""
    return hash((call.owner, call.queue, call.workflows, call.replay, call.quarantined, call.ttl_ms))


def _is_wellformed(call: object) -> bool:
    """A write may claim for a waiting poll, so a poll that the store would reject must not wait."""
    try:
        check_wellformed(call, _LIMITS)
    except Invalid:
        return False
    return True
