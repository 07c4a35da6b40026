"""The schedule of faults: a pure function of the seed. A storm uses as much of it as it needs."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from random import Random
from typing import Literal

SERVICES = ("event-store", "supervisor", "timers", "retention")
ROLES = (*SERVICES, "worker")
SERVERS = ("postgres", "kafka")
REPLICAS = 2

Act = Literal["kill", "freeze", "restart"]


@dataclass(frozen=True, slots=True)
class Lane:
    """The faults of one role, one after another: `kills` and `freezes` spread over a form's length, then repeated.

    `freeze_s` is longer than the role's leases: a worker's lease or a service's leader leases.
    """

    role: str
    kills: int
    freezes: int
    freeze_s: float


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault that begins at `at_s`. The process stays killed or suspended for `for_s` seconds."""

    at_s: float
    role: str
    number: int  # number of the replica; 0 if there is only one
    act: Act
    for_s: float

    @property
    def target(self) -> str:
        return f"{self.role}-{self.number}" if self.number else self.role


def faults_of(seed: int, lane: Lane, length_s: float) -> Iterator[Fault]:
    """Yield the lane's faults forever, in order of time. They depend only on the seed, not on other lanes."""
    random = Random(f"{seed} {lane.role}")
    round_s = 0.0
    while lane.kills + lane.freezes:
        yield from _round(random, lane, round_s, length_s)
        round_s += length_s


def _round(random: Random, lane: Lane, begin_s: float, length_s: float) -> Iterator[Fault]:
    acts: list[Act] = ["restart"] * lane.kills if lane.role in SERVERS else ["kill"] * lane.kills
    acts += ["freeze"] * lane.freezes
    random.shuffle(acts)
    gap_s = max(1.0, length_s - lane.freezes * lane.freeze_s) / max(1, len(acts))
    at_s, turn = begin_s, random.randrange(REPLICAS)
    for number, act in enumerate(acts):
        at_s += gap_s * random.uniform(0.4, 0.9)
        replica = 0 if lane.role in SERVERS else 1 + (turn + number) % REPLICAS
        yield Fault(at_s, lane.role, replica, act, lane.freeze_s if act == "freeze" else random.uniform(0.1, 1.0))
        at_s += lane.freeze_s if act == "freeze" else 0
