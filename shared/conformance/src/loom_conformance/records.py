"""Data beside the log: meta, transcripts and large values, with their limits and how long they are kept."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from loom.errors import IllegalTransition, Invalid, NotFound, Stale, TooLarge, UnchangedMismatch
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.records import Meta, NewMeta, NewTranscript
from loom.kernel.store import hung_steps
from loom.kernel.store.digests import digest_of_text
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import Execution, Harness, mint
from loom_conformance.large_values import forget_unused_values, read_value, store_value
from loom_conformance.waits import child, timer

SUITE = Suite("records")

ODD_JSON = RawJson(r'{"b": 1,  "a": "\ud800\u0000", "n": 123456789012345678901234567890.10}')
"""A value that a parser would change: order, spaces, a lone surrogate, NUL and a number with many digits."""
EVERY_BYTE = bytes(range(256)) * 300


# --- meta -------------------------------------------------------------------------------------------------------------


@SUITE.case
async def a_meta_comes_back_byte_for_byte(harness: Harness) -> None:
    """I62: the store keeps a meta as it was received."""
    execution = await harness.start_owned()

    version = await execution.set_meta(ODD_JSON, name="nightly", tags=("a", "b", "a"), state="loading")

    stored = await execution.meta()
    check_equal((stored.meta, stored.version, version), (ODD_JSON, 1, 1))
    check_equal((stored.name, stored.tags, stored.state), ("nightly", ("a", "b"), "loading"))
    check_equal(stored.fence, execution.held_credential.token)


@SUITE.case
async def without_a_meta_the_version_is_0(harness: Harness) -> None:
    """Reading a meta is no error if there is none, the execution doesn't exist, or it was deleted."""
    for execution in (await harness.start(), harness.unknown_execution(), await harness.start_deleted()):
        check_equal(await execution.meta(), Meta())


@SUITE.case
async def a_new_meta_keeps_the_texts_that_it_leaves_out(harness: Harness) -> None:
    """Otherwise an owner that doesn't know the name and tags would hide the execution from lists by them."""
    execution = await harness.start_owned()
    await execution.set_meta(1, name="nightly", tags=("a",), state="loading")

    await execution.set_meta(2)

    kept = await execution.meta()
    check_equal((kept.meta, kept.name, kept.tags, kept.state), ("2", "nightly", ("a",), "loading"))
    await execution.set_meta(3, name="", tags=(), state="")
    emptied = await execution.meta()
    check_equal((emptied.name, emptied.tags, emptied.state), (None, (), None))


@SUITE.case
async def a_meta_with_an_old_version_is_refused(harness: Harness) -> None:
    """`version` makes the call a compare-and-set, also for the first meta."""
    execution = await harness.start_owned()
    await execution.set_meta("one", version=0)

    for seen in (0, 2):
        await check_refused(UnchangedMismatch, execution.set_meta("two", version=seen))

    check_equal((await execution.meta()).meta, '"one"')
    check_equal(await execution.set_meta("two", version=1), 2)


@SUITE.case
async def a_retried_compare_and_set_has_the_first_result(harness: Harness) -> None:
    """I3: the owner may have lost the first response. Another value with the same version is not a retry."""
    execution = await harness.start_owned()
    await execution.set_meta("one", version=0)

    check_equal(await execution.set_meta("one", version=0), 1)
    await check_refused(UnchangedMismatch, execution.set_meta("other", version=0))

    await execution.release()
    check_equal(await execution.set_meta("one", version=0), 1)
    await check_refused(Stale, execution.set_meta("other", version=0))


@SUITE.case
async def a_meta_over_a_limit_is_refused(harness: Harness) -> None:
    """The error names the limit, and nothing is stored."""
    execution, limits = await harness.start_owned(), await harness.limits()

    await check_refused(TooLarge, execution.set_meta("x" * limits.meta_bytes))
    await check_refused(TooLarge, execution.set_meta(1, tags=tuple(map(str, range(limits.meta_tags + 1)))))

    check_equal((await execution.meta()).version, 0)
    await execution.set_meta("x" * (limits.meta_bytes - 2))


@SUITE.case
async def in_unfenced_mode_the_last_writer_wins(harness: Harness) -> None:
    """Records need no credential until the first claim, and none can be written after the end."""
    execution = await harness.start_unfenced()
    await execution.set_meta(1)
    await execution.set_meta(2)
    await execution.put_transcript("a")
    check_equal((await execution.meta()).meta, "2")

    await execution.append("EXECUTION_COMPLETED")

    await check_refused(IllegalTransition, execution.set_meta(3))
    await check_refused(IllegalTransition, execution.put_transcript("b"))
    check_equal((await execution.meta()).meta, "2")


