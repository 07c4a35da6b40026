"""A step gets a copy of its arguments as they were at the call."""
# ruff: noqa: D103 - steps are named by what they do

import asyncio
import threading

import pytest
from pydantic import BaseModel, PrivateAttr

import loom
from tests.fixtures.sdk.values import run


@loom.step
async def show(*args):
    return repr(list(args))


@pytest.mark.parametrize("pause_s", [0, 60])
def test_a_step_cannot_change_what_the_workflow_has(pause_s):
    """A replay doesn't run the step, so the charge would depend on whether one has happened."""

    @loom.step
    async def discount(order):
        order["cents"] -= 100

    @loom.workflow
    async def main(ctx):
        order = {"cents": 1000}
        await discount(order)
        if pause_s:
            await ctx.sleep(pause_s)
        return await show(order["cents"])

    assert run(main) == "[1000]"


def test_a_step_gets_its_arguments_as_they_were_at_the_call():
    """The steps only start when the workflow waits."""

    @loom.workflow
    async def main(ctx):
        mail, calls = {}, []
        for mail["to"] in "abc":
            calls.append(show(mail))
        return await asyncio.gather(*calls)

    assert run(main) == ["[{'to': 'a'}]", "[{'to': 'b'}]", "[{'to': 'c'}]"]


def test_every_attempt_gets_a_new_copy_and_a_full_iterator():
    """The first attempt uses both up."""

    @loom.step
    def drain(stack, rows):
        seen = [stack.pop(), next(rows["numbers"]), list(rows["numbers"]), rows["keys"]]
        if loom.this_step().attempt == 1:
            raise OSError
        return seen

    @loom.workflow
    async def main(ctx):
        return await drain([1, 2], {"numbers": (n * n for n in range(3)), "keys": {"a": 1}.keys()})

    assert run(main) == [2, 0, [1, 4], ["a"]]


def test_connections_in_private_attributes_and_objects_of_methods_are_not_copied():
    """A lock can't be copied."""

    class Account(BaseModel):
        _lock: object = PrivateAttr(default_factory=threading.Lock)

    class Bank:
        calls = 0

        @loom.step
        async def book(self, account):
            self.calls += 1
            return id(account._lock)

    bank, account = Bank(), Account()

    @loom.workflow
    async def main(ctx):
        return await bank.book(account)

    assert (run(main), bank.calls) == (id(account._lock), 1)
