"""The REST API of retention: policies, sweeps and archived logs."""

from __future__ import annotations

from loom_retention import calls as c
from loom_retention.catalogue import Catalogue
from loom_retention.policy import RetentionPolicy
from loom_retention.reports import Report
from loom_retention.sweep import SweepSchedule
from loom_servicekit.api.routes import Route, routes_of


def routes(catalogue: Catalogue, schedule: SweepSchedule, default: RetentionPolicy) -> tuple[Route, ...]:
    """Return the routes of retention."""
    handlers = _Handlers(catalogue, schedule, default)
    return routes_of(
        "retention",
        {
            c.READ_POLICIES: handlers.read_policies,
            c.WRITE_POLICY: handlers.write_policy,
            c.REMOVE_POLICY: handlers.remove_policy,
            c.READ_SWEEPS: handlers.read_sweeps,
            c.SWEEP: handlers.sweep,
            c.READ_ARCHIVES: handlers.read_archives,
        },
    )


class _Handlers:
    """The handler of each call."""

    def __init__(self, catalogue: Catalogue, schedule: SweepSchedule, default: RetentionPolicy) -> None:
        self._catalogue = catalogue
        self._schedule = schedule
        self._default = default

    async def read_policies(self, call: c.ReadPolicies | None = None) -> c.PolicyTable:
        policies = await self._catalogue.read_policies(self._default)
        return c.PolicyTable(default=policies.default, namespaces=policies.by_namespace)

    async def write_policy(self, call: c.WritePolicy) -> c.PolicyTable:
        await self._catalogue.write_policy(call.namespace, call.keep)
        return await self.read_policies()

    async def remove_policy(self, call: c.RemovePolicy) -> c.PolicyTable:
        await self._catalogue.remove_policy(call.namespace)
        return await self.read_policies()

    async def read_sweeps(self, call: c.ReadSweeps) -> c.Reports:
        return c.Reports(items=await self._catalogue.read_sweeps(call.limit))

    async def sweep(self, call: c.SweepNow) -> Report:
        return await self._schedule.sweep(dry_run=call.dry_run)

    async def read_archives(self, call: c.ReadArchives) -> c.Manifests:
        return c.Manifests(items=await self._catalogue.read_archives(call.namespace, call.execution_id))
