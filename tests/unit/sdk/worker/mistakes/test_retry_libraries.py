"""A library for retries can't wait in a workflow function, and its refusal names Loom's own retries."""

import pytest
import tenacity

import loom
from tests.fixtures.sdk.bad_days import on_loom


@loom.step(retry=None)
async def charge() -> None:
    """Fail."""
    raise ConnectionError


@tenacity.retry(wait=tenacity.wait_fixed(1))
async def charge_with_decorator():
    """Wait between the attempts."""
    await charge()


async def charge_in_loop():
    """Wait between the attempts."""
    async for attempt in tenacity.AsyncRetrying(wait=tenacity.wait_fixed(1)):
        with attempt:
            await charge()


@pytest.mark.parametrize("retrying", [charge_with_decorator, charge_in_loop])
@on_loom
async def test_the_refusal_of_tenacity_names_the_retry_policy(env, retrying):
    """The function already calls a step, so that advice alone leads nowhere."""

    @loom.workflow
    async def order(ctx: loom.Context) -> None:
        await retrying()

    env.work(order)
    execution = await env.client.start(order)
    await env.until(execution.id, "blocked")

    sentence = (await env.client.why(execution.id)).sentence
    assert "a call of tenacity" in sentence
    assert "use a step with retry=loom.Retry(...)" in sentence
