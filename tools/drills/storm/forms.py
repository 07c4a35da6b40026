"""The forms of a storm: length and required faults of the long one (`make drill NAME=storm`) and the short one."""

from __future__ import annotations

from dataclasses import dataclass

from tools.drills.storm.faults import Lane
from tools.drills.storm.quorum import Quorum

LEADER_LEASE_S = 16.0
"""The time for which a service is suspended, so that its sweeps lose their leader leases. Relays use RELAY_S."""
RELAY_S = 31.0


@dataclass(frozen=True, slots=True)
class Form:
    """The length and the faults of a storm.

    `lease_ms`: the workers' leases; they are suspended for longer. `limit_s`: when to give up on the quorum. `calm_s`:
    how long executions may take to end once all faults are over.
    """

    name: str
    lease_ms: int
    length_s: float
    limit_s: float
    calm_s: float
    lanes: tuple[Lane, ...]
    quorum: Quorum


LONG = Form(
    name="long",
    lease_ms=5_000,
    length_s=270,
    limit_s=420,
    calm_s=240,
    lanes=(
        Lane("event-store", 11, 5, RELAY_S),
        Lane("supervisor", 11, 5, LEADER_LEASE_S),
        Lane("timers", 11, 5, LEADER_LEASE_S),
        Lane("retention", 11, 5, LEADER_LEASE_S),
        Lane("worker", 12, 14, 8.0),
        Lane("postgres", 2, 0, 0),
        Lane("kafka", 2, 0, 0),
    ),
    quorum=Quorum(parents=200, kills=10, freezes=5, restarts=2, takeovers=50, refusals=50, late_appends=20),
)

SHORT = Form(
    name="short",
    lease_ms=2_000,
    length_s=45,
    limit_s=120,
    calm_s=180,
    lanes=(
        Lane("event-store", 1, 1, RELAY_S),
        Lane("supervisor", 1, 1, LEADER_LEASE_S),
        Lane("timers", 1, 1, LEADER_LEASE_S),
        Lane("retention", 1, 1, LEADER_LEASE_S),
        Lane("worker", 3, 5, 4.0),
    ),
    quorum=Quorum(parents=12, kills=1, freezes=1, restarts=0, takeovers=5, refusals=5, late_appends=3),
)

CONTROL = Form(
    name="control",
    lease_ms=2_000,
    length_s=30,
    limit_s=90,
    calm_s=5,
    lanes=(Lane("worker", 1, 4, 3.0),),
    quorum=Quorum(parents=12, kills=0, freezes=0, restarts=0, takeovers=5, refusals=0, late_appends=0),
)
"""For a store without a guard. Suspended owners that write after a takeover are the only faults it needs."""

EMBEDDED = Form(
    name="embedded",
    lease_ms=5_000,
    length_s=150,
    limit_s=330,
    calm_s=240,
    lanes=(Lane("leader", 2, 2, RELAY_S), Lane("follower", 6, 8, 8.0), Lane("postgres", 1, 0, 0)),
    quorum=Quorum(
        parents=100,
        kills=2,
        freezes=2,
        restarts=1,
        takeovers=20,
        refusals=20,
        late_appends=10,
        roles=("leader", "follower"),
        servers=("postgres",),
    ),
)
"""Four embedded processes, and no standalone service. The leader is whichever has the relay's lease at that time."""

FORMS = {form.name: form for form in (LONG, SHORT, EMBEDDED)}
