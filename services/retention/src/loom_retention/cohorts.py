"""Cohorts: the ended executions of one workflow with one final status. One rule applies to each cohort."""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import dataclass, replace

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.stores.event_store import EventStore
from loom_retention.policy import Policies, Rule, Target


@dataclass(frozen=True, slots=True)
class Cohort:
    """A cohort that isn't empty. `oldest_at`: when its first execution ended."""

    namespace: Namespace
    workflow: str
    ending: Status
    oldest_at: Instant

    def rule_in(self, policies: Policies) -> Rule:
        return policies.rule_of(Target(self.namespace, self.workflow), self.ending)

    def list_ended(self, before: Instant, *, postponed: bool) -> c.ListEnded:
        """Return the call for the first page of its executions that ended before this time."""
        return c.ListEnded(
            namespace=self.namespace,
            workflow=self.workflow,
            status=self.ending,
            ended_before=before,
            postponed=postponed,
        )

    def count_ended(self, before: Instant) -> c.CountEnded:
        return c.CountEnded(namespace=self.namespace, workflow=self.workflow, status=self.ending, ended_before=before)


async def read_cohorts(store: EventStore, only: str | None = None) -> AsyncIterator[Cohort]:
    """Yield the cohorts of all namespaces, or of `only` one."""
    for namespace in (await store.ask(c.ListNamespaces())).items if only is None else [Namespace(only)]:
        call = c.ListEndedWorkflows(namespace=namespace)
        while workflows := (await store.ask(call)).items:
            for each in workflows:
                for ending, at in each.oldest_at.items():
                    yield Cohort(namespace, each.workflow, Status(ending), at)
            call = replace(call, after=workflows[-1].workflow)


def ask_next_page(call: c.ListEnded, page: c.Candidates) -> c.ListEnded | None:
    """Return the call for the next page, or None after the last."""
    if page.after is None:
        return None
    return replace(call, ended_since=Instant(page.items[-1].head.ended_at or 0), after=page.after)
