"""Stores that are broken on purpose. Some interleaving must catch each of them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from loom.kernel.rules import pauses
from loom_event_store.postgres import kernel_decisions
from loom_event_store.postgres.view import LockedView, PostgresView
from tests.fixtures.mutants.patches import patch_function
from tests.fixtures.postgres import Postgres
from tools.drills.interleavings import scenarios
from tools.drills.interleavings.offers import calls_of_port
from tools.drills.interleavings.oracle import Meeting, Move, meetings_of
from tools.drills.interleavings.plays import explore, run_server
from tools.drills.interleavings.sessions import Gated, StatementHook
from tools.drills.interleavings.sets import beside, children_end

MOST = 400


def _same(text: str) -> str:
    return text


@contextmanager
def _no_patch() -> Iterator[None]:
    yield


@dataclass(frozen=True, slots=True)
class Mutant:
    """A broken store and the races that must show its fault. `needs`: the port's call that the fault depends on."""

    name: str
    meetings: tuple[Meeting, ...]
    hook: type[StatementHook] = StatementHook
    functions: Callable[[str], str] = _same
    around: Callable[[], Any] = field(default=_no_patch)
    needs: str | None = None

    @property
    def exists(self) -> bool:
        return self.needs is None or self.needs in {call.name for call in calls_of_port()}

    async def violation(self, server: Postgres) -> str | None:
        """Return the first violation that its interleavings show. None: the mutant survived."""
        with self.around():
            async with run_server(server, hook=self.hook(), mutate=self.functions) as playing:
                for meeting in self.meetings:
                    found = await explore(playing, meeting, most=MOST)
                    if found.violations:
                        return (
                            f"{meeting.name}: {len(found.violations)} of {found.interleavings}, {found.violations[0]}"
                        )
        return None


def _make_meeting(setting: Any, *moves: tuple[str, int]) -> Meeting:
    return Meeting(setting, tuple(Move(method, offer) for method, offer in moves))


class NoScheduleLock(StatementHook):
    """Schedules are read without their lock."""

    statement = "lock_schedules"

    async def ask(self, gated: Gated, name: str, text: str, parameters: tuple[Any, ...]) -> Any:
        unlocked = text.replace("pg_advisory_xact_lock", "num_nulls") if name == self.statement else text
        return await super().ask(gated, name, unlocked, parameters)


class NoBudgetLock(NoScheduleLock):
    """Budgets are read without their lock."""

    statement = "lock_budgets"


def _drop_row_locks(text: str) -> str:
    return re.sub(r"\s+FOR UPDATE\b(?! SKIP)", "", text)


def _read_heads_unlocked(view: LockedView, namespace: Any, ids: Any) -> Any:
    return {id: PostgresView.head_named(view, namespace, id) for id in ids}


class NoRowLock(StatementHook):
    """Heads are read without a lock."""

    async def ask(self, gated: Gated, name: str, text: str, parameters: tuple[Any, ...]) -> Any:
        return await gated.statement(_drop_row_locks(text) if name == "lock_heads" else text, parameters)


class RepeatableRead(StatementHook):
    isolation = "repeatable_read"


class TwoTransactions(StatementHook):
    """The check and the change run in two transactions."""

    async def ask(self, gated: Gated, name: str, text: str, parameters: tuple[Any, ...]) -> Any:
        if name == "apply_change":
            await gated.end("commit")
            await gated.begin({"isolation": "read_committed"})
        return await gated.statement(text, parameters)


class Unsorted(StatementHook):
    """Heads are locked one by one, in the order in which the batch of each session names them."""

    async def ask(self, gated: Gated, name: str, text: str, parameters: tuple[Any, ...]) -> Any:
        if name != "lock_heads" or len(parameters[0]) < 2:
            return await gated.statement(text, parameters)
        names = list(zip(*parameters, strict=True))
        rows = []
        for namespace, id in names if gated.session.is_first else names[::-1]:
            rows += await gated.statement(text, ([namespace], [id]))
        return rows


