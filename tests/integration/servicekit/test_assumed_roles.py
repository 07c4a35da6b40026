"""`assume_role` in the URL of a database, which `loom.django` takes from Django's settings."""

import pytest

from loom.errors import StoreUnavailable
from loom_servicekit.database.connecting import connect


@pytest.fixture
async def database(postgres):
    """Return a new database, and a role with the same name."""
    name = await postgres.create_database()
    await postgres.execute(f"CREATE ROLE {name}")
    yield name
    await postgres.drop_database(name)


@pytest.mark.parametrize(("owner", "acts_as_role"), [(None, True), ("{role}", True), ("postgres", False)])
async def test_the_role_is_assumed_unless_the_login_owns_the_schemas(postgres, database, owner, acts_as_role):
    """Earlier releases have made the schemas as the login, and the role can't use those."""
    if owner:
        await postgres.execute(f"CREATE SCHEMA loom AUTHORIZATION {owner.format(role=database)}", database)

    connection = await connect(f"{postgres.database_url(database)}?assume_role={database}")
    user = await connection.fetchval("SELECT current_user")
    await connection.close()

    assert user == (database if acts_as_role else "postgres")


async def test_an_unknown_role_is_refused_with_the_fix(postgres, database):
    """The schemas would silently belong to the login."""
    with pytest.raises(StoreUnavailable, match="create that role, and grant it"):
        await connect(f"{postgres.database_url(database)}?assume_role=nobody")
