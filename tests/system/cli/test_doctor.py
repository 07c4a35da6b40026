"""`loom doctor` finds real faults and names a fix for each."""

from __future__ import annotations

import time
from collections.abc import AsyncIterator, Iterator
from importlib.metadata import version
from pathlib import Path
from typing import Any, get_args

import asyncpg
import pytest

from loom.clock import ManualClock, SystemClock
from loom.ids import GrantSecret, Instant
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES
from loom.kernel.model.replay_rules import REPLAY
from loom.stores.surfaces import SURFACES
from loom_cli.commands.doctor.checks.exporter import check_exporter
from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_cli.commands.doctor.checks.store import intervals_of
from loom_servicekit.bus.kafka.topics import create_topics
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import ServiceName
from loom_servicekit.database.migrations import APPLICATION
from tests.fixtures.cli.processes import loom, loom_dev
from tests.fixtures.cli.shell import NAMESPACE, CommandResult, Shell
from tests.fixtures.doubles.collector import running_collector
from tests.fixtures.event_stores import EventStoreDatabase, migrated_database
from tests.fixtures.kafka import Kafka, fresh_prefix
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.postgres import Postgres

OURS = version("loom-durable")


class RunningClock(ManualClock):
    """This machine's clock, plus the offset set by a test."""

    def now(self) -> Instant:
        return Instant(SystemClock().now() + super().now())


@pytest.fixture
def shell() -> Shell:
    """Return the CLI over a new store whose clock runs."""
    return Shell(clock=RunningClock(0))


@pytest.fixture(autouse=True)
def _unset(monkeypatch: pytest.MonkeyPatch) -> None:
    """Remove settings from the environment, so that only those of the test count."""
    for name in ("LOOM_DB_URL", "LOOM_DB_POOLER", "LOOM_KAFKA_BOOTSTRAP", "OTEL_EXPORTER_OTLP_ENDPOINT"):
        monkeypatch.delenv(name, raising=False)


async def run_all_services(shell: Shell, *, without: str = "") -> None:
    """Record heartbeats of all services and runs of all leader leases, except for `without`."""
    for role in {*get_args(ServiceName)} - {without}:
        await beat(shell, role)
    for name in {*intervals_of(DoctorSettings())} - {without}:
        await run_leader_lease(shell, name)


async def beat(shell: Shell, role: str, version: str = OURS) -> None:
    """Record a heartbeat of one process."""
    await shell.store.ask(c.Heartbeat(instance=f"{role}.one", role=role, version=version, features=FEATURES))


async def run_leader_lease(shell: Shell, name: str) -> None:
    """Acquire the leader lease and record a run."""
    await shell.store.ask(c.AcquireLeadership(name=name, owner="one", term=0, ttl_ms=15_000, ran=True))


async def faults(shell: Shell, *words: str) -> dict[str, dict[str, str]]:
    """Return the faults by the name of their check. Each must have a fix, and the exit code must agree."""
    result = await shell("doctor", "--json", *words)
    found = wrong_of(result)
    assert result.exit == (1 if found else 0), result.err
    return found


def wrong_of(result: CommandResult) -> dict[str, dict[str, str]]:
    """Return the failed checks of a result by name."""
    found = {finding["check"]: finding for finding in result.document["checks"] if finding["verdict"] == "wrong"}
    assert all(finding["fix"] for finding in found.values())
    return found


# --- over REST --------------------------------------------------------------------------------------------------------


async def test_doctor_lists_skipped_checks_with_the_setting_they_need(shell: Shell) -> None:
    """A healthy installation exits with 0, and the output must not suggest that everything was checked."""
    await run_all_services(shell)

    result = await shell("doctor")

    assert result.exit == 0, result.out
    unchecked = [line for line in result.out.splitlines() if "not checked" in line]
    assert [line.split()[-1] for line in unchecked if "LOOM_DB_URL" in line or "OTEL" in line or "KAFKA" in line]
    assert len(unchecked) == 4
    assert [line for line in unchecked if line.startswith("retention") and "/v1/policies" in line]


async def test_doctor_finds_a_wrong_clock(shell: Shell) -> None:
    """Timers fire by the store's clock, and people compare it with their own."""
    await run_all_services(shell)
    shell.clock.advance(90_000)

    found = await faults(shell)

    assert "1m" in found["clock"]["found"]
    assert "ahead" in found["clock"]["found"]