@SUITE.case
async def an_append_writes_events_and_records_together(harness: Harness) -> None:
    """I2: if one part is refused, nothing is written."""
    execution = await harness.start_owned()
    records = (NewTranscript(ref="turns/1", data=EVERY_BYTE),)

    refused = execution.append("A", set_meta=NewMeta(meta=RawJson("1"), version=7), transcripts=records)
    await check_refused(UnchangedMismatch, refused)
    check_equal((await execution.kinds(), await execution.transcripts()), (["EXECUTION_STARTED"], []))

    await execution.append("A", set_meta=NewMeta(meta=RawJson("1"), state="turn 1"), transcripts=records)
    check_equal(((await execution.meta()).state, await execution.read_transcript("turns/1")), ("turn 1", EVERY_BYTE))


@SUITE.case
async def the_meta_of_an_append_keeps_what_it_leaves_out(harness: Harness) -> None:
    """I49: a status must not erase the tags, and a tag must not erase the status."""
    execution = await harness.start_owned()
    await execution.append("A", set_meta=NewMeta(tags=("b", "a", "b")))
    expected = Meta(version=1, meta=RawJson("null"), tags=("b", "a"), fence=execution.held_credential.token)
    check_equal(await execution.meta(), expected)

    await execution.set_meta(1, name="nightly")
    await execution.append("B", set_meta=NewMeta(meta=ODD_JSON, state="loading"))
    expected = replace(expected, version=3, meta=ODD_JSON, name="nightly", state="loading")
    check_equal(await execution.meta(), expected)

    await execution.release()
    await execution.claim()
    await execution.append("C", set_meta=NewMeta(tags=()))
    expected = replace(expected, version=4, tags=(), fence=execution.held_credential.token)
    check_equal(await execution.meta(), expected)

    await execution.append("D", set_meta=NewMeta(state=""))
    check_equal(await execution.meta(), replace(expected, version=5, state=None))


@SUITE.case
async def a_retried_or_refused_append_writes_no_meta(harness: Harness) -> None:
    """I3, I49: otherwise a late retry or an old owner would bring back an old status."""
    execution, limits = await harness.start_owned(), await harness.limits()
    first = execution.append_call("A", set_meta=NewMeta(state="first"))
    await harness.store.ask(first)
    await execution.append("B", set_meta=NewMeta(state="second"))
    stored = await execution.meta()
    too_large = NewMeta(meta=RawJson.of("x" * limits.meta_bytes))

    await harness.store.ask(first)
    await check_refused(TooLarge, execution.append("C", set_meta=too_large))
    await execution.evict()
    await check_refused(Stale, execution.append("C", set_meta=NewMeta(state="late")))
    await check_refused(Stale, execution.append("C", set_meta=too_large))

    check_equal(await execution.meta(), stored)


@SUITE.case
async def a_park_and_an_end_write_the_meta(harness: Harness) -> None:
    """I49: the meta can't be ahead of the log or behind it, because both are written in one transaction."""
    execution = await harness.start_owned()
    await execution.park(timer(0), set_meta=NewMeta(meta=RawJson("1"), state="waits"))
    check_equal((await execution.meta()).state, "waits")

    await execution.resume()
    await execution.claim()
    await execution.append("EXECUTION_COMPLETED", set_meta=NewMeta(meta=RawJson("2"), state="done"))
    check_equal((await execution.meta()).state, "done")


@SUITE.case
async def the_next_link_has_the_meta(harness: Harness) -> None:
    """I58: lists by name and tags find a chain under its id, however often it was continued."""
    execution = await harness.start_owned()
    await execution.set_meta(1, name="nightly")

    following = await execution.continue_as_new()

    check_equal(((await following.meta()).name, (await following.meta()).version), ("nightly", 1))
    await following.claim()
    last = await following.continue_as_new(set_meta=NewMeta(meta=RawJson("2")))
    check_equal((await last.meta()).meta, "2")


# --- transcripts ------------------------------------------------------------------------------------------------------


@SUITE.case
async def a_transcript_comes_back_byte_for_byte(harness: Harness) -> None:
    """I62: any bytes are allowed, also none. A second call replaces them."""
    execution = await harness.start_owned()

    stored = await execution.put_transcript("turns/1", EVERY_BYTE)

    check_equal(await execution.read_transcript("turns/1"), EVERY_BYTE)
    (listed,) = (await harness.store.ask(c.ListTranscripts(**execution.at))).items
    check_equal(listed, stored)
    check_equal((listed.size, len(listed.digest)), (len(EVERY_BYTE), 64))
    await execution.put_transcript("turns/1", b"")
    check_equal(await execution.read_transcript("turns/1"), b"")


