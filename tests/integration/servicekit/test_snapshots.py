"""The oldest open snapshot, as the services' role sees it: in `loom doctor` and as a metric."""

import json
from io import StringIO

import asyncpg
import pytest

from loom import metrics
from loom_cli.commands.doctor.checks import database as checks
from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_cli.frame.command import connect
from loom_cli.running import run
from loom_embedded.schemas import SCHEMAS
from loom_event_store.monitoring.gauges import GAUGES, Gauges
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.migrations import APPLICATION, migrate
from loom_servicekit.database.roles import ROLE_SETTINGS
from tests.fixtures.postgres import initialised_folder, started_postgres

DUMP = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT"
WRITES = "DO $$ BEGIN FOR i IN 1..10001 LOOP PERFORM pg_current_xact_id(); COMMIT; END LOOP; END $$"


@pytest.fixture(scope="module")
def server():
    """Start a server of its own, because transactions of other tests would count."""
    with initialised_folder() as template, started_postgres(template) as server:
        yield server


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("database", "statements", "counts"),
    [
        ("postgres", DUMP, True),
        ("template1", DUMP, False),
        ("template1", "BEGIN; SELECT pg_current_xact_id()", True),
    ],
)
async def test_an_old_snapshot_of_another_role_is_reported_until_it_ends(server, database, statements, counts):
    """One that only reads another database costs nothing."""
    await migrate(server.url, SCHEMAS)
    url = server.database_url("postgres", APPLICATION)
    store = await PostgresEventStore.open(url)
    holder = await asyncpg.connect(server.database_url(database), server_settings={"application_name": "pg_dump"})

    async def report():
        await Gauges(store).read()
        (age,) = metrics.DB_SNAPSHOT_AGE.series().values()
        findings = await checks.check_database(DoctorSettings(db_url=url))
        return age, next(finding for finding in findings if finding.check == "oldest snapshot")

    try:
        await holder.execute(statements)
        await server.execute(WRITES)
        age, finding = await report()
        assert (age > 10_000, finding.verdict) == ((True, "warning") if counts else (False, "ok"))
        assert (f"pg_dump (process {holder.get_server_pid()} of the role postgres)" in finding.found) == counts

        await holder.execute("COMMIT")
        age, finding = await report()
        assert (age, finding.verdict) == (0, "ok")
    finally:
        await holder.close()
        await store.close()
        for gauge in GAUGES:
            gauge.clear()


async def test_a_role_that_may_read_the_time_is_warned_by_that(server, monkeypatch):
    """On a quiet server, few transactions pass."""
    monkeypatch.setattr(checks, "OLD_SNAPSHOT_S", 0)
    holder = await asyncpg.connect(server.url)
    await holder.execute(DUMP)

    findings = await checks.check_database(DoctorSettings(db_url=server.url))

    await holder.close()
    (finding,) = (finding for finding in findings if finding.check == "oldest snapshot")
    assert (finding.verdict, " s old, held by a session" in finding.found) == ("warning", True)


async def test_plain_doctor_warns_of_a_snapshot_in_the_database_of_the_library(server, monkeypatch):
    """The application's role lacks the settings of the services, which is no fault."""
    monkeypatch.setattr(checks, "OLD_SNAPSHOT_S", 0)
    monkeypatch.delenv("LOOM_DB_URL", raising=False)
    monkeypatch.setenv("LOOM_URL", server.url)
    await migrate(server.url, SCHEMAS)
    holder, printed = await asyncpg.connect(server.url), StringIO()
    await holder.execute(DUMP)

    await run(["doctor", "--json"], connect, printed, StringIO())

    await holder.close()
    verdicts = {finding["check"]: finding["verdict"] for finding in json.loads(printed.getvalue())["checks"]}
    assert verdicts["database"] == "ok"
    assert verdicts["oldest snapshot"] == "warning"
    assert not verdicts.keys() & {"pooler", *ROLE_SETTINGS}
