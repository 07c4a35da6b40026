"""Races of two calls that share a statement. A rival may hold the execution of one call, and not that of the other."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from loom.client.values.converter import Packed
from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.records import NewMeta
from loom.kernel.model.replay_rules import REPLAY
from loom.worker.event_log.early_inputs import ChildResult, add_message, add_result
from tests.fixtures.kernel.drivers import ExecutionDriver, child, event, message, timer
from tools.drills.interleavings import scenarios
from tools.drills.interleavings.offers import append_early
from tools.drills.interleavings.oracle import Meeting, Move
from tools.drills.interleavings.scenarios import CANCEL_MS, LONG, Scenario


def _start_next(it: ExecutionDriver) -> c.Start:
    named: dict[str, Any] = {"namespace": it.ref.namespace, "execution_id": ExecutionId(f"after-{it.ref.execution_id}")}
    return c.Start(**named, batch_id=it.harness.name(), workflow="w", code_version="0", queue="default")


def _start_local(it: ExecutionDriver) -> c.StartChildren:
    terms = c.ChildClaim(grant_secret=it.harness.grant_secret(), owner="host", replay=REPLAY)
    return replace(it.children_call("new", "newer"), claim=terms)


def _take_message_early(it: ExecutionDriver) -> c.Append:
    (unread,) = it.harness.store.rows.waiting(it.head.row_id)
    return append_early(it, add_message(event("MESSAGE_CONSUMED", message_id="m"), unread, unread.sent_at))


def _take_outcome_early(it: ExecutionDriver) -> c.Append:
    """Bring the result that the child `k` has after `complete`, so the store must refuse it until then."""
    edge = it.harness.store.rows.edge(it.ref, "k")
    assert edge is not None
    result = ChildResult(edge.child, Packed(RawJson.of("k")), it.head.created_at)
    return append_early(it, add_result(event("CHILD_OUTCOME", child_key="k"), result, it.head.created_at))


_CALLS: dict[str, Callable[[ExecutionDriver], Any]] = {
    "start": _start_next,
    "start_children": lambda it: it.children_call("new"),
    "start_local": _start_local,
    "claim": lambda it: it.claim_call(),
    "append": lambda it: it.append_call("STEP_COMPLETED"),
    "append_with_meta": lambda it: replace(it.append_call("STEP_COMPLETED"), set_meta=NewMeta(state="busy")),
    "set_meta": lambda it: c.SetMeta(**it.writer, tags=("t",)),
    "park_with_meta": lambda it: replace(it.park_call(message()), set_meta=NewMeta(state="waiting")),
    "append_to_any_run": lambda it: it.append_call("order.placed", incarnation="*"),
    "consume": lambda it: it.append_call(event("MESSAGE_CONSUMED", message_id="m")),
    "consume_after_step": lambda it: it.append_call("STEP_COMPLETED", event("MESSAGE_CONSUMED", message_id="m")),
    "complete": lambda it: it.append_call(event("EXECUTION_COMPLETED", it.head.parent_key)),
    "end_quietly": lambda it: replace(it.append_call("EXECUTION_COMPLETED"), quiet=True),
    "take_outcomes": lambda it: it.append_call(*(event("CHILD_OUTCOME", child_key=key) for key in "lk")),
    "take_message_early": _take_message_early,
    "take_outcome_early": _take_outcome_early,
    "withdraw": lambda it: c.WithdrawMessage(**it.at, message_id="m"),
    "renew": lambda it: c.Renew(**it.writer, **LONG),
    "release": lambda it: c.Release(**it.writer),
    "request_permit": lambda it: c.RequestPermit(**it.writer, rate="r", interval_us=60_000_000),
    "park": lambda it: it.park_call(timer(), message()),
    "park_on_child": lambda it: it.park_call(child("k")),
    "resume": lambda it: it.resume_call(),
    "send": lambda it: it.send_call(),
    "cancel": lambda it: c.Cancel(**it.at, chain=it.chain, batch_id=it.harness.name(), deadline_ms=CANCEL_MS),
    "terminate": lambda it: c.Terminate(**it.seen, batch_id=it.harness.name()),
    "continue_as_new": lambda it: c.ContinueAsNew(**it.writer, batch_id=it.harness.name()),
}


@dataclass(frozen=True, slots=True)
class Sets(Meeting):
    """A race of the first two calls with the others. The `offer` of a move is the number of its execution."""

    def calls(self, scenario: Scenario) -> list[Any]:
        """Return the call of each move for its execution."""
        executions = list(scenario.executions.values())
        return [_CALLS[move.method](executions[move.offer]) for move in self.moves]

    @property
    def sessions(self) -> tuple[tuple[int, ...], ...]:
        """The first two calls share a session, and so do the others."""
        return (0, 1), tuple(range(2, len(self.moves)))


def beside(setting: Callable[[Scenario], None], call: str, rival: str) -> Sets:
    """Return the race of a call for two executions with a rival for the first one."""
    return Sets(setting, (Move(call, 0), Move(call, 1), Move(rival, 0)))


def crosswise(setting: Callable[[Scenario], None], call: str, rival: str) -> Sets:
    """Return the race of two sets that name the same executions in opposite orders."""
    return Sets(setting, (Move(call, 0), Move(call, 1), Move(rival, 1), Move(rival, 0)))


def children_end(parent: str, end: str = "complete") -> Sets:
    """Return the race of two children that end together with this call of their parent."""
    return Sets(scenarios.parent_of_two, (Move(end, 1), Move(end, 2), Move(parent, 0)))


SETS = (
    crosswise(scenarios.two_running_executions, "start", "start"),
    beside(scenarios.two_running_executions, "start_children", "release"),
    crosswise(scenarios.two_pending_executions, "claim", "claim"),
    beside(scenarios.two_pending_executions, "claim", "terminate"),
    beside(scenarios.two_running_executions, "release", "terminate"),
    beside(scenarios.two_running_executions, "append", "release"),
    crosswise(scenarios.two_running_executions, "append", "append"),
    beside(scenarios.two_running_executions, "append_with_meta", "release"),
    crosswise(scenarios.two_running_executions, "append_with_meta", "set_meta"),
    beside(scenarios.two_running_executions, "set_meta", "release"),
    beside(scenarios.two_running_executions, "park_with_meta", "send"),
    beside(scenarios.two_unfenced_executions, "append_to_any_run", "claim"),
    beside(scenarios.two_unread_messages, "consume", "terminate"),
    beside(scenarios.two_unread_messages, "consume_after_step", "send"),
    beside(scenarios.two_unread_messages, "take_message_early", "withdraw"),
    beside(scenarios.two_unread_messages, "take_message_early", "cancel"),
    crosswise(scenarios.two_unread_messages, "take_message_early", "consume"),
    beside(scenarios.two_running_executions, "renew", "release"),
    beside(scenarios.two_running_executions, "request_permit", "release"),
    crosswise(scenarios.two_running_executions, "request_permit", "request_permit"),
    beside(scenarios.two_running_executions, "park", "cancel"),
    crosswise(scenarios.two_running_executions, "park", "send"),
    beside(scenarios.two_parked_executions, "resume", "terminate"),
    crosswise(scenarios.two_parked_executions, "resume", "resume"),
    crosswise(scenarios.two_parked_executions, "resume", "send"),
    children_end("park_on_child"),
    children_end("continue_as_new"),
    children_end("terminate"),
    children_end("take_outcome_early"),
    children_end("take_outcomes", "end_quietly"),
    children_end("continue_as_new", "end_quietly"),
    beside(scenarios.two_running_executions, "start_local", "release"),
    Sets(scenarios.parent_of_two, (Move("complete", 0), Move("complete", 1), Move("complete", 2))),
)