@SUITE.case
async def transcripts_are_listed_by_prefix_in_byte_order(harness: Harness) -> None:
    """The order is that of the bytes, in all stores. `after` continues a list."""
    execution = await harness.start_owned()
    names = ["a", "a/b", "a/ä", "a0", "B", "a%2Fb", "a_b", "\N{WAFFLE}", "\N{FULLWIDTH LATIN SMALL LETTER A}"]
    for name in names:
        await execution.put_transcript(name)

    in_order = sorted(names, key=lambda name: name.encode())
    check_equal(await execution.transcripts(), in_order)
    check_equal(await execution.transcripts(prefix="a/"), ["a/b", "a/ä"])
    check_equal(await execution.transcripts(after=in_order[2], limit=3), in_order[3:6])


@SUITE.case
async def a_name_that_is_no_path_is_refused(harness: Harness) -> None:
    """Names are parts of URLs, so that a client or proxy could change empty parts and dots."""
    execution = await harness.start_owned()

    for ref in ("", ".", "..", "a/../b", "a//b", "/a", "a/", "a/.", "x" * 256):
        await check_refused(Invalid, execution.put_transcript(ref))

    check_equal(await execution.transcripts(), [])
    await execution.put_transcript("x" * 255)
    await execution.put_transcript("...")


@SUITE.case
async def a_missing_transcript_is_not_found(harness: Harness) -> None:
    """Deleting it is no error: it may be a retry."""
    execution = await harness.start_owned()
    await execution.put_transcript("a")

    for _ in range(2):
        await execution.delete_transcript("a")

    await check_refused(NotFound, execution.read_transcript("a"))


@SUITE.case
async def a_transcript_over_the_limit_is_refused(harness: Harness) -> None:
    """A transcript may be much larger than an event."""
    execution, limits = await harness.start_owned(), await harness.limits()

    await execution.put_transcript("a", bytes(limits.transcript_bytes))
    await check_refused(TooLarge, execution.put_transcript("b", bytes(limits.transcript_bytes + 1)))

    check_equal(await execution.transcripts(), ["a"])


@SUITE.case
async def records_are_deleted_with_the_execution(harness: Harness) -> None:
    """I62: a new execution with the same id has none of them, and the old owner can't write any."""
    execution = await harness.start_owned()
    await execution.set_meta(1, name="old")
    await execution.put_transcript("a")
    await execution.terminate()
    await execution.delete()

    await check_refused(NotFound, execution.read_transcript("a"))
    check_equal((await execution.meta(), await execution.transcripts()), (Meta(), []))

    successor = await execution.recreate()
    check_equal((await successor.meta(), await successor.transcripts()), (Meta(), []))
    await check_refused(Stale, execution.set_meta(2))
    await check_refused(Stale, execution.put_transcript("a"))


# --- reports ----------------------------------------------------------------------------------------------------------


@SUITE.case
async def a_report_replaces_the_values_from_its_start_on(harness: Harness) -> None:
    """I64: a new attempt begins with 0, so its readers drop what the last attempt said. Other steps keep theirs."""
    execution = await harness.start_owned()
    await execution.report("answer", 0, "The", "cat")
    await execution.report("other", 0, 1)
    await execution.report("answer", 2, "sat")
    first, other, last = await execution.read_reports()
    check_equal(
        [(row.step, row.start, row.values) for row in (first, last)],
        [("answer", 0, '["The","cat"]'), ("answer", 2, '["sat"]')],
    )
    check(first.number < other.number < last.number, "numbers grow")

    await execution.report("answer", 0, "A")

    kept, latest = await execution.read_reports()
    check_equal((kept, latest.values), (other, '["A"]'))
    check_equal(await execution.read_reports(after=last.number), (latest,))


@SUITE.case
async def reports_end_with_the_result_of_their_step(harness: Harness) -> None:
    """I64: a reader gets the recorded result and no words beside it."""
    execution = await harness.start_owned()
    await execution.report("answer", 0, "The")
    await execution.report("other", 0, 1)

    await execution.append("STEP_COMPLETED", end_reports=("answer",))

    (left,) = await execution.read_reports()
    check_equal(left.step, "other")
    await execution.terminate()
    await execution.delete()
    check_equal(await execution.read_reports(), ())


