"""Retention's tables in SQL, with the same statements for SQLite and Postgres."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict

from pydantic import TypeAdapter

from loom.ids import Namespace
from loom.kernel.forms import GREATEST
from loom.kernel.raw_json import encode
from loom.old_spellings import respell_record
from loom.retention.policies import RetentionPolicy
from loom.retention.sweeps import Report
from loom_retention.archive.catalogue import ArchiveCatalogue
from loom_retention.policy import Policies
from loom_servicekit.database.tables import Tables

SWEEPS_KEPT = 100

_report: TypeAdapter[Report] = TypeAdapter(Report)


class SqlCatalogue:
    """A `Catalogue` in SQL. It keeps the reports of the newest SWEEPS_KEPT sweeps.

    A policy stores an inherited time as a string, with the default's milliseconds at that moment. An older release
    reads the string as a number. If the time were left out, that release would delete by its built-in default.
    """

    def __init__(self, tables: Tables) -> None:
        self._tables = tables
        self.archives = ArchiveCatalogue(tables)

    async def read_policies(self, default: RetentionPolicy) -> Policies:
        rows = await self._tables.read("read_policies")
        by_namespace, inherited = {}, {}
        for row in rows:
            times = json.loads(row["keep"])
            followed = {name: getattr(default, name) for name, ms in times.items() if isinstance(ms, str)}
            by_namespace[row["namespace"]] = RetentionPolicy(**times | followed)
            inherited[row["namespace"]] = tuple(followed)
        return Policies(default=default, by_namespace=by_namespace, inherited=inherited)

    async def write_policy(self, namespace: Namespace, keep: RetentionPolicy, inherited: Collection[str] = ()) -> None:
        times = asdict(keep)
        times |= {name: str(GREATEST if times[name] is None else times[name]) for name in inherited}
        await self._tables.write(("write_policy", {"namespace": namespace, "keep": encode(times)}))

    async def remove_policy(self, namespace: Namespace) -> None:
        await self._tables.write(("remove_policy", {"namespace": namespace}))

    async def write_sweep(self, report: Report) -> None:
        row = {"started_at": report.started_at, "dry_run": report.dry_run, "report": encode(report)}
        await self._tables.write(("write_sweep", row), ("trim_sweeps", {"kept": SWEEPS_KEPT}))

    async def read_sweeps(self, limit: int) -> tuple[Report, ...]:
        rows = await self._tables.read("read_sweeps", limit=limit)
        return tuple(_report.validate_json(respell_record(row["report"])) for row in rows)
