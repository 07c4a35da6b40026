"""A workflow that is a method, or has no parameter for its context, gets a message that says so."""
# ruff: noqa: D103 - the functions are the mistakes

import pytest

import loom
from loom.testing import Loom, run_virtually
from loom.worker.mistakes import findings


class Orders:
    async def method(self, ctx: loom.Context, order_id: str): ...

    async def bound(self, ctx, order_id): ...


async def annotated(order_id: str): ...
async def bare(order_id): ...
async def empty(): ...
async def unusual(c, order_id): ...


def start(function, monkeypatch):
    """Return the warnings at the worker's start, and the reason of a block after a start with one argument."""
    monkeypatch.setattr(findings, "_warned", {})
    monkeypatch.setattr(findings, "_untaken", [])

    async def scenario():
        async with Loom() as env:
            env.work(workflow := loom.workflow(function))
            await env.client.start(workflow.options(id="o"), "17")
            head = await env.until("o", "completed", "blocked")
            return "".join(findings.take_warnings()), "".join(wait.operator.reason for wait in head.waits)

    return run_virtually(scenario)


@pytest.mark.parametrize(
    ("function", "text"),
    [
        (Orders.method, "the workflow method is a method"),
        (annotated, "gets its context as `order_id`"),
        (empty, "lacks the parameter for its context"),
    ],
)
def test_the_worker_warns_and_the_block_has_the_fix(function, text, monkeypatch):
    warning, reason = start(function, monkeypatch)

    assert text in warning
    assert text in reason
    assert "(ctx: loom.Context, ...)`" in reason


def test_a_bare_name_is_only_blamed_if_the_arguments_do_not_fit(monkeypatch):
    warning, reason = start(bare, monkeypatch)

    assert not warning
    assert "gets its context as `order_id`" in reason


@pytest.mark.parametrize("function", [unusual, Orders().bound])
def test_a_right_program_gets_no_message(function, monkeypatch):
    assert start(function, monkeypatch) == ("", "")
