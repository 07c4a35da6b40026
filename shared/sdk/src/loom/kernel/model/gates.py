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
            POLICIES,
            FLOW_CONTROL,
            SCHEDULES,
            SHARDS,
        )
    )
)
"""All gates that this version knows. In a new database they are on. An upgrade turns none on."""

REPLAY = 7
"""The newest replay number. A worker only claims logs whose `Head.replay` is at most its own.

Numbers 1 to 4 and 7 are sets of rules. A log keeps its first set, or new workers would block old executions.

1: the default key of a child is `<branch>/<name>/<index>`, the same in every run of a chain.
2: it is `<branch>/<name>/<index>@<run>`, so that a later run does not get the child of an earlier one.
3: the workflow sees a cancel request where its worker recorded CANCEL_HEARD. Events of other writers have no place in
   the order of a replay, so the worker may apply an event before it is written. `ctx.gather` and `ctx.wait` take
   members one by one as they end.
4: values come back with their types (`loom.client.values`), and defaults from factories are recorded. Arguments are
   compared field by field. Messages arrive in order. A codec covers more than values.
5: adds kinds of events and changes no rule. A log only gets this number with its first such event, under any rules.
6: adds the event and the wait of a step that a rate holds, in the same way.
7: includes 4 to 6. An older log that gets one of its events gets the number, and keeps its rules.
   At an EXECUTION_RERUN with `outdated`, the workflow asks for its open approvals under new keys.
   Past times and other data with an obvious meaning raise no error (`loom.misuse`). Children get an `input_digest`.
   A rerun takes outcomes from its EXECUTION_KEPT events, and asks before it repeats one.
   A cancel request and `ctx.timeout` cancel the awaited children, and wait for their end.
   The workflow gets the input of the last EXECUTION_DEBOUNCED, if there is one.
   A run only ends after the cleanups of its cancelled tasks.
   `ctx.scheduled_at` has the zone of the first event, and a start after its `expires_at` is dropped.
   `ctx.receive_many` parks on a number of unread messages, and a STEP_COMPLETED ends its batch.
   A step may have children, which run it on another queue (`routed_steps.py`).
   Without a note, `{"base64": ...}` becomes bytes where these are expected.
   `ctx.tag` keeps the `tags` of the first event.
   A large value may be a pointer to an object in a bucket.
   A head may have budgets, which its steps reserve from and wait for.
"""


def replay_of(features: tuple[str, ...]) -> int:
    """Return the set of replay rules for a new log while these features are on."""
    if REPLAY_4 in features:
        return 7 if REPLAY_5 in features and REPLAY_6 in features and REPLAY_7 in features else 4
    if REPLAY_3 in features:
        return 3
    return 2 if REPLAY_2 in features else 1


NODE_LIVE_MS = 30_000  # a process counts as running for this long after its last heartbeat
NODE_KEPT_MS = 600_000  # and is listed for this long