@contextmanager
def _single_lock_round() -> Iterator[None]:
    rounds, kernel_decisions.LOCK_ROUNDS_MAX = kernel_decisions.LOCK_ROUNDS_MAX, 1
    try:
        yield
    finally:
        kernel_decisions.LOCK_ROUNDS_MAX = rounds


def _without_head_lock(text: str) -> str:
    return _replace_in(text, "FOR NO KEY UPDATE SKIP LOCKED", "", of="lock_free")


def _check_log_in_update(text: str) -> str:
    """Make the acquirer's guard read the log in the statement that waits for the head and changes it."""
    return _replace_in(
        _without_head_lock(text),
        "AND status = 'parked' AND h.park_seq = given.park_seq AND NOT unknown_tail",
        "AND NOT EXISTS (SELECT 1 FROM events WHERE events.head = h.head AND events.answers_park = given.park_seq)",
        of="acquire_if_parked_v2",
    )


def _accept_older_token(text: str) -> str:
    return _replace_in(text, "h.token = given.token", "given.token <= h.token", of="acquire_if_parked_v2")


def _end_edge_by_parent_and_key(text: str) -> str:
    """Send a child's outcome to the edge that its head remembers, not to those that name the child."""
    return _replace_in(
        text,
        "WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id",
        "WHERE parent_incarnation = h.parent_incarnation AND child_key = h.parent_key",
        of="end_edges",
    )


def _start_children_without_lock(text: str) -> str:
    unlocked = """ARRAY(SELECT (SELECT head FROM heads WHERE namespace = given.namespace
        AND execution_id = given.execution_id) FROM unnest(p_calls) AS given)"""
    return _replace_in(text, "lock_free(p_calls)", unlocked, of="start_children_v5")


def _overlook_open_children(text: str) -> str:
    return _replace_in(text, "h.incarnation, 'open', 1)", "h.incarnation, 'open', 0)", of="is_awaited_met")


@contextmanager
def _mark_without_lock() -> Iterator[None]:
    """Let the kernel write edges that it hasn't locked, which overwrites the end of a child."""
    with (
        patch_function("_edges_of", lambda call, heads: frozenset(), kernel_decisions)(),
        patch_function("_edges_written", lambda writes, view, new_heads: frozenset(), kernel_decisions)(),
    ):
        yield


def _drop_grant(text: str, of: str) -> str:
    """Compare only the token, which a release leaves as it is."""
    fence = "holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)"
    return _replace_in(text, fence, "h.token = given.token", of=of)


def _number_responses_in_order(text: str, of: str) -> str:
    """Give the first response to the first call of a set, even if the statement has left that call out."""
    return _replace_in(text, "SELECT ordinality::integer", "SELECT (row_number() OVER ())::integer", of=of)


def _drop_traceparent(text: str) -> str:
    """Make the outbox forget the trace of a call."""
    return _replace_in(text, "hint.*, traceparent, now", "hint.*, NULL, now", of="park_v3")


def _replace_in(text: str, what: str, by: str, *, of: str) -> str:
    if f"FUNCTION event_store.{of}(" not in text:
        return text
    assert what in text, f"{of} no longer contains {what!r}: adapt the mutant"
    return text.replace(what, by)


class UnlockedChild(StatementHook):
    """A call that adopts a child locks the parent only, which is `a` in every scenario."""

    async def ask(self, gated: Gated, name: str, text: str, parameters: tuple[Any, ...]) -> Any:
        if name != "lock_heads" or len(parameters[0]) < 2:
            return await gated.statement(text, parameters)
        rows = []
        for namespace, id in zip(*parameters, strict=True):
            rows += await gated.statement(text if id == "a" else _drop_row_locks(text), ([namespace], [id]))
        return rows


