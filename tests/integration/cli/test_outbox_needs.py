"""`loom needs` lists the rows that stay in an outbox, which the event store knows nothing of."""

import pytest

from loom.outbox import table
from tests.fixtures.cli.shell import Shell
from tests.fixtures.ports import keepable_ports
from tests.fixtures.postgres import fetch

ADD = """
INSERT INTO loom_outbox (namespace, execution_id, kind, call, large_values, created_at, error)
VALUES ('{}', 'mail', 'start', '', '', now() + interval '{}', {})
"""


@pytest.fixture
async def url(postgres):
    """Return the URL of a database with two old rows and a new one, and a rejected row of another namespace."""
    database = await postgres.create_database()
    rows = [("default", "-1h", "NULL"), ("default", "-2min", "NULL"), ("default", "1h", "NULL"), ("shop", "0", "'no'")]
    await postgres.execute(table.CREATE + ";".join(ADD.format(*row) for row in rows), database)
    return postgres.database_url(database)


def count_needs(result):
    """Return the code, namespace and count of each need."""
    return [(need["code"], need["namespace"], need["count"]) for need in result.document["items"]]


async def test_old_rows_in_the_database_of_loom_need_attention(url):
    """The guide to jobs has one database, and the plain command."""
    printed = await Shell()("needs", "--url", url)

    assert printed.out.startswith("1 thing needs attention")
    assert "the outbox has 2 rows" in printed.out
    assert "manage.py loomworker" in printed.out
    assert "loom outbox relay --database DATABASE_URL" in printed.out


async def test_the_variable_names_the_outbox_beside_a_server(url, monkeypatch):
    """A rejected row needs no age, because no relay will take it."""
    monkeypatch.setenv("LOOM_OUTBOX_URL", url)

    own, every = await Shell()("needs", "--json"), await Shell()("needs", "--json", "--all-namespaces")

    assert count_needs(own) == [("outbox-waiting", "default", 2)]
    assert count_needs(every) == [("outbox-waiting", "default", 2), ("outbox-rejected", "shop", 1)]


async def test_a_database_without_an_outbox_is_no_problem(url):
    """Most have none."""
    await fetch(url, "DROP TABLE loom_outbox")

    printed = await Shell()("needs", "--url", url)

    assert printed.out.startswith("Nothing needs you")
    assert printed.err == ""


async def test_an_outbox_that_is_down_hides_no_other_need(monkeypatch):
    """The command is most needed during an outage."""
    monkeypatch.setenv("LOOM_OUTBOX_URL", f"postgresql://127.0.0.1:{keepable_ports(1)[0]}/shop")

    printed = await Shell()("needs")

    assert printed.exit == 0
    assert printed.out.startswith("Nothing needs you")
    assert "the outbox can't be read" in printed.err
