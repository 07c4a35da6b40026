"""The debts of a workflow function: what its code says about each step with an undo, beside what its log says.

A deploy may add or remove an undo, so the two can differ. `take_changes` returns what the log still lacks.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import count

from loom.ids import Instant, Token
from loom.kernel.model import payloads as p
from loom.kernel.model.debts import RUNNING, Book, DebtState, enter_changes, make_change
from loom.kernel.model.events import Event
from loom.worker.commands.commands import Command, RunStep
from loom.worker.event_loop.interest import is_unreceived
from loom.worker.event_loop.tasks import WorkflowFuture

EVENTS_PER_STEP = 2  # its start and its end
EVENTS_OF_CHILD = 4  # of a routed step: its child's start and outcome, a park and its answer


@dataclass(slots=True, eq=False)
class Debt:
    """A step that has started, and has an undo in the code or in the log."""

    step: Command  # a repeat replaces it
    call: RunStep
    future: WorkflowFuture  # the one that the workflow function has
    key: str
    state: DebtState = DebtState.BEGUN  # by the ends of the step and its undo alone
    undo: RunStep | None = None  # with its arguments, once the step has its result
    rank: int = 0  # in the order of the results
    error: str | None = None  # the type of the last attempt's error
    was_asked: bool = False  # a repeat has made an attempt
    is_inherited: bool = False  # from an earlier run, in which the same key may have had its effect

    @property
    def has_known_attempt(self) -> bool:
        """True if the log shows that an earlier attempt with the step's key may have had its effect."""
        return self.is_inherited or self.step.is_repeat or self.step.attempts > 0


