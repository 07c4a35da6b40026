"""The library behind imitations of providers' proxies."""

import pytest

import loom
from loom_servicekit.database import connecting, guest
from loom_servicekit.database.roles import ROLE_SETTINGS
from tests.fixtures.doubles.postgres_front import Refusal, run_front
from tests.fixtures.embedded import hello

KNOWN = ("user", "database", "client_encoding", "application_name")


async def like_rds_proxy(parameters):
    """Refuse each parameter that isn't known."""
    for name in parameters.keys() - KNOWN:
        raise Refusal("0A000", f"Feature not supported: RDS Proxy currently doesn't support the option {name}.")
    return parameters


async def like_neon(parameters):
    """Drop unknown parameters, but pass `options` on."""
    return {name: value for name, value in parameters.items() if name in (*KNOWN, "options")}


async def like_supavisor(parameters):
    """Drop unknown parameters, and read the whole of `options` as the tenant."""
    if parameters.get("options") != "reference=shop":
        raise Refusal("XX000", "Tenant or user not found")
    return {name: value for name, value in parameters.items() if name in KNOWN}


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("judge", "query", "is_direct"),
    [(like_neon, "", True), (like_rds_proxy, "", False), (like_supavisor, "?options=reference%3Dshop", False)],
)
async def test_the_library_works_behind_a_providers_proxy(postgres, judge, query, is_direct):
    """Only a direct connection may migrate."""
    database = await postgres.create_database()
    async with run_front(postgres.port, judge) as port:
        url = f"postgresql://postgres@127.0.0.1:{port}/{database}{query}"

        assert await guest.is_direct(url) == is_direct
        async with loom.embedded(url, [hello], migrate=True) as client:
            assert "Ada" in await (await client.start(hello, "Ada")).result()
    await postgres.drop_database(database)


async def test_settings_reach_neon_beside_the_options_of_the_url(postgres):
    """One of Loom's values has a space."""
    async with run_front(postgres.port, like_neon) as port:
        url = f"postgresql://postgres@127.0.0.1:{port}/postgres?options=-c%20work_mem%3D7MB"
        connection = await connecting.connect(url, server_settings=await guest.find_settings(url))
        found = {name: await connection.fetchval(f"SHOW {name}") for name in (*ROLE_SETTINGS, "work_mem")}
        await connection.close()

    assert found == {**ROLE_SETTINGS, "work_mem": "7MB"}


async def test_rds_proxys_refusal_names_the_parameter_of_the_url(postgres):
    """Its message ends with a full stop."""
    async with run_front(postgres.port, like_rds_proxy) as port:
        with pytest.raises(connecting.ParameterRefused, match="the parameter search_path of the URL"):
            await connecting.connect(f"postgresql://postgres@127.0.0.1:{port}/postgres?search_path=shop")