@SUITE.case
async def description_has_the_last_report_and_then_the_result(harness: Harness) -> None:
    """A status page gets both from one call."""
    execution = await harness.start_owned()
    await execution.report("answer", 0, "The")
    await execution.report("answer", 1, "cat", "sat")
    call = c.DescribeExecution(**execution.at)

    running = await harness.store.ask(call)
    await execution.append("EXECUTION_COMPLETED")
    completed = await harness.store.ask(call)

    check_equal(running, c.ExecutionDescription(state="running", progress=RawJson('"sat"'), reported_by="answer"))
    check_equal(completed.state, "completed")
    check_equal(completed.progress, None)


async def _read_reasons(execution: Execution, code: str) -> list[c.Reason]:
    why = await execution.store.ask(c.ReadWhy(**execution.at))
    return [reason for reason in why.reasons if reason.code == code]


@SUITE.case
async def why_has_the_last_report_of_each_running_step(harness: Harness) -> None:
    """With its time. The reports of an earlier owner belong to attempts that are over."""
    execution, before = await harness.start_owned(), await harness.now()
    await execution.report("answer", 0, "The")
    await execution.report("train", 0, 0.5)
    await execution.report("answer", 1, "cat", "sat")

    reasons, after = await _read_reasons(execution, "report"), await harness.now()
    await execution.release()
    await execution.claim()

    check_equal([(each.key, each.detail) for each in reasons], [("train", "0.5"), ("answer", '"sat"')])
    check(all(before <= (each.since or 0) <= after for each in reasons), f"reports have their times: {reasons}")
    check_equal(await _read_reasons(execution, "report"), [])


@SUITE.case
async def a_hung_step_is_a_need_until_the_next_claim(harness: Harness) -> None:
    """Its worker's notice also counts after a park and a resume, because the thread stays."""
    execution = await harness.start_owned(namespace=mint("hung"))
    found = []

    async def look() -> None:
        needs = await harness.store.ask(c.ListNamespaceNeeds(namespace=execution.ref.namespace))
        hung = [need.oldest for need in needs.items if need.code == "hung"]
        found.append((hung, [(each.key, each.owner) for each in await _read_reasons(execution, "hung")]))

    async def notice() -> None:
        data = hung_steps.write_notice(execution.held_credential.token, "gpu-1", [("0/train/0", await harness.now())])
        await execution.put_transcript(hung_steps.REF, data)

    park, claim = partial(execution.park, timer()), execution.claim
    for change in (notice, park, execution.resume, claim, notice, execution.release, claim, park, execution.terminate):
        await change()
        await look()

    hung = [(execution.ref,)], [("0/train/0", "gpu-1")]
    check_equal(found, [hung if is_hung else ([], []) for is_hung in (1, 1, 1, 0, 1, 1, 0, 0, 0)])


@SUITE.case
async def the_caller_of_a_routed_step_gets_its_reports_until_it_ends(harness: Harness) -> None:
    """I64: readers of the caller see them under the step's id. The reports of other children stay with these."""
    caller = await harness.start_owned()
    routed, other = await caller.start_child("~step:0.1/train/2#1.1@gpu"), await caller.start_child("other")
    for each in (routed, other):
        await each.claim()
        await each.report("0/train/0", 0, 1)
    await caller.terminate()

    await routed.report("0/train/0", 1, 2)

    check_equal([(row.step, row.values) for row in await caller.read_reports()], [("0.1/train/2", "[1]")])
    check_equal([row.values for row in await routed.read_reports()], ["[1]", "[2]"])


@SUITE.case
async def an_execution_has_a_limited_number_of_reports(harness: Harness) -> None:
    """A report that is no array, or too large, is refused. Numbers are not given again."""
    execution = await harness.start_owned()
    await check_refused(Invalid, execution.report("answer", 0, values=RawJson("1")))
    await check_refused(TooLarge, execution.report("answer", 0, "x" * (await harness.limits()).event_bytes))
    await execution.report("answer", 0, 1)
    (first,) = await execution.read_reports()

    await execution.append("STEP_COMPLETED", end_reports=("answer",))
    await execution.report("answer", 0, 2)

    (second,) = await execution.read_reports(after=first.number)
    check_equal(second.values, "[2]")


# --- large values -----------------------------------------------------------------------------------------------------


