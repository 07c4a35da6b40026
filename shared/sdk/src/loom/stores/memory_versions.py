"""The part of the store in memory that has the versions of workflows, and the rollouts."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, MutableMapping

from loom.ids import Instant, Namespace, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.model.clock_jumps import AHEAD_MS
from loom.kernel.model.events import Event, read_start
from loom.kernel.model.heads import Head, Status
from loom.kernel.rollouts.rows import SentVersion, VersionCount
from loom.kernel.store.change import WriteDescription, WriteRollout
from loom.stores.memory_workers import Polls, Version, list_known


class VersionRows:
    """These tables as dicts, with their methods of the kernel's views. `Rows` inherits them."""

    heads: MutableMapping[int, Head]
    log: dict[int, list[Event]]
    schedule_rows: dict[tuple[Namespace, str], c.ScheduleState]
    now: Callable[[], Instant]

    def __init__(self) -> None:
        super().__init__()
        self.polls: dict[tuple[Namespace, str, str, bool, str], tuple[Instant, int | None]] = {}
        self.versions: dict[Version, Instant] = {}  # when the first worker polled for it
        self.descriptions: dict[Version, c.WorkflowDescription] = {}
        self.rollouts: dict[tuple[Namespace, str, str], c.Rollout] = {}

    def list_past_polls(self) -> Polls:
        """Return the polls, without those from before the clock was set back."""
        ahead_at = self.now() + AHEAD_MS
        return {key: poll for key, poll in self.polls.items() if poll[0] <= ahead_at}

    def rollout(self, namespace: Namespace, queue: str, workflow: str, since: Instant) -> c.Rollout:
        if chosen := self.rollouts.get((namespace, queue, workflow)):
            return chosen
        polls = self.list_past_polls()
        live = {key[2] for key, (seen, _) in polls.items() if key[:2] == (namespace, queue) and seen > since}
        found = (
            (str(WorkflowKey(workflow, version)) in live, first_seen_at, len(version), version)
            for (*address, version), first_seen_at in self.versions.items()
            if address == [namespace, queue, workflow]
        )
        return c.Rollout(current=max(found, default=(False, 0, 0, "0"))[-1])

    def workflows(self, call: c.ListWorkflows, since: Instant, skipped: int, limit: int) -> tuple[c.KnownWorkflow, ...]:
        known = list_known(self.versions, self.list_past_polls(), self.descriptions, self.rollouts, call, since)
        return known[skipped : skipped + limit]

    def version_counts(self, call: c.ReadRollout, status: Status, limit: int) -> tuple[VersionCount, ...]:
        found = [head for head in self._list_runs(call) if head.status is status and head.rerun_as is None][-limit:]
        counts = Counter((head.queue, head.code_version) for head in found)
        blocked = Counter((head.queue, head.code_version) for head in found if head.display_status == "blocked")
        return tuple(VersionCount(*key, count, blocked[key]) for key, count in counts.items())

    def sent_versions(
        self, call: c.ReadRollout, status: Status, since: Instant, limit: int, each: int
    ) -> tuple[SentVersion, ...]:
        newest = [head for head in self._list_runs(call) if head.status is status][-limit:]
        seen: Counter[str] = Counter()
        times: defaultdict[tuple[str, bool], list[Instant]] = defaultdict(list)
        for head in reversed(newest):
            is_started = head.link == 1 and head.rerun_of is None
            if not is_started or head.queue != call.queue or head.created_at <= since:
                continue
            seen[head.code_version] += 1
            start = read_start(next(iter(self.log[head.row_id]), None))
            if seen[head.code_version] <= each and start.get("code_version") and "by_name" not in start:
                times[start.get("sent_version", start["code_version"]), "sent_version" in start].append(head.created_at)
        return tuple(SentVersion(*key, len(found), max(found)) for key, found in times.items())

    def indebted_versions(self, call: c.ReadRollout) -> tuple[str, ...]:
        return tuple(head.code_version for head in self._list_runs(call) if head.queue == call.queue and head.debt_list)

    def scheduled_versions(self, call: c.ReadRollout) -> tuple[str, ...]:
        starts = (row.start for row in self.schedule_rows.values() if row.namespace == call.namespace)
        own = (start for start in starts if (start.queue, start.workflow) == (call.queue, call.workflow))
        return tuple(start.code_version for start in own if start.code_version)

    def _list_runs(self, call: c.ReadRollout) -> list[Head]:
        wanted = (call.namespace, call.workflow)
        return [head for _, head in sorted(self.heads.items()) if (head.namespace, head.workflow) == wanted]

    def apply_to_versions(self, write: WriteDescription | WriteRollout) -> None:
        """Write a description or a rollout, or remove a rollout."""
        if isinstance(write, WriteDescription):
            self.descriptions[write.namespace, write.queue, write.item.workflow, write.item.code_version] = write.item
        elif write.rollout is None:
            del self.rollouts[write.namespace, write.queue, write.workflow]
        else:
            self.rollouts[write.namespace, write.queue, write.workflow] = write.rollout
