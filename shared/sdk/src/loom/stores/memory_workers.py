"""The lists of workflows and workers in the memory store, from its versions, polls and descriptions."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import asdict
from itertools import groupby

from loom.ids import Instant, Namespace, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.model.clock_jumps import AHEAD_MS
from loom.kernel.model.heads import Head

Version = tuple[Namespace, str, str, str]
"""A namespace, a queue, a workflow and its version."""
Polls = Mapping[tuple[Namespace, str, str, bool, str], tuple[Instant, int | None]]
"""The time and the `replay` of the last poll, by namespace, queue, `name@version`, `quarantined` and owner."""


def list_known(
    versions: Mapping[Version, Instant],
    polls: Polls,
    descriptions: Mapping[Version, c.WorkflowDescription],
    rollouts: Mapping[tuple[Namespace, str, str], c.Rollout],
    call: c.ListWorkflows,
    since: Instant,
) -> tuple[c.KnownWorkflow, ...]:
    """Return everything that `View.workflows` has for the call."""
    # The versions that an operator has chosen come first, and are listed even without a worker.
    ranks = {(*address, each.current): 2 for address, each in rollouts.items()}
    ranks |= {(*address, each.candidate): 1 for address, each in rollouts.items() if each.candidate}
    versions = {**dict.fromkeys(ranks, Instant(0)), **versions}

    wanted = (call.namespace, call.queue, call.workflow, call.code_version)
    chosen = [key for key in versions if all(want in (None, part) for want, part in zip(wanted, key, strict=True))]
    polled_at = {key: _read_last_poll(polls, key) for key in chosen}
    live = {key for key in chosen if (polled_at[key] or 0) > since or key in ranks}

    # A start gets the first version of its workflow. Among those that appeared together, "10" is newer than "9".
    chosen.sort(key=lambda key: (ranks.get(key, 0), key in live, versions[key], len(key[3]), key[3]), reverse=True)
    chosen.sort(key=lambda key: (key[2], key[1]))  # by workflow and queue
    listed = []
    for _, (current, *others) in groupby(chosen, key=lambda key: key[:3]):
        listed.append(current)  # also without a worker, so that a start during an outage still has a version
        listed += [key for key in others if key in live]
    return tuple(_build_item(key, polled_at[key], descriptions.get(key), rollouts.get(key[:3])) for key in listed)


def list_polling(
    polls: Polls, owned: Iterable[Head], call: c.ListWorkers, now: Instant, span_ms: int
) -> tuple[c.KnownWorker, ...]:
    """Return everything that `View.workers` has for the call. `owned`: the namespace's heads with a lease."""
    running = Counter((head.queue, head.owner) for head in owned)
    times = defaultdict[tuple[str, str], dict[str, Instant]](dict)
    replays: dict[tuple[str, str], int | None] = {}
    for (namespace, queue, workflow, quarantined, owner), (seen, replay) in polls.items():
        if namespace == call.namespace and call.queue in (None, queue) and not quarantined:
            times[queue, owner][workflow] = seen
            replays[queue, owner] = replay
    workers = []
    for (queue, owner), polled in sorted(times.items()):
        count = running[queue, owner]
        # A poll from before the clock was set back proves nothing without a lease.
        last = {key: at for key, at in polled.items() if count or at <= now + AHEAD_MS}
        # A full worker may not poll for a long time. Its leases show that it lives.
        since = (max(last.values()) if count else now) - span_ms
        if found := [at for key, at in last.items() if at > since and call.workflow_key in (None, key)]:
            workers.append(
                c.KnownWorker(
                    queue=queue,
                    owner=owner,
                    workflows=len(found),
                    polled_at=max(found),
                    running=count,
                    replay=replays[queue, owner],
                )
            )
    return tuple(workers)


def _read_last_poll(polls: Polls, version: Version) -> Instant | None:
    polled = (*version[:2], str(WorkflowKey(*version[2:])), False)
    return max((seen for key, (seen, _) in polls.items() if key[:4] == polled), default=None)


def _build_item(
    version: Version, polled_at: Instant | None, item: c.WorkflowDescription | None, rollout: c.Rollout | None
) -> c.KnownWorkflow:
    item = item or c.WorkflowDescription(workflow=version[2], code_version=version[3])
    percent = None if rollout is None else rollout.percent_of(version[3])
    return c.KnownWorkflow(**asdict(item), queue=version[1], polled_at=polled_at, percent=percent)
