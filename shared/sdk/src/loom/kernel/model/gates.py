"""Feature gates. Older versions would destroy a new feature's data, so it is off until all processes know it (I56)."""

from __future__ import annotations

from collections.abc import Collection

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

REPLAY_10 = "replay-10"
"""New executions use the tenth set of replay rules, and calls may have the members that 0.5.0 doesn't know."""

REPLAY_11 = "replay-11"
"""New executions use the eleventh set of replay rules, and calls may have the members that 0.6.0 doesn't know."""

REPLAY_12 = "replay-12"
"""New executions use the twelfth set of replay rules, which older workers don't know."""

UNAWAITED_STEPS = "unawaited-steps"
"""New runs wait for the steps that their function has never awaited. A program of 0.3.0 may have an endless one.

This gate protects programs, not data. So it may be on beside services of 0.4.0, which never see its name.
"""

POLICIES = "workflow-policies"
"""Policies of workflows, and a stored default. An older retention service doesn't know them."""

FLOW_CONTROL = "flow-control"
"""Groups, priorities, limits and paused queues. Older event stores would start a next run without its group."""

SCHEDULES = "schedules"
"""Schedules can be set. An older timers service would never fire them."""

SHARDS = "shards"
"""A database can be split. An older event store would answer reads from the rows that a split leaves behind."""

RISKS = {
    REDRIVES: "the supervisor must retry contended resumes itself",
    REPLAY_2: "the runs of a chain share their children",
    REPLAY_3: "workers make more calls than they need",
    REPLAY_4: "values of new executions may come back changed, such as a Decimal as a str",
    REPLAY_5: "approvals, requests and patches block their executions, and reruns are refused",
    REPLAY_6: "a step with a rate blocks its execution",
    REPLAY_7: "a cancel can drop the cleanups of new executions",
    REPLAY_8: "a cancel deadline or a deploy can drop an undo of a new execution, such as a refund, without a trace",
    REPLAY_9: "a deploy can change the meaning of a new execution's values, and a payment can stay unlisted",
    REPLAY_10: "reruns and rollouts lack their newest checks, and a queue can't have a total",
    REPLAY_11: "pauses, bounds of schedules and ids with colons are refused, and ctx.now() ignores delays and waits",
    REPLAY_12: "a cancel can miss the children that follow a caught timeout, and can drop a task's cleanup",
    POLICIES: "retention policies of workflows can't be set",
    FLOW_CONTROL: "groups, priorities and limits are refused",
    SCHEDULES: "schedules can't be set",
    SHARDS: "the database can't be split",
}
"""The gates that end an upgrade, each with the consequence of leaving it off."""

FEATURES: tuple[str, ...] = tuple(sorted((*RISKS, UNAWAITED_STEPS)))
"""All gates that this version knows. In a new database they are on. No migration turns one on."""


def list_pending(features: Collection[str], kept_off: Collection[str]) -> tuple[str, ...]:
    """Return the gates that an upgrade has left off, and on which no operator has decided."""
    return tuple(name for name in RISKS if name not in features and name not in kept_off)


def describe_risk(name: str) -> str:
    """Return a sentence about a pending gate."""
    return f"the feature gate {name} is still off, so {RISKS[name]}"


def replay_of(features: tuple[str, ...]) -> int:
    """Return the number of the `ReplayRules` for a new log while these features are on."""
    if {REPLAY_4, REPLAY_5, REPLAY_6, REPLAY_7}.issubset(features):
        # From here on, each set of rules builds on the one before.
        if REPLAY_8 not in features:
            return 7
        if REPLAY_9 not in features:
            return 8
        if REPLAY_10 not in features:
            return 9
        if REPLAY_11 not in features:
            return 10
        if REPLAY_12 not in features:
            return 11
        return 12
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
