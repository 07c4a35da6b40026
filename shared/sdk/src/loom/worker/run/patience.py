"""The time for an outage. A step must fail well before any time limit around it, so that its fallback runs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from loom.errors import ExecutionGone, Refused
from loom.ids import ExecutionRef, Instant
from loom.kernel import calls as c
from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import FIRST_BRANCH, branch_in, is_command_id, iterate_branches, name_in
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import TimerWait, Wait
from loom.worker.attempts.failures import PATIENCE_MS
from loom.worker.commands.commands import StepCommand
from loom.worker.run.owned_execution import OwnedExecution
from loom.worker.run.waits import Waits

ANCESTORS_MAX = 8  # each costs two reads after each attempt in an outage


class Patience:
    """Finds the time limits around the steps of one run."""

    def __init__(self, owned: OwnedExecution, waits: Waits) -> None:
        self._owned = owned
        self._log = owned.log
        self._waits = waits

    async def choose_ms(self, step: StepCommand, since: Instant) -> int | None:
        """Return for how long the step may wait out an outage that began at `since`, or None if it mustn't."""
        if step.is_undo:
            # No limit drops an undo, and it has no fallback.
            return PATIENCE_MS
        ends = await self._list_ends(step)
        return min([PATIENCE_MS, *((end - since) // 2 for end in ends)])

    async def _list_ends(self, step: StepCommand) -> list[int]:
        """Return the times at which a limit ends this execution's work, or the wait of one of its ancestors."""
        head, now = await self._log.read_head(), self._owned.now()
        own_waits = (wait for command in self._waits for wait in command.waits)
        ends = list(_list_timeouts(own_waits, step.branch, now))

        for _ in range(ANCESTORS_MAX):
            try:
                start = await self._read_start(head)
                ends += _list_limits(head, start)
                parent = await self._read_parent(start)
            except (Refused, ExecutionGone):  # retention has deleted the ancestor
                break
            if parent is None:
                break
            key = head.parent_key or ""
            ends += _list_timeouts(parent.waits, branch_in(key) if is_command_id(key) else FIRST_BRANCH, now)
            head = parent

        # A limit that has passed has had its effect, so the step is part of what follows it.
        return [end for end in ends if end > now]

    async def _read_start(self, head: Head) -> p.ExecutionStarted:
        call = c.ReadEvents(
            namespace=head.namespace, execution_id=head.execution_id, incarnation=head.incarnation, limit=1
        )
        start: p.ExecutionStarted = (await self._log.ask(call)).events[0].payload.parse()
        return start

    async def _read_parent(self, start: p.ExecutionStarted) -> Head | None:
        """Return the head of the parent, or None if there is none or it has ended."""
        if not start["parent"]:
            return None
        parent = ExecutionRef.decode(start["parent"])
        head = await self._log.ask(c.ReadHead(namespace=parent.namespace, execution_id=parent.execution_id))
        return None if head.ended else head


def _list_limits(head: Head, start: p.ExecutionStarted) -> list[int]:
    """Return the deadlines of an execution, and the next time of its schedule."""
    next_at = start["schedule"].get("next") if "schedule" in start else None
    return [each for each in (head.deadline_at, head.cancel_deadline, next_at) if each is not None]


def _list_timeouts(waits: Iterable[Wait], branch: str, now: Instant) -> Iterator[int]:
    """Yield the ends of the `ctx.timeout` blocks of this task, and of the tasks that have created it."""
    branches = set(iterate_branches(branch))
    for wait in waits:
        if isinstance(wait, TimerWait) and name_in(wait.id) == "timeout" and branch_in(wait.id) in branches:
            yield wait.timer.wake_at or now + (wait.timer.delay_ms or 0)
