"""Annotations that Python accepts although the values differ: `name: str = None`, and a result of `-> None`."""
# ruff: noqa: D103, RUF013 - jobs are named by what they do, and implicit None is the subject

import asyncio
from typing import Annotated

import pytest
from pydantic import BaseModel, BeforeValidator

import loom
from loom.client.values.converter import Converter
from loom.kernel.store.argument_check import check_arguments
from loom.worker.commands import routed_calls
from loom.worker.schemas import workflows
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom, read_why


class Address(BaseModel):
    """A model, whose schema is a reference."""

    city: str


Trimmed = Annotated[str, BeforeValidator(lambda text: text.strip())]


def greet(name: str = None, tags: list[str] = None, *, address: Address = None, title: Trimmed = None) -> list:
    return [name, tags, address, title]


@pytest.mark.parametrize("queue", [None, "far"])
@on_loom
async def test_none_reaches_a_parameter_whose_default_is_none(env, queue):
    job = loom.job(queue=queue, constraints=True)(greet)
    env.work(job)
    job._queue = None  # on another queue than its own, the job routes its step

    execution = await env.client.start(job, None, None, address=None, title=None)
    await asyncio.sleep(5)

    assert (await env.client.get(execution.id)).display_status == "completed"
    assert await execution.result() == [None] * 4


@on_loom
async def test_none_still_blocks_for_another_default(env):
    @loom.job
    def wave(name: str = "world") -> None:
        pass

    env.work(wave)

    await env.until((await env.client.start(wave, None)).id, "blocked")


def test_a_start_by_name_may_pass_null_but_no_other_misfit():
    schema = workflows.describe_workflow(loom.job(greet)).input_schema.parse()

    assert check_arguments(schema, [], {"tags": None, "address": None}).faults == []
    assert check_arguments(schema, [], {"address": {}}).faults == ["address.city is missing"]


@on_loom
async def test_a_result_that_does_not_fit_names_a_remedy_that_repeats_no_effect(env):
    sent = []

    def make_job(annotation):
        def send():
            sent.append("mail")
            return "queued"

        send.__annotations__["return"] = annotation
        return loom.job(send)

    worker = env.work(make_job(None))
    execution = await env.client.start(make_job(str))
    await env.until(execution.id, "blocked")
    assert "doesn't fit the return annotation (correct that and resume" in await read_why(env, execution)

    await env.stop(worker)
    env.work(make_job(str))
    await env.client.resume(execution.id)

    assert await execution.result() == "queued"
    assert sent == ["mail"]


NONE = test_none_reaches_a_parameter_whose_default_is_none
MUTANTS = {
    "input": (Converter._unpack_input, "item is None", "False", NONE, {"queue": None}),
    "routed": (routed_calls.unpack_arguments, "form is None", "False", NONE, {"queue": "far"}),
    "schema": (
        workflows._describe_parameter,
        "default is not None",
        "True",
        test_a_start_by_name_may_pass_null_but_no_other_misfit,
        {},
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    function, old, new, test, arguments = MUTANTS[name]

    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test(**arguments)
