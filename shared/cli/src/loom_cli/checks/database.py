"""Checks of the database: the settings of the services' role, the connection pooler and the migrations."""

from __future__ import annotations

from collections.abc import Iterator

from loom.errors import StoreUnavailable
from loom_cli.checks.findings import Finding, ok, skip, wrong
from loom_cli.checks.settings import DoctorSettings
from loom_cli.database import SCHEMAS
from loom_servicekit.database.inspection import ROLE_SETTINGS, Inspection, inspect_database
from loom_servicekit.database.migrations import migrations_of, why_different
from loom_servicekit.settings import Pooler


async def check_database(settings: DoctorSettings) -> list[Finding]:
    """Check the database with the connection settings of the services."""
    if settings.db_url is None:
        return [skip("database", "no URL is set", "set LOOM_DB_URL or --db-url to the URL the services use")]
    try:
        inspection = await inspect_database(settings.db_url)
    except StoreUnavailable as error:
        return [wrong("database", error.detail, "check the URL, the role's password and the network connection")]
    return [*_check_role(inspection), _check_pooler(inspection, settings.db_pooler), *_check_schemas(inspection)]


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


def _check_schemas(inspection: Inspection) -> Iterator[Finding]:
    for schema in SCHEMAS:
        check, needed = f"schema {schema.name}", len(migrations_of(schema))
        found = max(inspection.record.get(schema.name, ()), default=0)
        if reason := why_different(schema, inspection.record):
            yield wrong(check, reason, "see docs/upgrading.md")
        elif found == needed:
            yield ok(check, f"at migration {found}")
        elif found < needed:
            yield wrong(check, f"at migration {found} of {needed}", "run `loom migrate`")
        else:
            yield wrong(
                check, f"at migration {found}, but this version only knows {needed}", "use the newer version of Loom"
            )
