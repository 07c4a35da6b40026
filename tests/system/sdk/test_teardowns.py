"""A fixture that uses `local_loom` in its teardown, when the workers have stopped."""

from tests.fixtures.sdk.user_tests import run_pytest

TESTS = """
import pytest
import loom

pytest_plugins = ["loom.testing.fixtures"]


@loom.workflow
async def order(ctx: loom.Context) -> str:
    return await ctx.receive("go")


async def drain(updates):
    async for _ in updates:
        pass


TEARDOWNS = {
    "works_stop": lambda env, worker: env.stop(worker),
    "works_terminate": lambda env, worker: env.client.terminate("open"),
    "works_cancel": lambda env, worker: env.client.cancel("open"),
    "works_result": lambda env, worker: env.client.result("done"),
    "fails_result": lambda env, worker: env.client.result("open"),
    "fails_until": lambda env, worker: env.until("open", "completed"),
    "fails_ask": lambda env, worker: env.client.ask("open", "go"),
    "fails_follow": lambda env, worker: drain(env.client.follow("open")),
    "fails_work": lambda env, worker: env.work(order),
}


@pytest.fixture(params=TEARDOWNS)
async def env(request, local_loom):
    worker = local_loom.work(order)
    yield local_loom
    await TEARDOWNS[request.param](local_loom, worker)


async def test_order(env):
    for id in ("open", "done"):
        await env.client.start(order.options(id=id))
    await env.client.send("done", "go", "shipped")
    assert await env.client.result("done") == "shipped"
"""


def test_a_teardown_works_or_fails_at_once_with_the_reason(tmp_path):
    """The helper's timeout would end a hang."""
    (tmp_path / "test_orders.py").write_text(TESTS)

    _, output = run_pytest(tmp_path, "-rE", "--tb=short")

    errors = [line for line in output.splitlines() if line.startswith("ERROR ")]
    assert "9 passed, 5 errors" in output
    assert all("[fails_" in line for line in errors)
    assert output.count("the workers of local_loom stop before any fixture is torn down") == 5
