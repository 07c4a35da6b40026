"""The routed steps of a workflow function that have a child, according to its event log."""

from __future__ import annotations

from collections import Counter, deque
from dataclasses import dataclass

from loom.kernel.model.events import Event
from loom.kernel.model.routed_steps import Route
from loom.worker.commands.commands import AwaitChild, Command, StepCommand
from loom.worker.event_loop.tasks import WorkflowFuture
from loom.worker.replay.child_waits import ChildWaits


@dataclass(slots=True, eq=False)
class RoutedStep:
    """A step and its latest child. `wait`: the worker's own wait for the child, which the function can't cancel."""

    command: StepCommand
    route: Route
    child_id: str
    wait: Command
    outcome: Event | None = None
    has_seen_block: bool = False  # the execution has blocked since the child's start, perhaps for the same bug
    is_given_up: bool = False  # the function has ended without it
    is_cancelled: bool = False  # this worker has requested that

    @property
    def is_wanted(self) -> bool:
        return self.command.open and not self.is_given_up


class RoutedSteps:
    """Follows each step from the start of its child to its own end. No method takes longer with more open steps.

    `open`: the steps by id. `ended`: the steps whose child's outcome is in the log. `unwanted`: the steps to cancel.
    `leaving`: the steps that new commands wait for.
    """

    def __init__(self, waits: ChildWaits) -> None:
        self.open: dict[str, RoutedStep] = {}
        self.ended: deque[RoutedStep] = deque()
        self.unwanted: list[RoutedStep] = []
        self.leaving: set[RoutedStep] = set()
        self.counts: Counter[str] = Counter()  # of children, by step
        self._waits = waits

    def apply_start(self, command: StepCommand, route: Route, child_id: str) -> None:
        """Remember a CHILD_STARTED. The wait takes no number from the loop, or sets of futures would change order."""
        future = WorkflowFuture(command.future.number, loop=command.future.get_loop())
        wait = Command(route.key, command.branch, AwaitChild(route.key), "", future)
        self.close(command)
        step = self.open[command.id] = RoutedStep(command, route, child_id, wait)
        self.counts[command.id] += 1
        self._waits.add(wait, (route.key,))
        self._waits.started[wait.id] = wait
        if command.open:
            command.future.add_done_callback(lambda _: self.give_up(step))
        else:
            self.give_up(step)

    def apply_outcome(self, route: Route, event: Event) -> None:
        """Remember a CHILD_OUTCOME."""
        step = self.open[route.command]
        step.outcome, step.wait.ended = event, True
        self._waits.end(route.key, failed=False)
        self._waits.started.pop(route.key, None)
        self.leaving.discard(step)
        self.ended.append(step)

    def apply_block(self) -> None:
        """Remember a park that waits for an operator."""
        for step in self.open.values():
            step.has_seen_block = True

    def apply_cancel(self) -> None:
        """Remember a cancel request. The cleanup also waits for shielded steps and those of other tasks."""
        self.leaving.update(step for step in self.open.values() if step.outcome is None)
        self.unwanted += (step for step in self.leaving if step.is_given_up)

    def give_up(self, step: RoutedStep) -> None:
        """Remember that the function no longer needs the step's result."""
        if step.outcome is None and not step.is_given_up:
            step.is_given_up = True
            self.unwanted.append(step)
            self.leaving.add(step)

    def close(self, command: Command) -> None:
        """Forget the child of a step whose end or failed attempt is in the log, or that moves elsewhere."""
        if step := self.open.pop(command.id, None):
            step.outcome, step.is_given_up = None, True

    def take_ended(self) -> RoutedStep | None:
        """Return the next step whose child has ended, and whose own end isn't in the log, or None."""
        while self.ended and self.ended[0].outcome is None:
            self.ended.popleft()
        return self.ended.popleft() if self.ended else None

    def await_only(self, *, with_undo: bool) -> None:
        """Keep only the waits for routed steps after the function's end. `with_undo`: only for steps with an undo."""
        steps = (step for step in self.open.values() if step.outcome is None)
        self._waits.started = {step.wait.id: step.wait for step in steps if step.command.has_undo or not with_undo}

    @property
    def has_undos(self) -> bool:
        """True while a step runs whose result would register an undo."""
        return any(step.command.has_undo for step in self.open.values())
