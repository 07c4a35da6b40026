"""A value that reaches a workflow keeps its meaning, or the execution blocks."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import enum
from functools import partial
from typing import NamedTuple

import pytest

import loom
from loom.client.values import members, parameters, unpacking
from loom.client.values.converter import Converter
from loom.errors import UnsupportedValue
from loom.ids import ExecutionRef
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.counter import DAY, WORKERS, mail, play, ship

with_workers = pytest.mark.parametrize("worker", [*WORKERS.values(), {"crash_at": 2}], ids=str)


class Verdict(enum.Enum):
    FRAUD = "fraud"


@loom.step
async def check():
    return Verdict.FRAUD


@loom.step
async def check_many() -> dict:
    return {"verdicts": [Verdict.FRAUD] * 5}


@loom.workflow
async def review(ctx):
    return Verdict.FRAUD


async def from_a_dict(ctx, _):
    return (await check_many())["verdicts"][4]


SOURCES = {
    "step": lambda ctx, _: check(),
    "dict": from_a_dict,
    "child": lambda ctx, _: ctx.run_child(review),
    "message": lambda ctx, _: ctx.receive("verdict"),
    "argument": lambda ctx, argument: asyncio.sleep(0, argument),
}


@with_workers
@pytest.mark.parametrize("source", SOURCES)
def test_an_enum_needs_no_annotation(source, worker):
    async def main(ctx, argument):
        verdict = await SOURCES[source](ctx, argument)
        await ctx.sleep(60)
        await (mail() if verdict is Verdict.FRAUD else ship())

    async def scene(counter):
        await counter.run(main, Verdict.FRAUD, others=[review], send=[(0, "verdict", Verdict.FRAUD)])

        assert counter.ledger == ["mail"]

    play(scene, **worker)


def test_an_enum_that_loom_cannot_find_blocks_until_it_has_an_annotation():
    class Local(enum.Enum):
        FRAUD = "fraud"

    calls = []

    def make(annotations):
        async def judge():
            calls.append(1)
            return Local.FRAUD

        judge.__annotations__ = annotations
        step = loom.step(judge)

        async def main(ctx):
            await (ship() if await step() != Local.FRAUD else mail())

        return main

    async def scene(counter):
        await counter.run(make({}))
        assert "add the annotation, and resume" in await counter.why()

        await counter.resume(make({"return": Local}))

        assert counter.ledger == ["mail"]
        assert calls == [1]

    play(scene)


def test_an_enum_that_only_the_sender_has_arrives_as_its_value():
    foreign = enum.Enum("Foreign", {"A": "a"}, module="only_in_the_sender")
    converter = Converter(has_codec=False, keeps_meanings=True)
    packed = converter.pack(foreign.A, "a message")

    assert converter.unpack(packed.json.parse(), packed.types, object, "a message") == "a"


async def notifies(ctx, notify: bool = False):
    await ctx.sleep(DAY)
    await ship()


async def replaces_it(ctx, dry_run: bool = False):
    await ctx.sleep(DAY)
    if not dry_run:
        await ship()


async def keeps_it(ctx, notify: bool = False, dry_run: bool = False):
    await replaces_it(ctx, dry_run)


@with_workers
def test_a_replaced_parameter_blocks_until_it_is_back(worker):
    async def scene(counter):
        await counter.run(notifies, True)
        await counter.deploy(replaces_it)
        await asyncio.sleep(DAY)
        assert "`notify` may reach the wrong parameter: restore the old parameters" in await counter.why()

        await counter.resume(keeps_it)

        assert counter.ledger == ["ship"]

    play(scene, **worker)


def test_a_replaced_parameter_without_an_argument_is_harmless():
    async def scene(counter):
        await counter.run(notifies)

        await counter.deploy(replaces_it)
        await asyncio.sleep(DAY)

        assert counter.ledger == ["ship"]

    play(scene)


def read_after_deploy(value, cls):
    converter = Converter(has_codec=False, keeps_meanings=True)
    packed = converter.pack(value, "a result")
    try:
        return converter.unpack(packed.json.parse(), packed.types, cls, "a result")
    except UnsupportedValue as error:
        return str(error)


def test_a_replaced_member_blocks_until_it_is_an_alias():
    old = enum.Enum("Stage", {"PAID": 1})
    aliased = enum.Enum("Stage", {"SETTLED": 1, "PAID": 1})

    assert "restore the old member" in str(read_after_deploy(old.PAID, enum.Enum("Stage", {"REFUNDED": 1})))
    assert read_after_deploy(old.PAID, aliased) is aliased.SETTLED


def test_a_replaced_field_of_a_named_tuple_blocks():
    old = NamedTuple("Options", [("notify", bool)])  # noqa: UP014 - two classes with one name
    new = NamedTuple("Options", [("dry_run", bool)])  # noqa: UP014

    assert "restore their old names" in read_after_deploy(old(True), new)


@loom.step
async def pass_on(execution: ExecutionRef) -> ExecutionRef:
    return execution


@loom.workflow
async def names_itself(ctx) -> ExecutionRef:
    return await pass_on(ctx.execution)


@with_workers
def test_a_workflow_may_return_its_execution(worker):
    async def main(ctx) -> list[ExecutionRef]:
        return [ctx.execution, await ctx.run_child(names_itself)]

    async def scene(counter):
        await counter.run(main, others=[names_itself])
        assert await counter.status() == "completed"

        own, child = await counter.client.result("w", type=list[ExecutionRef])

        assert own == (await counter.client.get("w")).ref
        assert child == (await counter.client.get(child.execution_id)).ref

    play(scene, **worker)


RETURNS = partial(test_a_workflow_may_return_its_execution, {})
MUTANTS = [
    (unpacking.Restorer._choose_class, "return enum", "pass", partial(test_an_enum_needs_no_annotation, "step", {})),
    (
        members.StoredNames.locate_enum,
        "module not in sys.modules",
        "True",
        test_an_enum_that_loom_cannot_find_blocks_until_it_has_an_annotation,
    ),
    (
        parameters._locate_position,
        "guesses_renames and ",
        "",
        partial(test_a_replaced_parameter_blocks_until_it_is_back, {}),
    ),
    (
        members.StoredNames._check_class,
        "if self._keeps_meanings",
        "if False",
        test_a_replaced_member_blocks_until_it_is_an_alias,
    ),
    (members._check_fields, "=guesses_renames", "=True", test_a_replaced_field_of_a_named_tuple_blocks),
    (unpacking._build_other, " | DecimalString", "", RETURNS),
]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[each[0].__qualname__ for each in MUTANTS])
def test_each_guard_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