async def test_doctor_finds_a_leader_lease_without_a_leader(shell: Shell) -> None:
    """If a sweep stops, work whose hint was lost is never done."""
    await run_all_services(shell, without="timers.overdue")
    shell.clock.advance(-600_000)
    await run_leader_lease(shell, "timers.overdue")
    shell.clock.advance(600_000)

    found = await faults(shell)

    assert set(found) == {"leader lease timers.overdue"}
    assert "held by nobody" in found["leader lease timers.overdue"]["found"]
    assert "loom timers" in found["leader lease timers.overdue"]["fix"]


async def test_doctor_finds_a_leader_that_has_never_finished_a_round(shell: Shell) -> None:
    """Its job fails each time. For the first rounds, that looks like a new installation."""
    name = "timers.overdue"
    await run_all_services(shell, without=name)

    async def renew(times):
        for _ in range(times):
            term = (await shell.store.ask(c.ReadLeaderLease(name=name))).term
            await shell.store.ask(c.AcquireLeadership(name=name, owner="a", term=term, ttl_ms=15_000))

    await renew(1)
    assert not await faults(shell)

    await renew(100)
    assert "the job fails" in (await faults(shell))[f"leader lease {name}"]["fix"]


async def test_doctor_accepts_a_lease_that_a_replaced_service_has_given_up(shell: Shell) -> None:
    """The upgrade page says to run the doctor after each step. A lease that nobody has ever taken is still a fault."""
    name = "event-store.backlogs"
    await run_all_services(shell, without=name)
    assert set(await faults(shell)) == {f"leader lease {name}"}

    lease = await shell.store.ask(c.AcquireLeadership(name=name, owner="old", term=0, ttl_ms=15_000))
    await shell.store.ask(c.ResignLeadership(name=name, owner="old", term=lease.term))

    assert await faults(shell) == {}


async def test_doctor_finds_a_missing_service(shell: Shell) -> None:
    """Without timers every sleep lasts forever. If other processes of the service remain, the silent one is only
    mentioned.
    """
    await run_all_services(shell, without="timers")
    assert set(await faults(shell)) == {"service timers"}

    shell.clock.advance(-60_000)
    await beat(shell, "timers")
    shell.clock.advance(60_000)
    assert "1 went silent" in (await faults(shell))["service timers"]["found"]


async def test_doctor_finds_a_service_of_another_version(shell: Shell) -> None:
    """The upgrade was not finished."""
    await run_all_services(shell)
    await beat(shell, "retention", "0.11.0")

    found = await faults(shell)

    assert set(found) == {"service retention"}
    assert "0.11.0" in found["service retention"]["found"]


async def test_doctor_finds_a_disabled_feature(shell: Shell) -> None:
    """It stays off after a rollback. The fix is the command that enables it."""
    await run_all_services(shell)
    await shell("features", "off", "replay-14")

    found = await faults(shell)

    assert set(found) == {"feature replay-14"}
    assert (await shell("features", "on", "replay-14")).exit == 0
    assert await faults(shell) == {}


async def test_doctor_finds_a_store_with_missing_fenced_surfaces(shell: Shell, monkeypatch: pytest.MonkeyPatch) -> None:
    """Workers refuse to start with it."""
    await run_all_services(shell)

    async def read_surfaces() -> Any:
        return SURFACES[1:]

    monkeypatch.setattr(shell.store, "read_surfaces", read_surfaces, raising=False)

    assert SURFACES[0].name in (await faults(shell))["surfaces"]["found"]


async def test_doctor_finds_an_unfinished_restore(shell: Shell) -> None:
    """Grants from before the restore would still be valid."""
    await run_all_services(shell)
    await shell.start("a")
    await shell.store.raise_epoch()
    await shell.claim("a")
    shell.store.rows.epoch = 1  # as in the dump

    found = await faults(shell)

    assert "2.1" in found["epoch"]["found"]
    assert "loom restore finish" in found["epoch"]["fix"]


async def test_doctor_finds_workers_that_are_too_old_for_the_replay_rules(shell: Shell) -> None:
    """Starting another worker of that version wouldn't help."""
    await run_all_services(shell)
    await shell.start("new", workflow="order")
    old: dict[str, Any] = {"owner": "w", "grant_secret": GrantSecret("x" * 32), "replay": REPLAY - 1}
    await shell.store.ask(c.ClaimRunnable(namespace=NAMESPACE, queue="default", workflows=("order@0",), max=1, **old))

    found = (await faults(shell))["worker for order@0"]

    assert f"too old for replay rules {REPLAY}" in found["found"]
    assert found["fix"] == "upgrade Loom in these workers"


