"""Three racing calls: races that no pair of calls can show."""

from __future__ import annotations

from tools.drills.interleavings import scenarios
from tools.drills.interleavings.offers import calls_of_port
from tools.drills.interleavings.oracle import Meeting, Move

_NAMED = (
    ("send x park x cancel", scenarios.two_running_executions, (("send", 0), ("park", 0), ("cancel", 0))),
    (
        "claim x claim x the last append of an expiring lease",
        scenarios.expiring_lease,
        (("claim", 0), ("claim", 0), ("append", 0), ("tick", 0)),
    ),
    ("resume x terminate x claim", scenarios.parked_with_live_lease, (("resume", 0), ("terminate", 0), ("claim", 1))),
    (
        "two unsorted batches x a claim on one of their heads",
        scenarios.two_unfenced_executions,
        (("append_batch", 0), ("append_batch", 1), ("claim", 0)),
    ),
    (
        "child ends x parent continues x attach",
        scenarios.parent_of_two,
        (("append", 3), ("continue_as_new", 0), ("attach", 0)),
    ),
    (
        "delete x attach x audit append",
        scenarios.running_and_completed,
        (("delete", 1), ("attach", 0), ("append_if_unchanged", 2)),
    ),
)


def triples() -> dict[str, Meeting | None]:
    """Return the races by the names of their calls. None: the port lacks one of the calls."""
    known = {call.name for call in calls_of_port()} | {"tick"}
    return {
        name: Meeting(setting, tuple(Move(*move) for move in moves))
        if {method for method, _ in moves} <= known
        else None
        for name, setting, moves in _NAMED
    }
