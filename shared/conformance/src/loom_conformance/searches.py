"""The search of inputs, and the excerpts for a list."""

from __future__ import annotations

import hashlib
from dataclasses import replace
from typing import Any

from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import RawJson
from loom.stores.event_store import iterate_pages
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal
from loom_conformance.harness import Execution, Harness, mint

SUITE = Suite("searches")
CODED = RawJson('{"loom.coded":"QWRh"}')


async def _start(harness: Harness, input: str, **members: Any) -> Execution:
    return await harness.start(input=RawJson(input), group=harness.queue, **members)


async def _start_large(harness: Harness) -> Execution:
    data = f'["Ada", "{mint()}"]'.encode()
    digest = hashlib.sha256(data).hexdigest()
    stored = await harness.store.ask(c.PutValue(namespace=harness.namespace, digest=digest, data=data))
    return await _start(harness, stored.payload)


def _search_call(harness: Harness, text: str | None, **members: Any) -> c.SearchInputs:
    """The group keeps the executions of other cases out."""
    return c.SearchInputs(namespace=harness.namespace, group=harness.queue, text=text, **members)


async def _read_pages(harness: Harness, call: c.SearchInputs) -> list[c.InputSearch]:
    return [page async for page in iterate_pages(harness.store.ask, call)]


async def _check_search(harness: Harness, text: str, newest_first: list[Execution], **filters: Any) -> None:
    """Follow the cursors through pages of one, and compare."""
    pages = await _read_pages(harness, _search_call(harness, text, limit=1, **filters))
    found = [head.incarnation for page in pages for head in page.items]
    check_equal(found, [execution.ref.incarnation for execution in newest_first], f"the matches of {text!r}")


async def _read_excerpts(harness: Harness, *executions: Execution) -> tuple[c.Excerpt, ...]:
    incarnations = tuple(execution.ref.incarnation for execution in executions)
    return (await harness.store.ask(c.ReadExcerpts(namespace=harness.namespace, incarnations=incarnations))).items


@SUITE.case
async def a_search_compares_decoded_values_in_any_case(harness: Harness) -> None:
    """Escapes, the punctuation of JSON and the other members of a start aren't part of any value."""
    plain = await _start(harness, '[{"to": ["Jürgen.Strauß@example.com"]}, 1194.50]', workflow="nadir")
    escaped = await _start(harness, r'["J\u00dcRGEN.STRAUSS@example.com", "\nada \"7\""]')
    keyed = await _start(harness, '{"jürgen.strauss@example.com": true}')

    await _check_search(harness, "jÜrgen.strauss@", [keyed, escaped, plain])
    await _check_search(harness, "1194.50", [plain])
    await _check_search(harness, 'ada "7"', [escaped])
    for text in ("nad", "u00dc", '"to"', "%", "true"):
        await _check_search(harness, text, [])


@SUITE.case
async def a_search_works_beside_the_filters_of_lists(harness: Harness) -> None:
    """A deleted execution has no input left."""
    workflow, tag = mint("workflow"), mint("tag")
    tagged = await _start(harness, '["Ada"]', tags=(tag,))
    failed = await _start(harness, '["Ada"]', workflow=workflow)
    other = await _start(harness, '["Bob"]', workflow=workflow)
    deleted = await _start(harness, '["Ada"]', workflow=workflow)
    for execution in (failed, other, deleted):
        await execution.fail()
    await deleted.delete()
    (group,) = (await harness.store.ask(c.ListFailures(namespace=harness.namespace, workflow=workflow))).items

    await _check_search(harness, "ada", [failed, tagged])
    await _check_search(harness, "ada", [tagged], tags=(tag,))
    await _check_search(harness, "ada", [failed], workflow=workflow)
    await _check_search(harness, "ada", [tagged], statuses=(Status.PENDING,))
    await _check_search(harness, "ada", [failed], cause=group.cause)
    await _check_search(harness, "ada", [], cause=group.cause, tags=(tag,))


@SUITE.case
async def a_search_counts_the_inputs_that_it_cannot_read(harness: Harness) -> None:
    """A marker's own text is no match. Without a text, the caller gets the inputs."""
    oldest = await _start(harness, '["Bob"]')
    await _start_large(harness)
    await _start(harness, CODED)
    await _start(harness, CODED)

    search = await harness.store.ask(_search_call(harness, "loom"))
    first = await harness.store.ask(_search_call(harness, None, limit=2))
    rest = await harness.store.ask(_search_call(harness, None, cursor=first.inputs[0].cursor))

    check_equal(search, c.InputSearch(searched=4, oldest_at=(await oldest.head()).created_at, large=1, coded=2))
    check_equal([each.input for each in first.inputs], [CODED, CODED])
    check_equal([each.input for each in rest.inputs[::2]], [CODED, '["Bob"]'])


@SUITE.case
async def a_search_stops_after_four_mebibytes_and_goes_on(harness: Harness) -> None:
    """No execution is skipped, or looked at twice."""
    started = [await _start(harness, f'["Ada", "{"x" * 900_000}"]') for _ in range(5)]

    pages = await _read_pages(harness, _search_call(harness, "ada"))

    check_equal([page.searched for page in pages], [4, 1])
    check_equal([head.ref for page in pages for head in page.items], [each.ref for each in reversed(started)])


@SUITE.case
async def the_last_start_of_a_debounced_run_has_its_input(harness: Harness) -> None:
    """I71: the workflow never gets the earlier inputs."""
    first = harness.start_call(if_exists="again", debounce_ms=3_600_000, input=RawJson('["Ada"]'), group=harness.queue)
    execution = harness.wrap_started(await harness.store.ask(first))
    await harness.store.ask(replace(first, batch_id=mint(), input=RawJson('["Bob"]'), debounce_ms=0))
    await execution.claim()
    await execution.park()

    await _check_search(harness, "ada", [])
    await _check_search(harness, "bob", [execution])
    check_equal((await _read_excerpts(harness, execution))[0].beginning, '["Bob"]')


@SUITE.case
async def an_excerpt_has_the_beginning_of_the_input_and_the_error(harness: Harness) -> None:
    """The second read finds the error in the run's trouble."""
    long = await _start(harness, f'["{"ü" * 5_000}"]', workflow='"input":')
    failed = await _start(harness, '[7, "Ada"]')
    await failed.fail(failure=RawJson.of({"type": "Declined", "message": "no funds"}))
    large, coded, deleted = await _start_large(harness), await _start(harness, CODED), await harness.start_deleted()
    declined = c.Origin(error="Declined", message="no funds")
    expected = (
        c.Excerpt(incarnation=deleted.ref.incarnation),
        c.Excerpt(incarnation=coded.ref.incarnation, is_coded=True),
        c.Excerpt(incarnation=large.ref.incarnation, is_large=True),
        c.Excerpt(incarnation=failed.ref.incarnation, beginning='[7, "Ada"]', origin=declined),
        c.Excerpt(incarnation=long.ref.incarnation, beginning=f'["{"ü" * 197}…'),
    )

    for _ in range(2):
        check_equal(await _read_excerpts(harness, long, failed, large, coded, deleted), expected)


@SUITE.case
async def no_input_of_another_namespace_is_read(harness: Harness) -> None:
    """A caller could guess an incarnation."""
    foreign = await _start(harness, '["Ada"]', namespace=mint("namespace"))

    check(not await _read_excerpts(harness, foreign), "an excerpt of another namespace was returned")
    await _check_search(harness, "ada", [])
