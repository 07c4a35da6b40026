"""Options for engines that keep their own state in metas and transcripts."""

from __future__ import annotations

from typing import Any

from loom.errors import Deleted, Invalid, Stale
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.pages import PAGE_BYTES
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import LEASE_MS, WORKFLOW, Execution, Harness, mint, mint_grant_secret

SUITE = Suite("engines")


@SUITE.case
async def a_list_includes_metas_if_asked(harness: Harness) -> None:
    """Without `include_meta` a list has only their texts."""
    name = mint("run")
    for turn in (1, 2):
        await (await harness.start_owned()).set_meta({"turn": turn}, name=name)

    plain = await harness.store.ask(c.ListExecutions(namespace=harness.namespace, name=name))
    whole = await harness.store.ask(c.ListExecutions(namespace=harness.namespace, name=name, include_meta=True))

    check_equal([meta and meta.meta for meta in plain.metas], [None, None])
    check_equal([meta and meta.meta for meta in whole.metas], ['{"turn":2}', '{"turn":1}'])


@SUITE.case
async def large_metas_end_a_page_early(harness: Harness) -> None:
    """The next page continues with the item that didn't fit."""
    name, size = mint("run"), 250_000
    fitting = PAGE_BYTES // size
    for _ in range(fitting + 1):
        await (await harness.start_owned()).set_meta("x" * size, name=name)
    asked: dict[str, Any] = {"namespace": harness.namespace, "name": name, "include_meta": True}

    first = await harness.store.ask(c.ListExecutions(**asked))
    second = await harness.store.ask(c.ListExecutions(**asked, cursor=first.cursor))

    check_equal((len(first.items), len(first.metas), len(second.items), second.cursor), (fitting, fitting, 1, None))


@SUITE.case
async def a_claim_recreates_a_deleted_execution_once(harness: Harness) -> None:
    """I19: the token continues. A late retry of the claim doesn't start the execution a second time."""
    execution = await harness.start_deleted()
    tombstone = await execution.head()
    how = c.StartIfAbsent(workflow=WORKFLOW, queue=harness.queue, recreate=True)
    call = c.Claim(**execution.at, start=how, grant_secret=mint_grant_secret(), owner="engine", ttl_ms=LEASE_MS)

    claimed = await harness.store.ask(call)

    check(claimed.head.incarnation != tombstone.incarnation, "the execution has a new incarnation")
    check(claimed.head.token > tombstone.token, "the token grows")
    check_equal((await harness.store.ask(call)).credential, claimed.credential)
    await harness.store.ask(c.Delete(**execution.at, credential=claimed.credential))
    await check_refused(Deleted, harness.store.ask(call))


@SUITE.case
async def a_message_recreates_a_deleted_receiver_once(harness: Harness) -> None:
    """A late retry of the message doesn't start the receiver a second time."""
    receiver = await harness.start_deleted()
    how = c.StartIfAbsent(workflow=WORKFLOW, queue=harness.queue, recreate=True)
    call = c.Send(**receiver.at, chain="*", message_id=mint("message"), name="mail", start=how)

    await harness.store.ask(call)

    check_equal((await receiver.head()).status, Status.PENDING)
    check_equal(len((await harness.store.ask(c.ReadInbox(**receiver.at))).items), 1)
    await harness.store.ask(c.Terminate(**receiver.at, incarnation="*", batch_id=mint()))
    await harness.store.ask(c.Delete(**receiver.at, incarnation="*"))
    await check_refused(Deleted, harness.store.ask(call))


@SUITE.case
async def a_credential_is_enough_to_delete(harness: Harness) -> None:
    """It names the incarnation. A call with neither deletes nothing, and so does that of a former owner."""
    ended, owned = await harness.start_ended(), await harness.start_owned()
    former = owned.held_credential
    await owned.release()
    await owned.claim()
    call = c.Delete(**owned.at, credential=owned.held_credential)

    async with harness.check_unchanged(ended):
        await check_refused(Invalid, harness.store.ask(c.Delete(**ended.at)))
    await check_refused(Stale, harness.store.ask(c.Delete(**owned.at, credential=former)))
    tombstone = await harness.store.ask(call)

    check_equal((await owned.head()).status, Status.DELETED)
    check_equal(await harness.store.ask(call), tombstone)


@SUITE.case
async def a_record_is_progress_only_if_its_owner_says_so(harness: Harness) -> None:
    """I27: an engine that writes no events can keep its claims from being delayed."""
    by_meta, by_transcript = await harness.start_owned(), await harness.start_owned()

    await by_meta.set_meta(1)
    await by_transcript.put_transcript("memory")
    check_equal(await _count_idle_claims(by_meta, by_transcript), [1, 1])

    await by_meta.set_meta(2, progress=True)
    await by_transcript.put_transcript("memory", progress=True)
    check_equal(await _count_idle_claims(by_meta, by_transcript), [0, 0])


async def _count_idle_claims(*executions: Execution) -> list[int]:
    return [(await execution.head()).claims_without_progress for execution in executions]