async def test_commands_of_doctor_name_the_server_and_stand_on_lines_of_their_own(shell: Shell) -> None:
    """Pasted without the URL, they would change another installation."""
    await run_all_services(shell)
    await shell("start", "order", "-n", "shop", "--queue", "slow")
    await shell("features", "off", "replay-14")

    result = await shell("doctor", "--url", "http://127.0.0.1:7400")

    assert result.err.splitlines() == [
        "next: loom features on replay-14 --url http://127.0.0.1:7400",
        "next: loom run FILE --queue slow -n shop --url http://127.0.0.1:7400",
    ]


async def test_doctor_finds_a_queue_without_a_worker(shell: Shell) -> None:
    """It finds executions that were never claimed and those that a dead worker left. A polling worker is the fix."""
    await run_all_services(shell)
    await shell.start("new", workflow="order")
    await shell.start("left", workflow="invoice")
    await shell.claim("left")
    assert set(await faults(shell)) == {"worker for order@0"}

    shell.clock.advance(61_000)
    found = await faults(shell)
    assert {"worker for order@0", "worker for invoice@0"} <= set(found)
    assert found["worker for order@0"]["fix"] == "run `loom run FILE`"

    for workflow in ("order@0", "invoice@0"):
        poll = c.ClaimRunnable(
            namespace=NAMESPACE,
            queue="default",
            workflows=(workflow,),
            max=1,
            grant_secret=GrantSecret(f"{workflow:x<32}"),
            owner="w",
        )
        await shell.store.ask(poll)
    assert not [check for check in await faults(shell) if check.startswith("worker")]


async def test_doctor_quotes_the_queue_in_its_suggested_command(shell: Shell) -> None:
    """Users copy the command into a shell."""
    await run_all_services(shell)
    await shell("start", "order", "--queue", "q; x")
    shell.clock.advance(61_000)

    assert "--queue 'q; x'`" in (await faults(shell))["worker for order@0"]["fix"]


async def test_doctor_checks_the_database_if_the_event_store_is_down(
    shell: Shell, database: EventStoreDatabase
) -> None:
    """The database may explain the outage. Like every command, it exits with 7."""
    process = loom("doctor", "--json", "--url", "http://127.0.0.1:1", "--db-url", database.application, cwd=Path.cwd())
    result = CommandResult(process.returncode, process.stdout, process.stderr)

    assert result.exit == 7
    assert set(wrong_of(result)) == {"event store"}
    assert "schema timers" in {finding["check"] for finding in result.document["checks"]}


def test_doctor_does_not_advise_a_server_if_the_url_names_a_database():
    """Jobs on Postgres have no event store that could be started."""
    process = loom("doctor", "--json", "--url", "postgresql://loom@127.0.0.1:1/loom", cwd=Path.cwd())

    fault = wrong_of(CommandResult(process.returncode, process.stdout, process.stderr))["event store"]

    assert "the database can't be reached" in fault["found"]
    assert fault["fix"] == "correct the cause that was found"


async def test_doctor_exits_with_2_on_an_invalid_setting(shell: Shell) -> None:
    """The value may hold a password, so it is not printed."""
    result = await shell("doctor", "--db-url", "mysql://secret")

    assert result.exit == 2
    assert "LOOM_DB_URL" in result.err
    assert "secret" not in result.err


# --- the database -----------------------------------------------------------------------------------------------------