@SUITE.case
async def a_large_value_is_stored_under_its_digest(harness: Harness) -> None:
    """I63: nobody can change it, because another value has another digest. Storing it twice is no error."""
    payload, digest = await store_value(harness, EVERY_BYTE)
    again, _ = await store_value(harness, EVERY_BYTE)

    check_equal((payload, await read_value(harness, digest)), (again, EVERY_BYTE))

    wrong = c.PutValue(namespace=harness.namespace, digest=digest, data=b"other")
    await check_refused(Invalid, harness.store.ask(wrong))
    too_long = bytes((await harness.limits()).value_bytes + 1)
    await check_refused(TooLarge, store_value(harness, too_long))
    await check_refused(NotFound, read_value(harness, "0" * 64))


@SUITE.case
async def a_large_value_is_kept_while_a_log_or_inbox_refers_to_it(harness: Harness) -> None:
    """I63: an input, an event, a message and a result each keep their value, also after days."""
    texts = [mint(f"{what}\u0000") for what in ("input", "event", "message", "result")]
    (given, _), (written, _), (sent, _), (returned, _) = [await store_value(harness, text.encode()) for text in texts]
    execution = await harness.start_owned(input=given)
    await execution.append(NewEvent(kind="A", payload=RawJson(f'{{"result":{written}}}')))
    await execution.store.ask(c.Send(**execution.at, chain="*", message_id=mint(), name="mail", payload=sent))
    await execution.append(NewEvent(kind="EXECUTION_COMPLETED", payload=returned))

    await forget_unused_values(harness)

    for text in texts:
        check_equal(await read_value(harness, digest_of_text(text)), text.encode())


@SUITE.case
async def a_parent_keeps_the_large_result_of_a_deleted_child(harness: Harness) -> None:
    """I63: it gets a reference, and no copy."""
    payload, digest = await store_value(harness, mint().encode())
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.claim()
    await kid.append(NewEvent(kind="EXECUTION_COMPLETED", payload=payload))
    await parent.park(child("kid"))
    await parent.resume("kid", "kid")
    await kid.delete()

    await forget_unused_values(harness)
    await read_value(harness, digest)

    await parent.terminate()
    await parent.delete()
    await forget_unused_values(harness)
    await check_refused(NotFound, read_value(harness, digest))


@SUITE.case
async def the_next_link_keeps_the_large_values_of_its_messages(harness: Harness) -> None:
    """I63: the ended link may be deleted before the message is read."""
    payload, digest = await store_value(harness, mint().encode())
    execution = await harness.start_owned()
    await execution.store.ask(c.Send(**execution.at, chain="*", message_id="m", name="mail", payload=payload))
    await execution.continue_as_new()
    await execution.ended_link.delete()

    await forget_unused_values(harness)

    await read_value(harness, digest)


# --- lists ------------------------------------------------------------------------------------------------------------


@SUITE.case
async def lists_filter_by_the_texts_of_the_meta(harness: Harness) -> None:
    """An execution matches with the same name, all of the tags and one of the states."""
    own = mint("list")
    first = await _start_with_meta(harness, own, name=own, tags=("a", "b"), state="loading")
    second = await _start_with_meta(harness, own, name=own, tags=("b",), state="done")
    plain = await harness.start(execution_id=f"{own}-plain")

    async def find(**members: object) -> list[str]:
        call = c.ListExecutions(namespace=harness.namespace, id_prefix=own, **members)  # type: ignore[arg-type]
        return [head.execution_id for head in (await harness.store.ask(call)).items]

    one, two = first.ref.execution_id, second.ref.execution_id
    check_equal(await find(), [plain.ref.execution_id, two, one])
    check_equal(await find(with_meta=True), [two, one])
    check_equal(await find(name=own), [two, one])
    check_equal(await find(name="other"), [])
    check_equal(await find(tags=("b",)), [two, one])
    check_equal(await find(tags=("b", "a")), [one])
    check_equal(await find(states=("loading", "other")), [one])
    check_equal(await find(states=()), [])
    check_equal(await find(name=own, tags=("a",), states=("done",)), [])


@SUITE.case
async def lists_show_the_texts_of_each_meta(harness: Harness) -> None:
    """A list has no `meta`, because a page of them could have many megabytes."""
    own = mint("list")
    await harness.start(execution_id=f"{own}-plain")
    execution = await _start_with_meta(harness, own, name="nightly", tags=("a",), state="loading")

    page = await harness.store.ask(c.ListExecutions(namespace=harness.namespace, id_prefix=own))

    check_equal(page.metas, (replace(await execution.meta(), meta=None), None))
    check(page.items[0].execution_id == execution.ref.execution_id, "the metas are in the order of the items")


async def _start_with_meta(harness: Harness, prefix: str, **texts: object) -> Execution:
    execution = await harness.start_owned(execution_id=mint(prefix))
    await execution.set_meta(1, **texts)
    return execution
