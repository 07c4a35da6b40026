"""Checks of the database: its URL and version, the services' role, the pooler, open snapshots and the schemas."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from loom.errors import StoreUnavailable
from loom_cli.commands.doctor.checks.findings import Finding, ok, skip, warn, wrong
from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_embedded.schemas import SCHEMAS
from loom_servicekit.database.inspection import DURABILITY, Inspection, OpenSnapshot, inspect_database
from loom_servicekit.database.migrations import RESTORE_AGAIN, Record, migrations_of, why_different
from loom_servicekit.database.postgres import STALE_READS, USE_PRIMARY
from loom_servicekit.database.roles import ROLE_SETTINGS
from loom_servicekit.database.sqlite import NEWER, why_too_old
from loom_servicekit.settings import Pooler

OLDEST_POSTGRES = 15
OLD_SNAPSHOT_TRANSACTIONS = 10_000
OLD_SNAPSHOT_S = 300


async def check_database(settings: DoctorSettings) -> list[Finding]:
    """Check the database with the connection settings of the services."""
    if settings.db_url is None:
        skipped = skip("database", "no URL is set", "set LOOM_DB_URL or --db-url to the URL the services use")
        return [skipped, *_check_sqlite()]
    try:
        inspection = await inspect_database(settings.db_url, SCHEMAS)
    except StoreUnavailable as error:
        found, _, fix = error.detail.partition(": ")
        return [wrong("database", found, fix)]
    return [
        _check_version(inspection.version),
        _check_durability(inspection),
        *_check_role(inspection),
        _check_pooler(inspection, settings.db_pooler),
        *([warn("standby", STALE_READS, USE_PRIMARY)] if inspection.reads_standby else []),
        _check_snapshot(inspection.oldest_snapshot),
        *_check_schemas(inspection.record, inspection.lost_keys),
    ]


async def check_embedded_database(url: str) -> list[Finding]:
    """Check the database of the library. Only warn, because it may be the application's, with its role and pooler."""
    try:
        inspection = await inspect_database(url, ())
    except StoreUnavailable as error:
        found, _, fix = error.detail.partition(": ")
        return [warn("database", found, fix)]
    return [
        ok("database", f"Postgres {inspection.version}"),
        _check_durability(inspection),
        *([warn("standby", STALE_READS, USE_PRIMARY)] if inspection.reads_standby else []),
        _check_snapshot(inspection.oldest_snapshot),
    ]


def _check_sqlite() -> Iterator[Finding]:
    """Only warn, because the services may run on another machine or on Postgres."""
    if reason := why_too_old():
        yield warn("sqlite", reason, NEWER)


def _check_version(version: int) -> Finding:
    if version < OLDEST_POSTGRES:
        return wrong("database", f"Postgres {version}", f"upgrade to Postgres {OLDEST_POSTGRES} or later")
    return ok("database", f"Postgres {version}")


def _check_durability(inspection: Inspection) -> Finding:
    """Only warn, because a server for tests may do without."""
    if off := ", ".join(f"{name}=off" for name in DURABILITY if inspection.settings[name] == "off"):
        found = f"{off}, so a power failure can lose acknowledged writes"
        return warn("durability", found, "set each to on in the server's configuration")
    return ok("durability", "fsync and full_page_writes are on")


def _check_role(inspection: Inspection) -> Iterator[Finding]:
    for name, wanted in ROLE_SETTINGS.items():
        found = inspection.settings[name]
        if found == wanted:
            yield ok(name, found)
        else:
            yield wrong(name, f"{found}, not {wanted}", "run `loom migrate`, then restart the services")


def _check_pooler(inspection: Inspection, pooler: Pooler) -> Finding:
    if inspection.keeps_statements or pooler == "transaction":
        return ok("pooler", f"works with LOOM_DB_POOLER={pooler}")
    return wrong(
        "pooler",
        "it uses another connection for each transaction, so prepared statements are lost",
        "set LOOM_DB_POOLER=transaction for event-store, timers and retention",
    )


def _check_snapshot(oldest: OpenSnapshot | None) -> Finding:
    """Only warn, because it may be a backup's."""
    if oldest is None:
        return ok("oldest snapshot", "none is open")
    since = "" if oldest.open_s is None else f" and {oldest.open_s:.0f} s"
    found = f"{oldest.age:,} transactions{since} old, held by {oldest.holder}"
    if oldest.age <= OLD_SNAPSHOT_TRANSACTIONS and (oldest.open_s or 0) <= OLD_SNAPSHOT_S:
        return ok("oldest snapshot", found)
    fix = (
        "let it finish or end it, because claims get slower while it is open: "
        "see `loom docs operate/postgres#long-snapshots`"
    )
    return warn("oldest snapshot", found, fix)


def _check_schemas(record: Record | None, lost_keys: Mapping[str, str]) -> Iterator[Finding]:
    if record is None:
        yield wrong("rights", "this role may not read Loom's tables", "run `loom migrate --application ROLE` for it")
        return
    for schema in SCHEMAS:
        check, needed = f"schema {schema.name}", len(migrations_of(schema))
        found = max(record.get(schema.name, ()), default=0)
        if reason := why_different(schema, record):
            yield wrong(check, reason, "see `loom docs operate/upgrading`")
        elif schema.name in lost_keys:
            yield wrong(check, lost_keys[schema.name], RESTORE_AGAIN)
        elif found == needed:
            yield ok(check, f"at migration {found}")
        elif found < needed:
            yield wrong(check, f"at migration {found} of {needed}", "run `loom migrate`")
        else:
            yield wrong(
                check, f"at migration {found}, but this version only knows {needed}", "use the newer version of Loom"
            )