@pytest.fixture
async def database(postgres: Postgres) -> AsyncIterator[EventStoreDatabase]:
    """A migrated database of the test's own."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("setting", "value"),
    [
        ("default_transaction_isolation", "repeatable read"),
        ("lock_timeout", "0"),
        ("plan_cache_mode", "auto"),
        ("jit", "on"),
        ("idle_in_transaction_session_timeout", "0"),
    ],
)
async def test_doctor_finds_a_changed_role_setting(
    shell: Shell, postgres: Postgres, database: EventStoreDatabase, setting: str, value: str
) -> None:
    """H25: at another isolation level both sides of a race could win. `loom migrate` is the fix."""
    await run_all_services(shell)
    words = ("--db-url", database.application)
    assert await faults(shell, *words) == {}

    await postgres.execute(f"ALTER ROLE {APPLICATION} IN DATABASE \"{database.name}\" SET {setting} = '{value}'")
    found = await faults(shell, *words)
    assert set(found) == {setting}
    assert "loom migrate" in found[setting]["fix"]

    assert (await shell("migrate", "--database", database.owner)).exit == 0
    assert await faults(shell, *words) == {}


async def test_doctor_finds_an_unconfigured_transaction_pooler(
    shell: Shell, postgres: Postgres, database: EventStoreDatabase, monkeypatch: pytest.MonkeyPatch
) -> None:
    """In transaction mode a prepared statement is lost with the next transaction."""
    await run_all_services(shell)
    with running_pgbouncer(postgres, APPLICATION) as pooler:
        words = ("--db-url", f"{pooler}/{database.name}")
        found = await faults(shell, *words)
        monkeypatch.setenv("LOOM_DB_POOLER", "transaction")
        result = await faults(shell, *words)

    assert set(found) == {"pooler"}
    assert "LOOM_DB_POOLER=transaction" in found["pooler"]["fix"]
    assert result == {}


async def test_doctor_finds_a_schema_of_another_version(
    shell: Shell, postgres: Postgres, database: EventStoreDatabase
) -> None:
    """It may be older, newer, or never migrated."""
    await run_all_services(shell)
    await postgres.execute("INSERT INTO loom.migrations VALUES ('timers', 99, 'later', 'c')", database.name)
    await postgres.execute("DELETE FROM loom.migrations WHERE schema = 'retention'", database.name)
    empty = await postgres.create_database()

    found = await faults(shell, "--db-url", database.application)
    never = await faults(shell, "--db-url", postgres.database_url(empty))
    await postgres.drop_database(empty)

    assert set(found) == {"schema timers", "schema retention"}
    assert "newer version" in found["schema timers"]["fix"]
    assert "loom migrate" in found["schema retention"]["fix"]
    assert {"schema event_store", "schema timers", "schema retention"} <= set(never)


@pytest.mark.parametrize("address", ["loom_app@127.0.0.1:1", "loom_app:sec/ret@127.0.0.1"])
async def test_doctor_finds_an_unreachable_database(shell: Shell, address: str) -> None:
    """The output has no traceback and no part of a password."""
    await run_all_services(shell)

    found = await faults(shell, "--db-url", f"postgresql://{address}/loom")

    assert set(found) == {"database"}
    assert "sec" not in found["database"]["found"]


async def warnings(shell, *words):
    """Return the warnings, which leave the exit code at 0, without that about the test server's fsync."""
    result = await shell("doctor", "--json", *words)
    assert result.exit == 0, result.out
    checks = [each for each in result.document["checks"] if each["check"] != "durability"]
    return [f"{each['found']}: {each['fix']}" for each in checks if each["verdict"] == "warning"]


async def test_doctor_warns_about_a_server_without_fsync(shell, database):
    """The test server runs like that, unless it is one of your own. The exit code stays 0."""
    await run_all_services(shell)
    connection = await asyncpg.connect(database.application)
    is_off = await connection.fetchval("SHOW fsync") == "off"
    await connection.close()

    result = await shell("doctor", "--json", "--db-url", database.application)

    (row,) = (each for each in result.document["checks"] if each["check"] == "durability")
    assert result.exit == 0
    assert (row["verdict"] == "warning" and "fsync=off" in row["found"]) == is_off


async def test_doctor_names_the_refusal_of_the_database(shell, postgres):
    """The cause and the fix are those of the services' readiness."""
    await run_all_services(shell)

    found = (await faults(shell, "--db-url", postgres.database_url("mistyped")))["database"]

    assert (found["found"], found["fix"]) == (
        "the server has no database of this name",
        "create it, or correct the URL",
    )


async def test_doctor_finds_a_role_that_migrate_does_not_know(shell, postgres, database):
    """Running `loom migrate` again without --application wouldn't help."""
    await run_all_services(shell)
    await postgres.execute(f"CREATE ROLE {database.name} LOGIN")

    found = await faults(shell, "--db-url", postgres.database_url(database.name, database.name))
    await postgres.execute(f"DROP ROLE {database.name}")

    assert "--application" in found["rights"]["fix"]


