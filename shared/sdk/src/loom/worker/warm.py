"""The limits within which a worker keeps parked workflows in memory."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Warm:
    """The limits of a worker's cache of parked workflows, which can continue there without a replay.

        loom.Worker(url, [chat], warm=Warm(executions_max=10_000, bytes_max=1 << 30))

    - `executions_max`: how many workflows the worker keeps. The workflow that parked first leaves first
    - `bytes_max`: the total size of the cached workflows, estimated from their events. Data that a workflow computes
      doesn't count
    - `age_ms`: how long a workflow stays after a park. None: until the cache is full
    - `events_min`: a workflow with fewer events isn't cached and always replays, so that you notice replay bugs early

    Raises ValueError if a number is negative.
    """

    executions_max: int = 1_000
    bytes_max: int = 128 << 20
    age_ms: int | None = 600_000
    events_min: int = 32

    def __post_init__(self) -> None:
        if min(self.executions_max, self.bytes_max, self.age_ms or 0, self.events_min) < 0:
            raise ValueError(f"the limits of warm executions can't be negative: {self}")


DEFAULT_WARM = Warm()
