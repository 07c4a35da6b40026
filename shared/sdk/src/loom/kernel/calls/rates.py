"""The call with which all workers keep to the rate of a step."""

from __future__ import annotations

from loom.ids import Credential, ExecutionId, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call


@lenient_dataclass
class Permit:
    """A time for an attempt, or for the next request.

    `granted`: the attempt may begin at that time. Otherwise ask again then, with `overdue_ms`. `at`: the time on the
    store's clock. `wait_ms`: how long that is from now.
    """

    granted: bool
    at: Instant
    wait_ms: int


@strict_dataclass
class RequestPermit(Call[Permit]):
    """Ask for a permit for one attempt at a step. If there is none, book a turn at the end of your line.

    The permits of one rate and key are at least `interval_us` apart. A call that you repeat takes another permit or
    turn, which costs time but never exceeds the rate. This needs the feature gate `replay-6`.

    Each priority of executions has its own line, and higher lines go first. The highest is that of cleanups, which has
    all steps of executions with a cancel request.

    `rate`: its name, which all executions of the namespace share. `key`: each key has the whole rate for itself. Send a
    digest instead of personal data. `interval_us`: the time between two permits, in microseconds. `overdue_ms`: how
    long ago your turn came, if you have booked one. `cleanup`: use the line of cleanups, also without a cancel request.

    These need the gate `replay-7`. `extra_us`: by how much the cost of this attempt lengthens the interval after its
    permit. `hold_ms`: ask for nothing, but let nobody get a permit for so long. The response has the end of the hold.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    rate: str
    key: str | None = None
    interval_us: int
    overdue_ms: int | None = None
    cleanup: bool | None = None
    extra_us: int | None = None
    hold_ms: int | None = None
