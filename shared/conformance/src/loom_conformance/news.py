"""News: the work that waits for a busy owner, read without renewing its lease."""

from __future__ import annotations

from loom.errors import Invalid, TooLarge
from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import Execution, Harness

SUITE = Suite("news")


def _watch(execution: Execution, mark: str | None = None) -> c.Watched:
    own = execution.held_credential
    return c.Watched(execution_id=own.execution_id, incarnation=own.incarnation, token=own.token, mark=mark)


async def _read(harness: Harness, *watched: c.Watched) -> tuple[c.NewsItem, ...]:
    return (await harness.store.ask(c.ReadNews(namespace=harness.namespace, items=watched))).items


@SUITE.case
async def news_are_reported_once(harness: Harness) -> None:
    """H14: waiting messages and cancel requests are reported once, and again with whatever comes next."""
    execution = await harness.start_owned()
    check_equal(await _read(harness, _watch(execution)), ())

    await execution.send("mail")
    (first,) = await _read(harness, _watch(execution))
    check_equal(first.pending, c.PendingWork(messages=True))
    check_equal(await _read(harness, _watch(execution, first.mark)), ())

    await execution.send("mail")
    (second,) = await _read(harness, _watch(execution, first.mark))
    check_equal(second.pending, first.pending)

    requested = await execution.cancel()
    (third,) = await _read(harness, _watch(execution, second.mark))
    check_equal(third.pending, c.PendingWork(messages=True, cancel_seq=requested.cancel_seq))
    check_equal(await _read(harness, _watch(execution, third.mark)), ())


@SUITE.case
async def news_report_each_child_that_ended(harness: Harness) -> None:
    """H14: each child that ends is reported, even if the outcome of an earlier one has not been consumed yet."""
    parent = await harness.start_owned()
    kids = [await parent.start_child(key) for key in ("a", "b")]
    check_equal(await _read(harness, _watch(parent)), ())

    mark: str | None = None
    for kid in kids:
        await kid.end()
        (item,) = await _read(harness, _watch(parent, mark))
        check_equal(item.pending, c.PendingWork(outcomes=True))
        check_equal(await _read(harness, _watch(parent, item.mark)), ())
        mark = item.mark


@SUITE.case
async def news_report_a_lost_execution_once(harness: Harness) -> None:
    """A lost execution is reported once, whether an operator evicted or ended it, or its owner parked it."""
    taken, ended, parked, kept = [await harness.start_owned() for _ in range(4)]
    watched = [_watch(execution) for execution in (taken, ended, parked, kept)]
    await taken.evict()
    await ended.terminate()
    await parked.park()

    items = await _read(harness, *watched)

    check_equal({item.execution_id for item in items}, {own.execution_id for own in watched[:3]})
    check_equal({item.pending for item in items}, {None})
    again = [_watch(execution, item.mark) for execution, item in zip((taken, ended, parked), items, strict=True)]
    check_equal(await _read(harness, *again), ())


@SUITE.case
async def reading_news_does_not_renew_a_lease(harness: Harness) -> None:
    """Reading news doesn't renew a lease. A renewal shows that the owner is alive; its open long poll doesn't."""
    execution = await harness.start_owned()

    async with harness.check_unchanged(execution):
        await _read(harness, _watch(execution))


@SUITE.case
async def news_are_read_for_one_to_a_thousand_executions(harness: Harness) -> None:
    """One call asks about 1 to 1,000 executions, each once. More need another call."""
    execution = await harness.start_owned()
    watched = _watch(execution)
    many = tuple(
        c.Watched(execution_id=ExecutionId(f"nobody-{number}"), incarnation=watched.incarnation, token=watched.token)
        for number in range(1_001)
    )

    await check_refused(Invalid, _read(harness))
    await check_refused(Invalid, _read(harness, watched, watched))
    await check_refused(TooLarge, _read(harness, *many))
    check(len(await _read(harness, *many[1:])) == 1_000, "each execution that is not owned is reported")
