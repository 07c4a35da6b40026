"""Writes that make executions runnable, and claim them in the same statement for polls that wait here (ADR 16)."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Sequence
from typing import Any

import asyncpg

from loom.kernel import calls as c
from loom.kernel.rules.polls import LOGS_BYTES, LOGS_EVENTS, add_logs
from loom.kernel.rules.tails import TAIL_EVENTS
from loom.kernel.store.digests import grant_hash
from loom.stores.connections import is_lost
from loom_event_store.polls.waiting_claims import WaitingClaim, WaitingClaims
from loom_event_store.postgres import coverage
from loom_event_store.postgres.calls import FunctionCall
from loom_event_store.postgres.claims import claimed_from
from loom_event_store.postgres.function_faults import warn_of_fault
from loom_event_store.postgres.statements import Parameters, Statements
from loom_event_store.storage import rows
from loom_event_store.storage.rows import Row

_Calls = Sequence[FunctionCall[Any]]


async def make_and_hand_over(
    at: Statements, statement: str, calls: _Calls, waiting_claims: WaitingClaims
) -> list[Row | None]:
    """Return the row of each call, as `Statements.make` does. If that fails with polls, make the calls without them."""
    given = [call.parameters for call in calls]
    namespace, awaited = _choose_awaited(calls, waiting_claims)
    work = {id: queue for call in awaited for id, queue in call.work}
    with waiting_claims.lend(namespace, set(work.values())) as polls:
        if lent := [poll for poll in polls if coverage.HAND_OVER.covers(poll.call) and _list_wanted(poll, statement)]:
            try:
                made = await at.make(statement, given, offer=_describe(namespace, list(work), lent, statement))
            except BaseException as error:
                _doubt(lent)
                if not isinstance(error, asyncpg.PostgresError) or is_lost(error):
                    raise
                warn_of_fault(statement, error)
            else:
                claimed = _serve_or_doubt(lent, made)
                done = (call for call in awaited if all(id in claimed for id, _ in call.work))
                waiting_claims.settled = {(namespace, call.parameters["execution_id"]) for call in done}
                return made
    return await at.make(statement, given, offer=None)


def _choose_awaited(calls: _Calls, waiting_claims: WaitingClaims) -> tuple[str, _Calls]:
    """Return the first namespace in which polls wait for the work of these calls, and its calls that may make some."""
    awaited = [call for call in calls if call.work and call.parameters["namespace"] in waiting_claims]
    namespace = awaited[0].parameters["namespace"] if awaited else ""
    return namespace, [call for call in awaited if call.parameters["namespace"] == namespace]


def _list_wanted(poll: WaitingClaim, statement: str) -> Sequence[str]:
    """Return the workflows that the statement may claim for the poll."""
    if not statement.startswith("make_starts") or not poll.call.starts:
        return poll.call.workflows
    # A new job is quicker if the poll begins it. After a hand-over it would need a run, and a commit for its step.
    jobs = {start.workflow_key for start in poll.call.starts}
    return [key for key in poll.call.workflows if key not in jobs]


def _describe(namespace: str, ids: list[str], lent: Sequence[WaitingClaim], statement: str) -> Parameters:
    polls = [{**_describe_poll(poll.call), "workflows": _list_wanted(poll, statement)} for poll in lent]
    limits = {"log_events": LOGS_EVENTS, "tail_events": TAIL_EVENTS, "bytes": LOGS_BYTES}
    return {"namespace": namespace, "ids": ids, "polls": polls, **limits}


def _describe_poll(call: c.ClaimRunnable) -> Parameters:
    names = ("queue", "max", "owner", "ttl_ms", "replay", "tails_from")
    return {name: getattr(call, name) for name in names} | {"grant_hash": grant_hash(call.grant_secret)}


def _doubt(lent: Sequence[WaitingClaim]) -> None:
    for poll in lent:
        poll.doubt()


def _serve_or_doubt(lent: Sequence[WaitingClaim], made: list[Row | None]) -> set[str]:
    try:
        return _serve(lent, made)
    except Exception:  # the write is committed. If a claimed row is damaged, its poll gets the error when it asks
        _doubt(lent)
        return set()


def _serve(lent: Sequence[WaitingClaim], made: list[Row | None]) -> set[str]:
    """Give each poll what was claimed for it, which one of the rows has. Return the ids of those executions."""
    handed = json.loads(next((row["handed"] for row in made if row is not None and row["handed"]), "[]"))
    by_poll: defaultdict[WaitingClaim, list[Any]] = defaultdict(list)
    for each in handed:
        by_poll[lent[each["poll"] - 1]].append(each)
    for poll, own in by_poll.items():
        claimed = [claimed_from(poll.call, each["head"] | each["pending"]) for each in own]
        poll.serve(add_logs(claimed, {each["head"]["head"]: map(rows.event_from, each["log"] or ()) for each in own}))
    return {each["head"]["execution_id"] for each in handed}
