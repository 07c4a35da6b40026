"""`this_step().arguments`, as a hook sees them."""
# ruff: noqa: D103 - jobs and steps are named by what they do

from contextlib import contextmanager

import pytest

import loom
from loom import hooks
from tests.fixtures.sdk.bad_days import on_loom

seen = []


@pytest.fixture(autouse=True)
def _hook():
    @contextmanager
    def look():
        seen.append((loom.this_step().name, loom.this_step().arguments))
        assert "secret" not in repr(loom.this_step())
        yield

    seen.clear()
    hooks.around_steps(look)
    yield
    hooks.HOOKS.remove(look)


@loom.step
async def render(text: str, *parts: int, **options: int) -> None:
    pass


async def send(to: str, copies: int = 1, *, token: str = "secret") -> None:
    await render(to, 1, size=2)


@pytest.mark.parametrize("options", [{}, {"timeout": 30}, {"queue": "mail"}], ids=str)
@on_loom
async def test_a_hook_sees_each_call_by_name_with_its_defaults(env, options):
    job = loom.job(**options)(send)
    env.work(job)

    await (await env.client.start(job, "ada")).result()

    assert seen == [
        ("send", {"to": "ada", "copies": 1, "token": "secret"}),
        ("render", {"text": "ada", "parts": (1,), "options": {"size": 2}}),
    ]


@on_loom
async def test_a_function_without_a_signature_has_no_arguments_and_still_runs(env):
    @loom.workflow
    async def largest(ctx: loom.Context) -> int:
        return await ctx.step("max", max, 1, 2)

    env.work(largest)

    assert await (await env.client.start(largest)).result() == 2
    assert seen == [("max", {})]


def test_a_plain_call_of_a_job_has_its_arguments():
    @loom.job
    def add(a: int, b: int = 2) -> dict:
        return loom.this_step().arguments

    assert add(1) == {"a": 1, "b": 2}
