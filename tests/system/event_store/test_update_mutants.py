"""The stream of updates, broken on purpose. Each fault must fail a test."""

import asyncio
from dataclasses import replace
from functools import partial

import pytest

from loom.client import runs
from loom_event_store.clients import capacity
from loom_event_store.clients.updates import connection, feed, pages, reader
from tests.integration.clients import test_updates as t


def on_a_server(test, **given):
    """Return a function that runs this test with a server of its own."""

    async def run(monkeypatch):
        async with t.serve() as served:
            await test(served, **given, **({"monkeypatch": monkeypatch} if given else {}))

    return run


async def go_to_newest(self, cursor):
    """Don't search for earlier runs that are kept."""
    return runs.Cursor.before(await runs.read_next_run(self._store, self._ref(cursor), cursor.chain))


resumes = partial(on_a_server, t.test_a_stream_resumes_after_each_message_with_exactly_the_rest)
once = on_a_server(t.test_a_stream_has_everything_once_after_reruns_and_resumes_anywhere, page_events=200)

MUTANTS = {
    "step ids repeat": (
        pages,
        "identify_step",
        lambda run, command: command,
        lambda _: t.test_a_stream_waits_for_the_start_and_follows_every_run_to_the_end(),
    ),
    "pages aren't trimmed": (reader, "trim_page", lambda page: page, resumes(page_events=1)),
    "one page has all reports": (feed, "may_have_more", lambda page: not page.is_present, resumes(page_events=2)),
    "an id forgets the reports": (
        feed.m,
        "parse_id",
        lambda id, parse=feed.m.parse_id: replace(parse(id), report=0),
        resumes(page_events=200),
    ),
    "a deleted run hides later ones": (
        runs.Runs,
        "_locate_run_after",
        go_to_newest,
        on_a_server(t.test_deleted_runs_are_reported_and_kept_ones_are_found),
    ),
    "copies are sent again": (runs, "_is_repeated", lambda event, origin: False, once),
    "replaced results are taken for copies": (
        runs,
        "_is_repeated",
        lambda event, origin: event.seq <= origin["copied"],
        once,
    ),
    "a rerun counts as skipped": (runs.Runs, "_locate_rerun", lambda self, cursor: asyncio.sleep(0), once),
    "any chain will do": (
        reader,
        "of_chain",
        lambda head, chain: head,
        on_a_server(t.test_a_stream_never_continues_with_another_execution_of_the_same_id),
    ),
    "streams have no limit": (
        capacity.Share,
        "take",
        lambda self, size: None,
        t.test_streams_beyond_the_limit_wait_for_one_that_hangs_up,
    ),
    "a stalled reader keeps its memory": (
        connection.Connection,
        "_send_piece",
        lambda self, piece: self._send({"type": "http.response.body", "body": piece, "more_body": True}),
        t.test_a_reader_that_stops_reading_holds_one_page_and_only_for_a_while,
    ),
}


@pytest.mark.exhaustive
@pytest.mark.parametrize("name", MUTANTS)
async def test_each_fault_fails_a_test(name, monkeypatch):
    """The same tests pass without the fault."""
    owner, member, fault, test = MUTANTS[name]
    monkeypatch.setattr(owner, member, fault)

    with pytest.raises((AssertionError, KeyError, TimeoutError, ValueError)):
        async with asyncio.timeout(8):
            await test(monkeypatch)
