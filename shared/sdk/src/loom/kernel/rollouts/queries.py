"""The report of a rollout: the workers and executions of each version, and whether the version is still needed."""

from __future__ import annotations

from collections import Counter, defaultdict

from loom.ids import Instant, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.explain.queries import POLL_SEEN_MS
from loom.kernel.model.heads import Status
from loom.kernel.model.store_limits import Limits
from loom.kernel.rollouts.pinned import list_pinned
from loom.kernel.rollouts.rows import RolloutView
from loom.kernel.rules.start import VERSION_SEEN_MS, read_rollout
from loom.kernel.store.view import View

COUNTED = 10_000  # of each status; an index by version would slow down every write
COUNTED_THOROUGHLY = 1_000_000
VERSIONS_MAX = 100
WORKERS_MAX = 1_000

COUNTS = ("open", "pending", "blocked", "failed", "completed")
_COUNTS_OF = {
    Status.PENDING: ("open", "pending"),
    Status.RUNNING: ("open",),
    Status.PARKED: ("open", "blocked"),
    Status.FAILED: ("failed",),
    Status.COMPLETED: ("completed",),
}

OfRollout = c.SetRollout | c.RollBack | c.ReadRollout


def show_rollout(view: RolloutView, call: c.ReadRollout, limits: Limits) -> c.ShownRollout:
    """Return the versions with starts or workers, then those that are needed or have failures."""
    now = view.now()
    rollout = read_rollout(view, call.namespace, call.queue, call.workflow, now)
    listed = list_versions(view, call, Instant(now - VERSION_SEEN_MS))
    counts, more = _count(view, call)
    pinned = tuple(list_pinned(view, call, rollout, now))
    uncounted = "not all open executions were counted" if "open" in more else None
    # A version shows one reason why it is needed. The last one wins.
    needs = {each.code_version: uncounted or "recent starts are pinned to it" for each in pinned}
    needs |= dict.fromkeys(view.scheduled_versions(call), "a schedule names the version")
    needs |= dict.fromkeys(view.indebted_versions(call), "executions have debts")
    needs |= {version: "executions are open" for version in counts if counts[version]["open"]}
    needs |= {version: "gets starts" for version in listed if rollout.percent_of(version)}
    failed = [version for version in counts if counts[version]["failed"]]
    items = []
    for version in dict.fromkeys([*listed, *sorted(needs), *sorted(failed)]):
        is_in_use = version in listed or version in needs
        items.append(
            c.VersionUse(
                code_version=version,
                percent=rollout.percent_of(version),
                workers=len(list_present(view, call, version, now)) if is_in_use else 0,
                counts={name: counts[version][name] for name in COUNTS},
                needed=needs.get(version, uncounted),
            )
        )
    return c.ShownRollout(rollout=rollout, items=tuple(items), more=tuple(sorted(more)), pinned=pinned)


def _count(view: RolloutView, call: c.ReadRollout) -> tuple[dict[str, Counter[str]], set[str]]:
    """Return the counts by version, and the names of the counts that have met their limit."""
    counts = defaultdict[str, Counter[str]](Counter)
    more = set[str]()
    for status, names in _COUNTS_OF.items():
        limit = COUNTED_THOROUGHLY if call.thorough and "open" in names else COUNTED
        found = view.version_counts(call, status, limit)
        if sum(row.executions for row in found) == limit:
            more.update(names)
        for row in (row for row in found if row.queue == call.queue):
            counts[row.code_version].update(
                {name: row.blocked if name == "blocked" else row.executions for name in names}
            )
    return counts, more


def list_versions(view: View, call: OfRollout, since: Instant) -> list[str]:
    """Return the versions that get starts, then those that have had a poll since this time, the newest first."""
    own = c.ListWorkflows(namespace=call.namespace, queue=call.queue, workflow=call.workflow)
    return [known.code_version for known in view.workflows(own, since, 0, VERSIONS_MAX)]


def list_present(view: View, call: OfRollout, version: str, now: Instant) -> list[c.KnownWorker]:
    """Return the version's workers that poll, or that run an execution and may be too full to poll."""
    own = c.ListWorkers(
        namespace=call.namespace, queue=call.queue, workflow_key=str(WorkflowKey(call.workflow, version))
    )
    return list(view.workers(own, now, POLL_SEEN_MS, WORKERS_MAX))
