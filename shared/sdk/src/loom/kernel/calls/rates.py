"""The call with which all workers keep to the rate of a step."""

from __future__ import annotations

from loom.ids import Credential, ExecutionId, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call


@lenient_dataclass
class Permit:
    """A time for an attempt, or for the next request."""

    granted: bool
    """True if the attempt may begin at the time `at`. Otherwise ask again then, with `overdue_ms`."""
    at: Instant
    """The time on the store's clock."""
    wait_ms: int
    """The wait from now until `at`."""


@strict_dataclass
class RequestPermit(Call[Permit]):
    """Ask for a permit for one attempt at a step. If there is none, book a turn at the end of your waitlist.

    The permits of one rate and key are at least `interval_us` apart. A call that you repeat takes another permit or
    turn, which costs time but never exceeds the rate.

    Each priority of executions has its own waitlist, and higher waitlists go first. The highest is that of cleanups,
    which has all steps of executions with a cancel request.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    rate: str
    """The rate's name, which all executions of the namespace share."""
    key: str | None = None
    """Each key has the whole rate for itself. Send a digest instead of personal data."""
    interval_us: int
    """The time between two permits, in microseconds."""
    overdue_ms: int | None = None
    """The time since your turn came, if you have booked one."""
    cleanup: bool | None = None
    """Use the waitlist of cleanups, also without a cancel request."""
    extra_us: int | None = None
    """By how much the cost of this attempt lengthens the interval after its permit."""
    hold_ms: int | None = None
    """Ask for nothing, but let nobody get a permit for so long. The response has the end of the hold."""
