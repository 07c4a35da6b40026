"""A worker that runs in an `except` clause of its program, such as the one for a missing uvloop."""

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.testing import Loom, run_virtually


async def unawaited(ctx, charge):
    """Go on without the step."""
    asyncio.ensure_future(charge())  # noqa: RUF006
    await ctx.sleep(1)


async def timed_out(ctx, charge):
    """Let the shielded step lose against a timeout."""
    with suppress(TimeoutError):
        async with ctx.timeout(1):
            await asyncio.shield(charge())


async def cleanup(ctx, charge):
    """Call the step in an `except` clause of the workflow function."""
    try:
        raise ValueError
    except ValueError:
        await unawaited(ctx, charge)


async def count_attempts(action):
    """Return the attempts at a step that still runs when its workflow fails."""
    attempts = []

    @loom.step(retry=loom.Retry(3))
    async def charge():
        attempts.append(loom.this_step().attempt)
        await asyncio.sleep(2)
        raise ConnectionError

    @loom.workflow
    async def order(ctx):
        await action(ctx, charge)
        raise loom.Fatal("sold out")

    async with Loom() as env:
        env.work(order)
        with pytest.raises(loom.ExecutionFailed):
            await (await env.client.start(order)).result()
    return len(attempts)


@pytest.mark.parametrize(("action", "attempts"), [(unawaited, 1), (timed_out, 1), (cleanup, 3)])
def test_only_the_workflows_own_clause_makes_a_step_a_cleanup(action, attempts):
    """A cleanup is retried after the failure, and other steps aren't."""
    assert run_virtually(lambda: count_attempts(action)) == attempts

    try:
        raise ImportError
    except ImportError:
        assert run_virtually(lambda: count_attempts(action)) == attempts
