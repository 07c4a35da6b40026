"""The tasks that still run when a workflow function or a `saga` block has ended (loop rule 10).

`ctx.gather` and `ctx.map` cancel their members without waiting, so the members have often just begun their cleanups. A
second cancel would drop the cleanups.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from loom.kernel.model.command_ids import iterate_branches
from loom.worker.commands.commands import WAITS, AwaitMessage, Command, Sleep
from loom.worker.event_loop.blocks import Block
from loom.worker.event_loop.tasks import WorkflowTask
from loom.worker.workflow_state import WorkflowState

ROUNDS_MAX = 100  # one for each level of tasks; a callback may replace every task that ends


class Leftovers:
    """Cancels each task once, after its creator has ended, and waits for the cleanups.

    A shielded task first finishes its work. With a `block`, only the tasks that the block has created count.
    """

    def __init__(self, state: WorkflowState, block: Block | None = None) -> None:
        self._commands = state.commands
        self._cancels = state.cancels
        self._loop = state.commands.loop
        self._block = block
        self._cancelled: set[WorkflowTask] = set()
        self._awaited: list[WorkflowTask] = []
        self._rounds = 0

    def wind_down(self, is_busy: Callable[[WorkflowTask], bool] | None = None) -> bool:
        """Cancel the tasks level by level, and return whether all cleanups are over. The loop must be idle.

        `is_busy`: returns whether a task is left alone for now.
        """
        while not self._is_waiting():
            self._awaited = self._list_topmost()
            unaware = [task for task in self._awaited if not task.is_cleaning_up]
            spared = {task for task in unaware if task.is_shielded and self._is_working(task)}
            if is_busy is not None:
                spared.update(filter(is_busy, unaware))
            unaware = [task for task in unaware if task not in spared]
            if not unaware or self._rounds == ROUNDS_MAX:
                return not spared and not self._is_waiting()
            self._rounds += 1
            self._cancelled.update(unaware)
            for task in unaware:
                task.cancel()
            self._loop.run_until_idle()
        return False

    def _is_waiting(self) -> bool:
        """Return whether a cleanup is under way and can still end, which needs an open command."""
        while self._awaited and not self._awaited[-1].is_cleaning_up:
            self._awaited.pop()
        return bool(self._awaited) and any(command.open for command in reversed(self._commands.by_id.values()))

    def _is_working(self, task: WorkflowTask) -> bool:
        if task.has_lost:
            return False
        own = Block(task.branch, 0, ())
        commands = reversed(self._commands.by_id.values())
        return any(each.open and own.has(each.branch) and self._is_work(each) for each in commands)

    def _is_work(self, command: Command) -> bool:
        """Return whether the command is work that a shielded task may finish.

        A wait may never end, so waits only count while a cancel deadline runs. A wait for a message never counts.
        """
        request = command.request
        is_listening = isinstance(request, AwaitMessage) or (isinstance(request, Sleep) and request.event is not None)
        return not isinstance(request, WAITS) or (self._cancels.is_requested and not is_listening)

    def _list_tasks(self) -> list[WorkflowTask]:
        if (block := self._block) is None:
            return self._loop.list_tasks()
        tasks = self._loop.list_tasks() if self._loop.count_created(block.branch) > block.first else ()
        return [task for task in tasks if task.branch != block.branch and block.has(task.branch)]

    def _list_topmost(self) -> list[WorkflowTask]:
        """Return the running tasks without a running ancestor. A task that has ignored its cancel counts as ended."""
        left = {task.branch: task for task in self._list_tasks() if task.is_cleaning_up or task not in self._cancelled}
        return [task for branch, task in left.items() if not any(above in left for above in _iterate_above(branch))]


def _iterate_above(branch: str) -> Iterator[str]:
    return iterate_branches(branch.rpartition(".")[0])
