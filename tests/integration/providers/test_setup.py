"""Setting up a database without a superuser."""

import re
from itertools import count

import asyncpg
import pytest

from loom.errors import StoreUnavailable
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES
from loom_cli.commands.doctor.checks.database import check_database
from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_embedded.schemas import SCHEMAS
from loom_event_store.postgres.epochs import finish_restore
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.migrations import MigrationFailed, migrate
from tests.fixtures.paths import ROOT

_numbers = count()


async def execute(url, *statements):
    """Run the statements one by one, and return the value of the last."""
    connection = await asyncpg.connect(url)
    try:
        return [await connection.fetchval(statement) for statement in statements][-1]
    finally:
        await connection.close()


async def assert_works(url):
    """Check that the services' role can start an execution, all gates are on, and the doctor finds nothing."""
    store = await PostgresEventStore.open(url, size=1)
    try:
        start = c.Start(namespace=Namespace("n"), execution_id=ExecutionId("e"), batch_id="b", workflow="w")
        assert (await store.ask(start)).created
        assert set((await store.ask(c.ReadStore())).features) == set(FEATURES)
    finally:
        await store.close()
    findings = await check_database(DoctorSettings(db_url=url))
    assert [each for each in findings if each.verdict != "ok" and each.check != "durability"] == []  # no fsync here


class Plain:
    """A database whose owner has no other rights, as CloudNativePG makes it. `role` doesn't exist at first."""

    def __init__(self, secured):
        self.server, self.name = secured.server, f"plain_{next(_numbers)}"
        self.role = f"{self.name}-App"  # needs quotes
        self.owner_url, self.role_url = (secured.url(user, "word", self.name) for user in (self.name, self.role))

    async def create_role(self):
        await self.server.execute(f"CREATE ROLE \"{self.role}\" LOGIN PASSWORD 'word'")

    async def migrate(self):
        return await migrate(self.owner_url, SCHEMAS, application=self.role)


@pytest.fixture
async def plain(secured):
    """Create the database and its owner."""
    made = Plain(secured)
    await secured.server.execute(f"CREATE ROLE {made.name} LOGIN PASSWORD 'word'")
    await secured.server.execute(f"CREATE DATABASE {made.name} OWNER {made.name}")
    return made


async def test_documented_setup_works_for_an_administrator_who_is_no_superuser(secured):
    """The statements are those of the page."""
    await secured.server.execute("CREATE ROLE administrator LOGIN CREATEROLE CREATEDB PASSWORD 'word'")
    page = (ROOT / "docs" / "operate" / "operating.md").read_text("utf-8")
    owner = secured.url("loom_owner", "owner password", "loom")

    statements = re.search(r"```sql(.*?);\s*```", page, re.DOTALL)[1].split(";")
    await execute(secured.url("administrator", "word", "postgres"), *statements)
    await migrate(owner, SCHEMAS)

    await assert_works(secured.url("loom_app", "app password", "loom"))
    assert await execute(owner, "SHOW lock_timeout") == "0"
    assert await finish_restore(owner, "a test") == 2


@pytest.mark.exhaustive
async def test_an_owner_that_cannot_create_roles_migrates_once_the_role_exists(plain, caplog):
    """The first run applies nothing and names the fix. The second turns the gates on."""
    with pytest.raises(MigrationFailed, match=f'may not create roles: .*`CREATE ROLE "{plain.role}" LOGIN'):
        await plain.migrate()
    await plain.create_role()

    assert "event_store/0001_event_store" in await plain.migrate()
    assert await plain.migrate() == ()

    await assert_works(plain.role_url)
    assert ["the database's defaults" in message for message in caplog.messages] == [True]


@pytest.mark.exhaustive
async def test_the_services_may_use_the_role_of_the_owner(plain):
    """Some providers give you only one role."""
    await migrate(plain.owner_url, SCHEMAS, application=plain.name)

    await assert_works(plain.owner_url)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    "obstacle", ["CREATE TABLE orders ()", "ALTER ROLE \"{}\" SET default_transaction_isolation = 'serializable'"]
)
async def test_defaults_are_not_changed_if_that_would_harm_or_not_help(plain, obstacle):
    """Another application would get Loom's timeouts, or the role's own value would win. The printed statements work."""
    await plain.create_role()
    await plain.server.execute(obstacle.format(plain.role), plain.name)

    with pytest.raises(MigrationFailed, match="may not configure the role") as refused:
        await plain.migrate()
    await execute(plain.role_url, *str(refused.value).split("`")[1].split(";"))
    await plain.migrate()

    await assert_works(plain.role_url)
    assert await execute(plain.owner_url, "SHOW lock_timeout") == "0"


@pytest.mark.exhaustive
async def test_mixed_up_roles_are_named(plain):
    """The services' URL is given to `loom migrate`, and services use a role that it wasn't told about."""
    await plain.create_role()
    with pytest.raises(MigrationFailed, match="use the URL of the database's owner"):
        await migrate(plain.role_url, SCHEMAS)

    await migrate(plain.owner_url, SCHEMAS, application=plain.name)
    store = await PostgresEventStore.open(plain.role_url, size=1)
    with pytest.raises(StoreUnavailable, match="--application ROLE"):
        await store.ask(c.ReadStore())
    await store.close()
