"""The REST API of retention: policies and sweeps."""

from __future__ import annotations

import logging
from dataclasses import asdict, replace
from typing import Any

from loom.retention import paths
from loom.retention.policies import INHERIT, PolicyTable, ReadPolicies, RemovePolicy, RetentionPolicy, WritePolicy
from loom.retention.sweeps import ReadSweeps, Report, Reports, SweepNow
from loom_retention.catalogue import Catalogue
from loom_retention.policy import list_warnings, read_times
from loom_retention.sweep import SweepSchedule
from loom_servicekit.api.routes import Route, routes_of
from loom_servicekit.api.schemas import schemas_of

log = logging.getLogger(__name__)

_TIME = rf"^({INHERIT}|([0-9]{{1,9}}(\.[0-9]+)?(ms|s|m|h|d)){{1,5}})$"


def routes(catalogue: Catalogue, schedule: SweepSchedule, default: RetentionPolicy) -> tuple[Route, ...]:
    """Return the routes of retention."""
    handlers = _Handlers(catalogue, schedule, default)
    return routes_of(
        "retention",
        {
            paths.READ_POLICIES: handlers.read_policies,
            paths.WRITE_POLICY: handlers.write_policy,
            paths.REMOVE_POLICY: handlers.remove_policy,
            paths.READ_SWEEPS: handlers.read_sweeps,
            paths.SWEEP: handlers.sweep,
        },
    )


def describe_bodies(default: RetentionPolicy) -> dict[str, Any]:
    """Return the schemas of the routes.

    Generated clients may also send a RetentionPolicy, and fill in its defaults. So these must be the service's own.
    """
    schemas = schemas_of(paths.PATHS)
    for name, ms in asdict(default).items():
        schemas["RetentionPolicy"]["properties"][name]["default"] = ms
        for form in schemas["OwnPolicy"]["properties"][name]["anyOf"]:
            if form["type"] == "string":
                form["pattern"] = _TIME
    forms = [{"$ref": f"#/components/schemas/{name}"} for name in ("OwnPolicy", "RetentionPolicy")]
    members = schemas["WritePolicy"]["properties"]
    members["keep"] = {"anyOf": forms, "description": members["keep"]["description"]}
    return schemas


class _Handlers:
    """The handler of each call."""

    def __init__(self, catalogue: Catalogue, schedule: SweepSchedule, default: RetentionPolicy) -> None:
        self._catalogue = catalogue
        self._schedule = schedule
        self._default = default

    async def read_policies(self, call: ReadPolicies | None = None) -> PolicyTable:
        policies = await self._catalogue.read_policies(self._default)
        return PolicyTable(
            default=policies.default,
            namespaces=policies.by_namespace,
            inherited=policies.inherited,
            warnings=tuple(list_warnings(policies)),
        )

    async def write_policy(self, call: WritePolicy) -> PolicyTable:
        own = read_times(call.keep)
        inherited = asdict(self._default).keys() - own.keys()
        await self._catalogue.write_policy(call.namespace, replace(self._default, **own), inherited)
        table = await self.read_policies()
        for warning in table.warnings:
            log.warning(warning)
        return table

    async def remove_policy(self, call: RemovePolicy) -> PolicyTable:
        await self._catalogue.remove_policy(call.namespace)
        return await self.read_policies()

    async def read_sweeps(self, call: ReadSweeps) -> Reports:
        return Reports(items=await self._catalogue.read_sweeps(call.limit))

    async def sweep(self, call: SweepNow) -> Report:
        return await self._schedule.sweep(dry_run=call.dry_run)
