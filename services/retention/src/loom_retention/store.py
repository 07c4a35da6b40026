"""Retention's tables in SQL, with the same statements for SQLite and Postgres."""

from __future__ import annotations

from pydantic import TypeAdapter

from loom.ids import ExecutionId, Namespace
from loom.kernel.raw_json import encode
from loom.old_spellings import respell_record
from loom_retention.archive import Manifest
from loom_retention.policy import Policies, RetentionPolicy
from loom_retention.reports import Report
from loom_servicekit.database.tables import Tables

SWEEPS_KEPT = 100

_keep: TypeAdapter[RetentionPolicy] = TypeAdapter(RetentionPolicy)
_report: TypeAdapter[Report] = TypeAdapter(Report)
_manifest: TypeAdapter[Manifest] = TypeAdapter(Manifest)


class SqlCatalogue:
    """A `Catalogue` in SQL. It keeps the reports of the newest SWEEPS_KEPT sweeps."""

    def __init__(self, tables: Tables) -> None:
        self._tables = tables

    async def read_policies(self, default: RetentionPolicy) -> Policies:
        rows = await self._tables.read("read_policies")
        by_namespace = {row["namespace"]: _keep.validate_json(row["keep"]) for row in rows}
        return Policies(default=default, by_namespace=by_namespace)

    async def write_policy(self, namespace: Namespace, keep: RetentionPolicy) -> None:
        await self._tables.write(("write_policy", {"namespace": namespace, "keep": encode(keep)}))

    async def remove_policy(self, namespace: Namespace) -> None:
        await self._tables.write(("remove_policy", {"namespace": namespace}))

    async def write_sweep(self, report: Report) -> None:
        row = {"started_at": report.started_at, "dry_run": report.dry_run, "report": encode(report)}
        await self._tables.write(("write_sweep", row), ("trim_sweeps", {"kept": SWEEPS_KEPT}))

    async def read_sweeps(self, limit: int) -> tuple[Report, ...]:
        rows = await self._tables.read("read_sweeps", limit=limit)
        return tuple(_report.validate_json(respell_record(row["report"])) for row in rows)

    async def write_archive(self, manifest: Manifest) -> None:
        row = {
            "incarnation": int(manifest.incarnation),
            "namespace": manifest.namespace,
            "execution_id": manifest.execution_id,
            "last_seq": manifest.last_seq,
            "archived_at": manifest.archived_at,
            "manifest": encode(manifest),
        }
        await self._tables.write(("write_archive", row))

    async def read_archives(self, namespace: Namespace, execution_id: ExecutionId) -> tuple[Manifest, ...]:
        rows = await self._tables.read("read_archives", namespace=namespace, execution_id=execution_id)
        return tuple(_manifest.validate_json(respell_record(row["manifest"])) for row in rows)