async def test_doctor_finds_an_old_postgres_and_an_old_sqlite(shell, database, monkeypatch):
    """The limits are raised above the versions here."""
    await run_all_services(shell)
    monkeypatch.setattr("loom_cli.commands.doctor.checks.database.OLDEST_POSTGRES", 99)
    monkeypatch.setattr("loom_servicekit.database.sqlite.OLDEST", (9, 0))

    assert "Postgres 99 or later" in (await faults(shell, "--db-url", database.application))["database"]["fix"]
    assert ["needs 9.0 or later" in warning for warning in await warnings(shell)] == [True]


async def test_doctor_warns_about_retention_times_that_lose_data(shell, postgres, database, monkeypatch):
    """A setting and a policy of 30 ms, and a policy in which an earlier release filled in 90 days."""
    await run_all_services(shell)
    assert await warnings(shell, "--db-url", database.application) == []
    monkeypatch.setenv("LOOM_KEEP_CANCELLED", "30ms")
    monkeypatch.setenv("LOOM_KEEP_FAILED", "2557d")
    keep = '{"completed":30,"failed":7776000000,"cancelled":2592000000,"continued":null}'
    await postgres.execute(f"INSERT INTO retention.policies VALUES ('shop', '{keep}')", database.name)

    setting, short, filled_in = await warnings(shell, "--db-url", database.application)

    assert setting.startswith("LOOM_KEEP_CANCELLED keeps cancelled executions for only 30ms")
    assert short.startswith("the policy of shop keeps completed executions for only 30ms")
    assert "LOOM_KEEP_FAILED" in filled_in


# --- brokers and the collector ----------------------------------------------------------------------------------------


async def test_doctor_finds_a_missing_topic(kafka: Kafka, shell: Shell, monkeypatch: pytest.MonkeyPatch) -> None:
    """`loom topics create` is the fix."""
    await run_all_services(shell)
    prefix = fresh_prefix()
    monkeypatch.setenv("LOOM_KAFKA_BOOTSTRAP", kafka.bootstrap)
    monkeypatch.setenv("LOOM_KAFKA_TOPIC_PREFIX", prefix)

    assert (await faults(shell))["topics"]["fix"] == "run `loom topics create`"
    await create_topics(KafkaSettings(bootstrap=tuple(kafka.bootstrap.split(",")), topic_prefix=prefix), replication=1)
    assert await faults(shell) == {}


async def test_doctor_finds_unreachable_brokers(shell: Shell, monkeypatch: pytest.MonkeyPatch) -> None:
    """The event store works without them, so this is easily overlooked."""
    await run_all_services(shell)
    monkeypatch.setenv("LOOM_KAFKA_BOOTSTRAP", "127.0.0.1:1")

    assert "do not answer" in (await faults(shell))["topics"]["found"]


@pytest.fixture
def collector() -> Iterator[str]:
    """Run a collector and return its address."""
    with running_collector() as running:
        yield running.url


async def test_doctor_finds_a_collector_that_accepts_no_traces(collector: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Services drop their spans silently."""
    verdicts = []
    for endpoint in (collector, "http://127.0.0.1:1"):
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint)
        verdicts.append((await check_exporter({"OTEL_EXPORTER_OTLP_ENDPOINT": endpoint})).verdict)

    assert verdicts == ["ok", "wrong"]


# --- a complete installation ------------------------------------------------------------------------------------------


async def test_doctor_finds_nothing_in_a_new_installation(tmp_path: Path, postgres: Postgres) -> None:
    """All services run on a database. The command knows all of their leader leases, and none looks late."""
    name = await postgres.create_database()
    url = postgres.database_url(name)
    with loom_dev(tmp_path, "--port", "0", "--postgres", url) as (_, announced):
        deadline = time.monotonic() + 30
        while (result := loom("doctor", "--db-url", url, cwd=tmp_path, LOOM_URL=announced["url"])).returncode:
            assert time.monotonic() < deadline, result.stdout + result.stderr
        connection = await asyncpg.connect(url)
        taken = {row["name"] for row in await connection.fetch("SELECT name FROM event_store.leader_leases")}
        await connection.close()
    await postgres.drop_database(name)

    assert taken == set(intervals_of(DoctorSettings()))
    assert "wrong" not in result.stdout