MUTANTS = (
    Mutant(
        "no row lock",
        (_make_meeting(scenarios.two_running_executions, ("cancel", 0), ("renew", 0)),),
        hook=NoRowLock,
        functions=_drop_row_locks,
    ),
    Mutant(
        "log checked in the statement that changes the head",
        (_make_meeting(scenarios.parked_unfenced_execution, ("acquire_if_parked", 0), ("resume", 0)),),
        functions=_check_log_in_update,
    ),
    Mutant(
        "REPEATABLE READ allowed",
        (
            _make_meeting(scenarios.two_running_executions, ("cancel", 0), ("park", 0)),
            _make_meeting(scenarios.parked_with_live_lease, ("append_batch", 0), ("resume", 0)),
        ),
        hook=RepeatableRead,
    ),
    Mutant(
        "check and change in two transactions",
        (_make_meeting(scenarios.two_running_executions, ("cancel", 0), ("renew", 0)),),
        hook=TwoTransactions,
    ),
    Mutant(
        "guard <=",
        (_make_meeting(scenarios.parked_with_expired_lease, ("acquire_if_parked", 0), ("acquire_if_parked", 0)),),
        functions=_accept_older_token,
    ),
    Mutant(
        "unsorted batch locks",
        (_make_meeting(scenarios.two_running_executions, ("append_batch", 0), ("append_batch", 1)),),
        hook=Unsorted,
    ),
    Mutant(
        "no second check after waiting for a lock",
        (_make_meeting(scenarios.no_execution, ("start", 0), ("send", 0)),),
        around=_single_lock_round,
    ),
    Mutant(
        "rerun that doesn't lock the heads of its children",
        (_make_meeting(scenarios.blocked_parent, ("rerun", 1), ("append", 3)),),
        around=patch_function("heads_named", _read_heads_unlocked, LockedView),
    ),
    Mutant(
        "outcome sent to the edge with the parent's key",
        (_make_meeting(scenarios.two_running_executions, ("append", 3), ("attach", 0)),),
        functions=_end_edge_by_parent_and_key,
        needs="attach",
    ),
    Mutant(
        "wait for all awaited children answered by one",
        (_make_meeting(scenarios.parked_on_all_awaited, ("append", 2), ("resume", 0)),),
        functions=_overlook_open_children,
    ),
    Mutant(
        "child marked as awaited without its edge's lock",
        (_make_meeting(scenarios.parent_of_two, ("append", 3), ("park", 3)),),
        around=_mark_without_lock,
    ),
    Mutant(
        "attach without the child's lock",
        (_make_meeting(scenarios.two_running_executions, ("append", 3), ("attach", 0)),),
        hook=UnlockedChild,
        needs="attach",
    ),
    Mutant(
        "children started without their parent's lock",
        (_make_meeting(scenarios.two_running_executions, ("start_children", 0), ("release", 0)),),
        functions=_start_children_without_lock,
    ),
    Mutant(
        "shared appends compare only the token",
        (_make_meeting(scenarios.two_running_executions, ("append", 0), ("release", 0)),),
        functions=partial(_drop_grant, of="append_v5"),
    ),
    Mutant(
        "shared parks compare only the token",
        (_make_meeting(scenarios.two_running_executions, ("park", 0), ("release", 0)),),
        functions=partial(_drop_grant, of="park_v3"),
    ),
    Mutant(
        "shared renewals compare only the token",
        (_make_meeting(scenarios.two_running_executions, ("renew", 0), ("release", 0)),),
        functions=partial(_drop_grant, of="renew_v2"),
    ),
    Mutant(
        "shared resumes without the lock of the head",
        (_make_meeting(scenarios.parked_with_live_lease, ("resume", 0), ("terminate", 0)),),
        functions=_without_head_lock,
    ),
    Mutant(
        "candidates claimed together without their locks",
        tuple(meetings_of("claim_runnable", "claim_runnable", 3)),
        functions=partial(_replace_in, what="FOR UPDATE SKIP LOCKED", by="", of="claims_v2"),
    ),
    Mutant(
        "shared statement without locks",
        (beside(scenarios.two_running_executions, "start_children", "release"),),
        functions=_without_head_lock,
    ),
    Mutant(
        "a locked head shifts the other heads of its set",
        (beside(scenarios.two_unfenced_executions, "append_to_any_run", "claim"),),
        functions=partial(_replace_in, what="LEFT JOIN LATERAL", by="JOIN LATERAL", of="lock_free"),
    ),
    Mutant(
        "an append gets the response of another one",
        (beside(scenarios.two_running_executions, "append", "release"),),
        functions=partial(_replace_in, what="item := done.item", by="item := coalesce(item, 0) + 1", of="append_v5"),
    ),
    Mutant(
        "an append that is left out still writes its meta",
        (beside(scenarios.two_running_executions, "append_with_meta", "release"),),
        functions=partial(_replace_in, what="ordinality = ANY (made)", by="true", of="append_with_metas_v1"),
    ),
    Mutant(
        "a renewal gets the response of another one",
        (beside(scenarios.two_running_executions, "renew", "release"),),
        functions=partial(_number_responses_in_order, of="renew_v2"),
    ),
    Mutant(
        "a park gets the response of another one",
        (beside(scenarios.two_running_executions, "park", "cancel"),),
        functions=partial(_number_responses_in_order, of="park_v3"),
    ),
    Mutant(
        "a resume gets the response of another one",
        (beside(scenarios.two_parked_executions, "resume", "terminate"),),
        functions=partial(_number_responses_in_order, of="resume_v2"),
    ),
    Mutant(
        "a release gets the response of another one",
        (beside(scenarios.two_running_executions, "release", "terminate"),),
        functions=partial(_number_responses_in_order, of="release_v2"),
    ),
    Mutant(
        "a claim gets the response of another one",
        (beside(scenarios.two_pending_executions, "claim", "terminate"),),
        functions=partial(_number_responses_in_order, of="claim_v2"),
    ),
    Mutant(
        "only the last child of a set reaches its parent",
        (children_end("park_on_child"),),
        functions=partial(_replace_in, what="ended || done.head", by="ARRAY[done.head]", of="append_v5"),
    ),
    Mutant(
        "an end that overlooks the next run",
        (_make_meeting(scenarios.message_for_next_run, ("append", 1), ("send", 0)),),
        functions=partial(_replace_in, what="OR inbox_mark IS NULL", by="OR true", of="append_v5"),
    ),
    Mutant(
        "an end that overlooks the debts",
        (_make_meeting(scenarios.overdue_cancel_with_debts, ("append", 1), ("terminate", 0)),),
        functions=partial(_replace_in, what="OR debts IS NULL", by="OR true", of="append_v5"),
    ),
    Mutant(
        "a message that overlooks the replacement",
        (_make_meeting(scenarios.waiting_replacement, ("append", 1), ("send", 2)),),
        functions=partial(_replace_in, what="AND inbox_mark IS NULL", by="", of="deliver"),
    ),
    Mutant(
        "a rollout without the lock of its queue",
        (_make_meeting(scenarios.withdrawn_version, ("set_rollout", 0), ("roll_back", 0)),),
        around=patch_function("lock_queue", lambda view, queue_ref: None, PostgresView),
    ),
    Mutant(
        "a resume that overlooks the lift of its pause",
        (_make_meeting(scenarios.paused_step, ("resume", 0), ("lift_pause", 0)),),
        around=patch_function("_await_lift", lambda view, pause, now: pause, pauses),
    ),
    Mutant(
        "a schedule without its lock",
        (_make_meeting(scenarios.free_schedule, ("fire_schedule", 0), ("delete_schedule", 0)),),
        hook=NoScheduleLock,
    ),
    *(
        Mutant(
            f"{first} and {second} without the lock of their budget",
            (_make_meeting(scenarios.two_executions_with_one_budget, (first, 0), (second, 1)),),
            hook=NoBudgetLock,
            functions=partial(_replace_in, what="pg_advisory_xact_lock(hash", by="num_nulls(hash", of="lock_rows_v1"),
        )
        for first, second in (("reserve", "reserve"), ("append", "park"), ("set_budget", "settle"))
    ),
    Mutant(
        "permits without the lock of their key",
        (_make_meeting(scenarios.two_running_executions, ("request_permit", 0), ("request_permit", 1)),),
        functions=partial(_replace_in, what="pg_advisory_xact_lock(number)", by="number", of="request_permits_v2"),
    ),
    Mutant(
        "hints without the trace of their call",
        (_make_meeting(scenarios.two_running_executions, ("park", 0), ("renew", 0)),),
        functions=_drop_traceparent,
    ),
)
