"""Descriptions of workflows, and the list of those that workers know."""

from __future__ import annotations

from typing import Any

from loom.errors import TooLarge
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import WORKFLOW, Harness, mint, mint_grant_secret

SUITE = Suite("descriptions")


async def _poll(harness: Harness, *workflows: str, queue: str | None = None) -> None:
    at: dict[str, Any] = {"namespace": harness.namespace, "queue": queue or harness.queue}
    await harness.store.ask(
        c.ClaimRunnable(**at, workflows=workflows, max=1, grant_secret=mint_grant_secret(), owner=mint("w"))
    )
    await harness.pass_time(2)


def _item(version: str = "0", **members: Any) -> c.WorkflowDescription:
    return c.WorkflowDescription(**{"workflow": WORKFLOW, "code_version": version, **members})


async def _describe(harness: Harness, *items: c.WorkflowDescription, queue: str | None = None) -> None:
    await harness.store.ask(c.DescribeWorkflows(namespace=harness.namespace, queue=queue or harness.queue, items=items))


async def _list(harness: Harness, **members: Any) -> c.Workflows:
    return await harness.store.ask(c.ListWorkflows(namespace=harness.namespace, queue=harness.queue, **members))


async def _keys(harness: Harness, **members: Any) -> list[str]:
    return [f"{item.workflow}@{item.code_version}" for item in (await _list(harness, **members)).items]


@SUITE.case
async def a_description_is_listed_as_it_was_sent(harness: Harness) -> None:
    """Schemas keep their text. A workflow without a description is listed, too."""
    schema = RawJson('{ "maximum": 1.10, "title": "\\u0000é" }')
    await _describe(harness, _item(description="Grüßt.\n\n'Ada'", input_schema=schema, result_schema=RawJson("true")))
    await _poll(harness, f"{WORKFLOW}@0", "other@0")

    found = await _list(harness)

    described, bare = found.items
    check_equal((described.workflow, described.code_version, described.queue), (WORKFLOW, "0", harness.queue))
    check_equal(
        (described.description, described.input_schema, described.result_schema), ("Grüßt.\n\n'Ada'", schema, "true")
    )
    check_equal((bare.workflow, bare.description, bare.input_schema, bare.result_schema), ("other", None, None, None))
    check(0 <= found.now - (bare.polled_at or 0) < 60_000, "polled_at should be the time of the poll")


@SUITE.case
async def the_last_description_of_a_version_counts(harness: Harness) -> None:
    """It replaces all members, and nothing of other versions or queues."""
    await _poll(harness, f"{WORKFLOW}@1", f"{WORKFLOW}@2")
    await _describe(harness, _item("1", description="one"), _item("2", description="old", input_schema=RawJson("{}")))

    for _ in range(2):
        await _describe(harness, _item("2", description="new"))
    await _describe(harness, _item("2", description="elsewhere"), queue=f"{harness.queue}-2")

    listed = [(item.description, item.input_schema) for item in (await _list(harness)).items]
    check_equal(listed, [("new", None), ("one", None)])


@SUITE.case
async def the_version_that_a_start_gets_is_listed_first(harness: Harness) -> None:
    """A description alone makes no version known, because no worker may ever poll for it."""
    await _poll(harness, f"{WORKFLOW}@9", f"{WORKFLOW}@10")
    await _poll(harness, f"{WORKFLOW}@1")
    await _poll(harness, f"{WORKFLOW}@2", queue=f"{harness.queue}-2")
    await _describe(harness, _item("3"), _item(workflow="other"))

    started = await harness.start(code_version=None)

    check_equal(await _keys(harness), [f"{WORKFLOW}@{version}" for version in (1, 10, 9)])
    check_equal((await started.head()).code_version, "1")


@SUITE.case
async def old_versions_are_only_listed_by_name(harness: Harness) -> None:
    """Otherwise each deployment would make the list longer. A workflow without any worker keeps its newest version."""
    await _poll(harness, "a@1", "a@2", "b@1", "b@2")
    await harness.pass_days(1)
    await _poll(harness, "a@1")

    check_equal(await _keys(harness), ["a@1", "b@2"])
    check_equal(await _keys(harness, workflow="b", code_version="1"), ["b@1"])


@SUITE.case
async def pages_have_each_workflow_once(harness: Harness) -> None:
    """They are sorted by the bytes of the names."""
    await _poll(harness, "é@0", "a@0", "B@0")

    first = await _list(harness, limit=2)
    second = await _list(harness, limit=2, cursor=first.cursor)

    check_equal([item.workflow for item in (*first.items, *second.items)], ["B", "a", "é"])
    check_equal(second.cursor, None)
    check_equal(await _keys(harness, workflow="a"), ["a@0"])


@SUITE.case
async def too_large_descriptions_are_refused(harness: Harness) -> None:
    """Nothing of such a call is stored."""
    await _poll(harness, f"{WORKFLOW}@0")
    good, largest = _item(description="good"), RawJson.of("x" * (c.SCHEMA_BYTES - 2))

    for name in ("input_schema", "result_schema"):
        await _describe(harness, _item("1", **{name: largest}))
        await check_refused(TooLarge, _describe(harness, good, _item("1", **{name: RawJson(f"[{largest}]")})))
    await check_refused(TooLarge, _describe(harness, *[good] * (c.DESCRIPTIONS_MAX + 1)))

    check_equal([item.description for item in (await _list(harness)).items], [None])


@SUITE.case
async def the_longest_names_can_be_described(harness: Harness) -> None:
    """A store need not list them, but they don't keep the others from being stored."""
    name = "".join(chr(0x10000 + number * 4099) for number in range(255))
    await _poll(harness, f"{WORKFLOW}@0")

    await _describe(harness, _item(name, workflow=name[::-1]), _item(), queue=name)
    await _describe(harness, _item(name, workflow=name[::-1]), _item(description="short"))

    check_equal([item.description for item in (await _list(harness)).items], ["short"])


@SUITE.case
async def a_start_by_name_goes_to_the_queue_of_its_job(harness: Harness) -> None:
    """That includes a child. A start that names a version or a queue stays where it is."""
    job, own = mint("job"), f"{harness.queue}-own"
    await _describe(harness, _item(workflow=job, input_schema=RawJson.of({"x-queue": own})), queue=own)
    await _poll(harness, f"{job}@0", queue=own)
    parent = await harness.start_owned()

    started = [
        await harness.start(workflow=job, code_version=None, queue="default"),
        await parent.start_child("job", workflow=job, code_version=None, queue=None),
        await harness.start(workflow=job, code_version=None),
        await harness.start(workflow=job, queue="default"),
    ]

    check_equal([(await each.head()).queue for each in started], [own, own, harness.queue, "default"])
    await started[-1].terminate()  # or a worker of a live installation would be told of it for ever
