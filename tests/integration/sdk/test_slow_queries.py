"""The manual's step with a `statement_timeout`, against a real lock."""

import asyncio

import psycopg
import pytest

import loom
from loom.testing import Loom, run_virtually
from tests.fixtures.documents import list_blocks


def test_the_step_of_the_manual_leaves_no_query_that_commits_later(postgres):
    """Each attempt ends in the database, and the policy retries that error."""
    url = postgres.database_url(asyncio.run(postgres.create_database()))
    names = {"loom": loom, "psycopg": psycopg, "DATABASE_URL": url}
    (block,) = list_blocks("docs/special-cases/workers.md", "Slow queries")
    exec(block.replace("50s", "20ms"), names)

    @loom.workflow
    async def close(ctx: loom.Context) -> None:
        await names["close_invoice"](1)

    async def run():
        async with Loom() as env:
            env.work(close)
            execution = await env.client.start(close)
            with pytest.raises(loom.errors.ExecutionFailed, match="statement timeout"):
                await execution.result()
            return [event.kind async for event in env.client.events(execution.id)]

    with psycopg.connect(url) as rival:
        rival.execute("CREATE TABLE invoices AS SELECT 1 AS id, 0 AS closes")
        rival.commit()
        rival.execute("SELECT FROM invoices FOR UPDATE")
        kinds = run_virtually(run)
        rival.commit()

        assert kinds.count("STEP_RETRIED") == 2
        assert rival.execute("SELECT closes FROM invoices FOR UPDATE").fetchone() == (0,)
