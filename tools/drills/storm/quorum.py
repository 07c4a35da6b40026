"""The faults that a storm must have had, and those it had: a run without enough of them proves little."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

from tools.drills.storm.faults import ROLES, SERVERS, Fault


@dataclass(frozen=True, slots=True)
class Quorum:
    """The minimum of kills and suspensions per role, restarts per server, takeovers, refusals and parents.

    `refusals`: stale writes of any kind. `late_appends`: those among them that would have added events.
    """

    parents: int
    kills: int
    freezes: int
    restarts: int
    takeovers: int
    refusals: int
    late_appends: int
    roles: tuple[str, ...] = ROLES
    servers: tuple[str, ...] = SERVERS


@dataclass(slots=True)
class Progress:
    """The number of events so far. A fault counts when it is over."""

    started: int = 0  # number of parents
    done: Counter[tuple[str, str]] = field(default_factory=Counter)  # by role and act
    takeovers: int = 0
    refusals: int = 0
    late_appends: int = 0

    def __str__(self) -> str:
        refused = f"stale writes refused {self.refusals}, of which appends {self.late_appends}"
        return f"{self.started} parents started; takeovers {self.takeovers}, {refused}"

    def count(self, fault: Fault) -> None:
        """Count the fault as done."""
        self.done[fault.role, fault.act] += 1


def list_missing(quorum: Quorum, progress: Progress) -> Iterator[str]:
    """Yield what has not happened often enough."""
    if progress.started < quorum.parents:
        yield f"parents {progress.started} of {quorum.parents}"
    wanted = {
        (role, act): n for role in quorum.roles for act, n in (("kill", quorum.kills), ("freeze", quorum.freezes))
    }
    wanted |= {(server, "restart"): quorum.restarts for server in quorum.servers}
    for (role, act), least in wanted.items():
        if progress.done[role, act] < least:
            yield f"{role}: {act} {progress.done[role, act]} of {least}"
    if progress.takeovers < quorum.takeovers:
        yield f"takeovers {progress.takeovers} of {quorum.takeovers}"
    if progress.refusals < quorum.refusals:
        yield f"stale writes refused {progress.refusals} of {quorum.refusals}"
    if progress.late_appends < quorum.late_appends:
        yield f"late appends refused {progress.late_appends} of {quorum.late_appends}"
