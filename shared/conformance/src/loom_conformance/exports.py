"""The export of many executions at once, from which the archive is written."""

from __future__ import annotations

from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.log_digests import digest_log
from loom.kernel.model.pages import PAGE_BYTES
from loom.kernel.retention.archive_lines import encode_lines
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal
from loom_conformance.harness import Execution, Harness, event
from loom_conformance.large_values import store_value

SUITE = Suite("exports")


@SUITE.case
async def an_export_has_what_the_reads_of_one_execution_return(harness: Harness) -> None:
    """I47: head, events, edges and meta, whoever else is in the call."""
    parent, plain = await harness.start_owned(), await harness.start_ended()
    await parent.append(event("NOTED", "Zoë\u2028\n"))
    await parent.set_meta({"step": 2}, name="nightly")
    for key in ("b", "a"):
        child = await parent.start_child(key)
        await child.claim()
        await child.end(value=key)
    await parent.end()

    exports = await _export(harness, parent, plain)

    check_equal(len(exports), 2)
    for execution, export, metas in zip((parent, plain), exports, ([await parent.meta()], []), strict=True):
        head, log, edges = await execution.head(), await execution.log(), await execution.edges()
        check_equal(export.lines, encode_lines([head, *log, *edges.values(), *metas]))
        check_equal((export.events, export.edges, export.log_digest), (len(log), len(edges), digest_log(log)))


@SUITE.case
async def an_export_leaves_out_what_it_cannot_return_whole(harness: Harness) -> None:
    """I47: the archive would lack these transcripts, messages and large values."""
    with_transcript, with_message, with_value = [await harness.start_owned() for _ in range(3)]
    await with_transcript.put_transcript("turns/1")
    await with_message.send()
    await with_value.append(NewEvent(kind="NOTED", payload=(await store_value(harness, b"large"))[0]))
    for execution in (with_transcript, with_message, with_value):
        await execution.end()
    others = await harness.start_owned(), await harness.start_deleted(), await harness.start_ended(namespace="other")

    check_equal(await _export(harness, with_transcript, with_message, with_value, *others), ())


@SUITE.case
async def an_export_is_no_larger_than_a_page(harness: Harness) -> None:
    """A small execution still fits in after a large one was left out."""
    large, small = await harness.start_owned(), await harness.start_ended()
    size = (await harness.limits()).event_bytes // 2
    for _ in range(PAGE_BYTES // size):
        await large.append(event("NOTED", "x" * size))
    await large.end()

    exported = [export.incarnation for export in await _export(harness, large, small)]

    check(exported == [small.ref.incarnation], "only the small execution is exported")


async def _export(harness: Harness, *executions: Execution) -> tuple[c.Export, ...]:
    incarnations = tuple(execution.ref.incarnation for execution in executions)
    return (await harness.store.ask(c.ExportExecutions(namespace=harness.namespace, incarnations=incarnations))).items