class Debts:
    """Follows each debt through the events, and decides its state.

    `given_up`: debts whose step may need an end, because the function no longer awaits it.
    """

    def __init__(self) -> None:
        self.book: Book = {}
        self.by_step: dict[str, Debt] = {}
        self.changed: dict[str, p.DebtChange | None] = {}  # by step; None: its `Debt` decides
        self.given_up: dict[Debt, None] = {}
        self.is_used = False
        self.is_logged = True  # False in the child of a routed step, whose caller has the debt
        self.is_undo_run = False  # then only the log says what is final
        self.has_succeeded = False
        self.events_needed = 0  # for the undos of all running debts
        self._untried: dict[Debt, Token] = {}  # with the owner who knows that no earlier one has begun an attempt
        self._ranks = count(1)

    # States.

    def state_of(self, debt: Debt) -> str:
        """Return the state that the log should have. The last event of a successful run makes owed steps final."""
        logged = self._read_state(debt.step.id)
        if logged is not None and logged not in RUNNING:
            return logged
        if debt.state is not DebtState.OWED or not self.is_final(debt):
            return debt.state
        if is_unreceived(debt.future):
            return DebtState.UNRECEIVED
        return DebtState.FINAL if debt.step.is_final else DebtState.OWED

    def is_final(self, debt: Debt) -> bool:
        """Return whether the step's undo can no longer become due."""
        step = debt.step
        return not self.is_undo_run and (step.is_final or (self.has_succeeded and not step.is_of_failed_saga))

    def list_due(self, steps: Iterable[Command], state: DebtState) -> list[Debt]:
        """Return the debts of these steps that have this state and aren't final, in the order of their results."""
        debts = filter(None, (self.by_step.get(step.id) for step in steps))
        due = [debt for debt in debts if self.state_of(debt) == state and not self.is_final(debt)]
        return sorted(due, key=lambda debt: debt.rank)

    def list_unclaimed(self) -> Iterator[p.DebtChange]:
        """Yield the running debts of the log that no step of this code has, such as those of an earlier run."""
        return (debt for step, debt in self.book.items() if debt["state"] in RUNNING and step not in self.by_step)

    def list_bypassed(self) -> list[str]:
        """Return the keys of an earlier run's final steps that this run has succeeded without."""
        inherited = (step for step, debt in self.book.items() if step == debt.get("key"))
        return [key for key in inherited if self._read_state(key) == DebtState.FINAL] if self.has_succeeded else []

    def is_untried(self, debt: Debt, owner: Token | None, now: Instant) -> bool:
        """Return whether this owner knows that no attempt has begun, apart from any of its own that hasn't ended."""
        is_held = debt.step.demand is not None or (debt.step.retry_at or 0) > now
        return debt in self._untried and (self._untried[debt] == owner or is_held) and not debt.step.is_spent

    def was_tried_before(self, debt: Debt, owner: Token, now: Instant) -> bool:
        """Return whether an attempt before this owner's current one may have had the step's effect."""
        if debt.step.key is None or not self.is_logged:
            return not self.is_untried(debt, owner, now)
        return debt.has_known_attempt or debt.step.started_by != owner  # the key of a sure failure is reused, too

    def is_dismissed(self, step: str | None) -> bool:
        """Return whether an operator has settled the debt of the step with this id by hand."""
        return step is not None and self._read_state(step) == DebtState.DISMISSED

    def _read_state(self, step: str) -> str | None:
        return self.book[step]["state"] if step in self.book else None

    # Changes for the log.

    def describe_start(self, step: Command) -> list[p.DebtChange]:
        """Return the changes for a STEP_STARTED. A result that a rerun keeps is final, unless the old run owed it."""
        if not isinstance(step.request, RunStep) or not self.is_logged:
            return []
        inherited = None if step.key is None else self._read_state(step.key)
        change = make_change(self.book, step.id, DebtState.FINAL if inherited == DebtState.FINAL else DebtState.BEGUN)
        if step.key is not None and inherited in (*RUNNING, DebtState.FINAL, DebtState.DISMISSED):
            return [make_change(self.book, step.key, DebtState.MOVED), self.book[step.key] | change]
        return [_add_names(change, step.request)] if step.has_undo and step.kept is None else []

    def take_changes(self, most: int) -> list[p.DebtChange]:
        """Return at most so many changes, the newest first. They count as logged from now on."""
        changes: list[p.DebtChange] = []
        while self.changed and len(changes) < most:
            step, change = self.changed.popitem()
            if self.is_logged and (change := change or self._describe(self.by_step[step])):
                changes.append(change)
        self.apply_changes(changes)
        return changes

    def _describe(self, debt: Debt) -> p.DebtChange | None:
        logged, state = self._read_state(debt.step.id), self.state_of(debt)
        if state == logged or (logged is None and state not in RUNNING):
            return None
        change = make_change(self.book, debt.step.id, DebtState(state))
        if logged is None:
            _add_names(change, debt.call)
        if logged != DebtState.OWED and state != DebtState.VOID:
            change["key"] = debt.key
        if state == DebtState.DOUBT and debt.error:
            change["error"] = debt.error
        return change

    def report(self, step: str, state: DebtState, reason: str) -> None:
        """Leave a running debt to the operator."""
        change = self.changed[step] = make_change(self.book, step, state)
        change["reason"] = reason

    def abandon(self, step: Command, reason: str) -> None:
        """List a step that Loom goes on without, unless it has a debt that says more."""
        assert isinstance(step.request, RunStep)
        if self.is_logged and self._read_state(step.id) in (None, DebtState.VOID):
            change = self.changed[step.id] = make_change(self.book, step.id, DebtState.ABANDONED)
            change["name"], change["reason"] = step.request.step.name, reason

    def add_listed(self, debt: p.DebtChange) -> None:
        """List a cleanup or a message, unless an earlier owner has."""
        if debt["step"] not in self.book:
            self.changed[debt["step"]] = debt

    def review(self, step: Command) -> None:
        """Note that the state of this command's debt may have changed, if it has one."""
        if debt := self.by_step.get(step.id):
            self.changed.setdefault(step.id)
            if debt.state is DebtState.BEGUN and not debt.step.open:
                self.given_up[debt] = None

    def note_success(self) -> None:
        """Note that the run completes or continues as new."""
        self.has_succeeded = True
        for debt in self.by_step.values():
            self.review(debt.step)

    # Apply events.

    def apply_changes(self, changes: Iterable[p.DebtChange]) -> None:
        """Enter the changes of an event."""
        for change in changes:
            more = (change["state"] in RUNNING) - (self._read_state(change["step"]) in RUNNING)
            self.events_needed += more * self._count_events(change["step"])
            self.is_used = True
            enter_changes(self.book, [change])
            if self.changed.get(change["step"]):  # an earlier owner has reported the same
                del self.changed[change["step"]]

    def _count_events(self, step: str) -> int:
        undo = self.by_step[step].call.step.undo if step in self.by_step else None
        return EVENTS_PER_STEP + (EVENTS_OF_CHILD if undo and undo.queue else 0)

    def apply_start(self, step: Command, event: Event, payload: p.StepStarted, key: str) -> None:
        """Note the STEP_STARTED of a step with an undo. With a `key` in it, an earlier run may have made attempts."""
        assert isinstance(step.request, RunStep)
        if "kept" in payload and "debts" not in payload:
            return
        debt = self.by_step[step.id] = Debt(step, step.request, step.future, key)
        moved = (change["was"] for change in payload.get("debts", ()) if change["state"] == DebtState.MOVED)
        debt.is_inherited = any(was != DebtState.DISMISSED for was in moved)
        if "key" not in payload or not self.is_logged:
            self._untried[debt] = event.fence
        self.is_used = True
        self.review(step)
        step.future.add_done_callback(lambda _: self.review(step))

    def apply_delay(self, debt: Debt, event: Event, payload: p.StepDelayed) -> None:
        """Note an EXECUTION_STEP_DELAYED, before the step has its new wait."""
        self._pass_on(debt, event.fence, payload["at"])

    def apply_retry(self, debt: Debt, payload: p.StepRetried) -> None:
        """Note a failed attempt."""
        self._note_error(debt, payload["failure"])
        debt.was_asked = debt.step.is_repeat
        self._untried.pop(debt, None)
        self.review(debt.step)

    def apply_failure(self, debt: Debt, payload: p.StepFailed, key: str) -> None:
        """Note the end of a step without a result."""
        self._note_error(debt, payload["failure"])
        self._end(debt, DebtState.DOUBT if payload.get("in_doubt") else DebtState.VOID, key)

    def _note_error(self, debt: Debt, failure: p.Failure) -> None:
        """A cancel says less about a doubt than an earlier error."""
        if debt.error is None or failure["type"] != "Cancelled":
            debt.error = failure["type"]

    def apply_result(self, debt: Debt, key: str) -> None:
        """Note the result of a step, whether or not the function still awaits it."""
        debt.rank = next(self._ranks)
        self._end(debt, DebtState.OWED, key)

    def apply_undone(self, step: str) -> None:
        """Note the result of this step's undo."""
        self._end(self.by_step[step], DebtState.UNDONE, self.by_step[step].key)

    def _end(self, debt: Debt, state: DebtState, key: str) -> None:
        debt.state, debt.key = state, key
        self._untried.pop(debt, None)
        self.given_up.pop(debt, None)
        self.review(debt.step)

    def apply_park(self, event: Event, payload: p.ExecutionSuspended) -> None:
        """Note a park. Its owner has recorded all attempts, unless it has stopped to ask an operator."""
        is_orderly = not any("operator" in wait for wait in payload["waits"])
        for debt in list(self._untried):
            self._pass_on(debt, event.fence if is_orderly else None, event.recorded_at)

    def _pass_on(self, debt: Debt, owner: Token | None, at: Instant) -> None:
        if not self.is_untried(debt, owner, at):
            self._untried.pop(debt, None)
        elif owner is not None:
            self._untried[debt] = owner

    def apply_resume(self, event: Event) -> None:
        """Pass what the owner knew at its park to the first one after it. A later owner has a lost predecessor."""
        self._untried = dict.fromkeys(self._untried, event.fence.next(event.fence.epoch))

    def apply_rerun(self, payload: p.ExecutionRerun) -> None:
        """Note an EXECUTION_RERUN. Its copy may lack attempts, and a newly deployed undo must not reach final steps."""
        self._untried.clear()
        is_closed = payload["fork"] or "undo" in payload or "succeeded" in payload
        for step, debt in self.by_step.items():
            if is_closed and debt.state is DebtState.OWED and step not in self.book:
                debt.state = DebtState.FINAL


def _add_names(change: p.DebtChange, call: RunStep) -> p.DebtChange:
    assert call.step.undo is not None
    change["name"], change["undo"] = call.step.name, call.step.undo.name
    return change
