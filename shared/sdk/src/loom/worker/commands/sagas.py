"""`ctx.saga()`: a block whose steps are undone if it fails, and are final once it has ended."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

from loom.kernel.model.gates import REPLAY_8
from loom.misuse import misuse
from loom.worker.commands.bugs import locate_bug
from loom.worker.commands.commands import FIRST_BRANCH, Command, Commands, EndSaga
from loom.worker.commands.outcomes import continuation_in
from loom.worker.event_loop import waiting
from loom.worker.event_loop.blocks import Block

LEFT_BLOCK = "_loom_saga"  # the attribute of an error with the id of the first block that it has left


@dataclass(slots=True, eq=False)
class Saga:
    """One block, with its own commands and those of the inner blocks that have ended."""

    outer: Saga | None
    tasks: Block
    commands: list[Command] = field(default_factory=list)
    has_ended: bool = False
    is_final: bool = False


_current: ContextVar[Saga | None] = ContextVar("loom_saga", default=None)


class Sagas:
    """The blocks of one workflow function. `on_final` gets each command that no failure can undo any more.

    `failed`: the blocks that an exception has just left, each with the command that ends after its undos.
    """

    def __init__(self, commands: Commands, on_final: Callable[[Command], None]) -> None:
        self.failed: list[tuple[Saga, Command]] = []
        self._commands = commands
        self._on_final = on_final
        self._open: dict[Saga, None] = {}

    @asynccontextmanager
    async def enter(self, *, blocks_on_bug: bool) -> AsyncIterator[None]:
        """Run a block. Raises ValueError in a log whose rules have no debts."""
        saga = self._begin()
        _current.set(saga)
        try:
            yield
        except BaseException as error:
            if continuation_in(error) is not None:
                self._end(saga)
            elif not (self._commands.loop.is_detached or isinstance(error, GeneratorExit)):
                await self._fail(saga, error, is_blocking=blocks_on_bug and locate_bug(error) is not None)
            raise
        else:
            self._end(saga)
        finally:
            _current.set(saga.outer)

    def fail_open(self) -> None:
        """Leave the undos of the open blocks to the end of the run, because their tasks don't run again."""
        for saga in self._open:
            _mark_failed(saga)

    def _begin(self) -> Saga:
        commands, branch = self._commands, self._commands.branch()
        if not commands.rules.keeps_debts:
            raise misuse(
                f"ctx.saga() can't work in a run that began before the feature gate {REPLAY_8} was on: "
                "turn the gate on, and use the block in a new version of the workflow"
            )
        commands.on_new = lambda command: self._add([command], _current.get())
        saga = Saga(_current.get(), Block(branch, commands.loop.count_created(branch), ()))
        self._open[saga] = None
        return saga

    def _add(self, commands: list[Command], saga: Saga | None) -> None:
        """Give commands to the innermost block that is still open. A task may outlive the block that created it."""
        while saga is not None and saga.has_ended and not saga.is_final:
            saga = saga.outer
        own = [command for command in commands if command.branch.startswith(FIRST_BRANCH)]  # not those of a stop
        if saga is not None and not saga.is_final:
            saga.commands += own
        elif saga is not None:
            for command in own:
                if not command.is_of_failed_saga:
                    command.is_final = True
                    self._on_final(command)

    def _end(self, saga: Saga, *, has_failed: bool = False) -> None:
        if self._commands.loop.is_detached:  # the block has caught the exception that closes the function
            return
        del self._open[saga]
        commands, saga.commands = saga.commands, []
        saga.has_ended, saga.is_final = True, saga.outer is None and not has_failed
        self._add(commands, saga)

    async def _fail(self, saga: Saga, error: BaseException, *, is_blocking: bool) -> None:
        """Wait for the undos. After a bug they wait for the end of the run, which only comes if the bug is caught."""
        cancel = None if is_blocking else await self._wait_for_undos(saga, error)
        _mark_failed(saga)
        self._end(saga, has_failed=True)
        if cancel is not None:
            raise cancel

    async def _wait_for_undos(self, saga: Saga, failure: BaseException) -> asyncio.CancelledError | None:
        """Return the cancel that has come meanwhile, or None."""
        _current.set(None)
        ended, cancel = self._commands.ask("~saga", EndSaga()), None
        self.failed.append((saga, self._commands.new[-1]))
        vars(failure).setdefault(LEFT_BLOCK, self._commands.new[-1].id)
        while not ended.done():
            try:
                await waiting.wait([ended], None, asyncio.ALL_COMPLETED)
            except asyncio.CancelledError as error:
                cancel = error
        return cancel


def _mark_failed(saga: Saga) -> None:
    for command in saga.commands:
        command.is_of_failed_saga = True
