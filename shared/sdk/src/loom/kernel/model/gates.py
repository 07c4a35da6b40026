"""Feature gates. Older versions would destroy a new feature's data, so it is off until all processes know it (I56)."""

from __future__ import annotations

REDRIVES = "redrives"
"""Delayed retries of contended resumes, stored as timers. An older timers service would treat them as normal timers."""

REPLAY_2 = "replay-2"
"""New executions use the second set of replay rules, which older workers don't know."""

REPLAY_3 = "replay-3"
"""New executions use the third set of replay rules."""

REPLAY_4 = "replay-4"
"""New executions use the fourth set of replay rules. Older event stores would lose `types` when they copy a value."""

REPLAY_5 = "replay-5"
"""Logs may get the events of number 5. Older event stores would take them for answers to a park, and ignore `rules`."""

REPLAY_6 = "replay-6"
"""Steps may have a rate. Older event stores have no permits, and would take its event for the answer to a park."""

REPLAY_7 = "replay-7"
"""New executions use the seventh set of replay rules, and any log may get its events, which older services misread."""

REPLAY_8 = "replay-8"
"""New executions use the eighth set of replay rules. Older event stores wouldn't count their debts."""

REPLAY_9 = "replay-9"
"""New executions use the ninth set of replay rules, which older workers don't know."""

POLICIES = "workflow-policies"
"""Policies of workflows, and a stored default. An older retention service doesn't know them."""

FLOW_CONTROL = "flow-control"
"""Groups, priorities, limits and paused queues. Older event stores would start a next run without its group."""

SCHEDULES = "schedules"
"""Schedules can be set. An older timers service would never fire them."""

SHARDS = "shards"
"""A database can be split. An older event store would answer reads from the rows that a split leaves behind."""

FEATURES: tuple[str, ...] = tuple(
    sorted(
        (
            REDRIVES,
            REPLAY_2,
            REPLAY_3,
            REPLAY_4,
            REPLAY_5,
            REPLAY_6,
            REPLAY_7,
            REPLAY_8,
            REPLAY_9,
            POLICIES,
            FLOW_CONTROL,
            SCHEDULES,
            SHARDS,
        )
    )
)
"""All gates that this version knows. In a new database they are on. An upgrade turns none on."""


def replay_of(features: tuple[str, ...]) -> int:
    """Return the number of the `ReplayRules` for a new log while these features are on."""
    if {REPLAY_4, REPLAY_5, REPLAY_6, REPLAY_7}.issubset(features):
        return 7 if REPLAY_8 not in features else 9 if REPLAY_9 in features else 8
    if REPLAY_4 in features:
        return 4
    if REPLAY_3 in features:
        return 3
    return 2 if REPLAY_2 in features else 1


def why_outdated(worker: str, replay: int | None, features: tuple[str, ...]) -> str | None:
    """Return why a worker with these replay rules gets no new executions, or None. Later versions' gates count, too."""
    needed = replay_of(features)
    while needed >= 7 and f"replay-{needed + 1}" in features:
        needed += 1
    if replay is None or replay >= needed:
        return None
    return (
        f"worker {worker} gets no new executions, because they have the replay rules {needed}, and it only knows "
        f"{replay}: upgrade Loom in that worker"
    )


NODE_LIVE_MS = 30_000  # a process counts as running for this long after its last heartbeat
NODE_KEPT_MS = 600_000  # and is listed for this long
