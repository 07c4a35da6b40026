"""The tasks that still run when a workflow function has ended (loop rule 10).

`ctx.gather` and `ctx.map` cancel their members without waiting, so these have often just begun their cleanups. A second
cancel would drop those. Logs without the rule `finishes_cleanups` have no such cleanups.
"""

from __future__ import annotations

from collections.abc import Iterator

from loom.worker.commands.commands import Commands
from loom.worker.event_loop.tasks import WorkflowTask

ROUNDS_MAX = 100  # one for each level of tasks; a callback may replace every task that ends


class Leftovers:
    """Cancels each task once, after the one that has created it has ended, and waits for the cleanups."""

    def __init__(self, commands: Commands) -> None:
        self._commands = commands
        self._loop = commands.loop
        self._cancelled: set[WorkflowTask] = set()
        self._awaited: list[WorkflowTask] = []
        self._rounds = 0

    def wind_down(self) -> bool:
        """Go on as far as the cleanups allow, and return whether all are over. Call this while the loop is idle."""
        while not self._is_waiting():
            self._awaited = self._list_topmost()
            unaware = [task for task in self._awaited if not task.is_cleaning_up]
            if not unaware or self._rounds == ROUNDS_MAX:
                return not self._is_waiting()
            self._rounds += 1
            self._cancelled.update(unaware)
            for task in unaware:
                task.cancel()
            self._loop.run_until_idle()
        return False

    def _is_waiting(self) -> bool:
        """Without an open command, no event could ever end a cleanup."""
        while self._awaited and not self._awaited[-1].is_cleaning_up:
            self._awaited.pop()
        return bool(self._awaited) and any(command.open for command in reversed(self._commands.by_id.values()))

    def _list_topmost(self) -> list[WorkflowTask]:
        """A task that has ignored its cancel counts as ended."""
        left = {
            task.branch: task for task in self._loop.list_tasks() if task.is_cleaning_up or task not in self._cancelled
        }
        return [task for branch, task in left.items() if not any(above in left for above in _iterate_above(branch))]


def _iterate_above(branch: str) -> Iterator[str]:
    while branch := branch.rpartition(".")[0]:
        yield branch
