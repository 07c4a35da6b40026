"""The `ctx` of a workflow function, and the state behind it, under earlier rules."""

from __future__ import annotations

import asyncio
import copy
from collections.abc import Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import replace
from types import CellType, CodeType, FunctionType
from typing import Any

from typing_extensions import override

from loom.client.values.annotations import read_signature
from loom.ids import Instant
from loom.kernel.model.replay_flags import ReplayRules
from loom.misuse import misuse
from loom.worker.commands.captures import Captures
from loom.worker.commands.commands import BeginChild, ChildRequest, StepCommand
from loom.worker.commands.loop_variables import find_loop_variables
from loom.worker.commands.names import ID_CHARS_MAX
from loom.worker.commands.patches import TOLERANT, Patches
from loom.worker.context import ChildHandle, Context
from loom.worker.earlier import waiting
from loom.worker.earlier.loop import EarlierLoop
from loom.worker.registry import Workflow
from loom.worker.workflow_state import WorkflowState


class EarlierContext(Context):
    """Makes the commands that the function made in its first run."""

    def __init__(self, rules: ReplayRules, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._rules = rules
        if not rules.gathers_one_by_one:
            self._wait = waiting.wait
            self._gather = waiting.gather

    @override
    def saga(self) -> AbstractAsyncContextManager[None]:
        if self._rules.keeps_debts:
            return super().saga()
        raise misuse(
            "ctx.saga() can't work in a run that began before Loom 0.4.0: "
            "use the block in a new version of the workflow"
        )

    @override
    def start_child(self, workflow: Any, /, *args: Any, **kwargs: Any) -> Any:
        if kwargs and not self._rules.binds_arguments and isinstance(workflow, Workflow):
            shifted = _shift_input(workflow, args, kwargs)
            # Only a child that the log has keeps its wrong arguments. A new one gets the right ones.
            if shifted and not self._state.patches.decide(f"loom.binds.{self._commands.peek_id(workflow.name)}"):
                workflow = copy.copy(workflow)
                vars(workflow)["arrange_input"] = lambda *_: shifted
        return super().start_child(workflow, *args, **kwargs)

    @override
    def attach(self, execution_id: str, *, key: str | None = None, **options: Any) -> Any:
        if not key and not self._rules.numbers_child_keys:
            key = f"attach/{execution_id}"[:ID_CHARS_MAX]
        return super().attach(execution_id, key=key, **options)

    @override
    def _ask_for_child(
        self, name: str, request: ChildRequest, compared: dict[str, Any]
    ) -> asyncio.Future[ChildHandle[Any]]:
        if isinstance(request, BeginChild) and not self._rules.digests_inputs:
            request = replace(request, input_digest=None)
        if request.key in self._state.starts and not self._rules.numbers_child_keys:
            there, future = self._state.starts[request.key]
            if there.workflow == request.workflow:  # the key's first child counts, whatever the arguments are
                return future
        return super()._ask_for_child(name, request, compared)


class EarlierState(WorkflowState):
    """Gives the function the times, the keys and the errors of its first run."""

    def __init__(self, rules: ReplayRules, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._rules = rules
        if not rules.tolerates_data:
            assert isinstance(self.commands.loop, EarlierLoop)
            self.commands.loop.is_tolerant = Tolerance(self.patches).is_on

    @override
    def read_clock(self) -> Instant:
        if self._rules.reads_late_time:
            return super().read_clock()
        return self.now

    @override
    def _make_captures(self) -> Captures:
        if self._rules.copies_flags:
            return super()._make_captures()
        return FlagSharingCaptures() if self._rules.is_safe_by_default else SharingCaptures()

    @override
    def may_fail_for_data(self, step: StepCommand) -> bool:
        return self._rules.is_safe_by_default and super().may_fail_for_data(step)

    @override
    def may_ask_again(self, step: StepCommand) -> bool:
        return self._rules.is_safe_by_default and super().may_ask_again(step)

    @override
    def make_child_key(self, key: str) -> str:
        if self._rules.numbers_child_keys:
            return super().make_child_key(key)
        return key


class FlagSharingCaptures(Captures):
    """Lets a step see a later value of a `bool`, unless that is the variable of a `for` loop.

    The further functions that it calls don't count, so their variables may change.
    """

    @override
    def _list_further(self, function: object) -> list[FunctionType]:
        return []

    @override
    def _choose_copies(self, cells: Mapping[str, CellType], code: CodeType) -> set[str]:
        return cells.keys() - super()._choose_flags(cells, code).keys()

    @override
    def _choose_flags(self, cells: Mapping[str, CellType], code: CodeType) -> dict[str, CellType]:
        return {}


class SharingCaptures(FlagSharingCaptures):
    """Only copies the variables of `for` loops, so that a retry gets the latest value of any other variable."""

    @override
    def _choose_copies(self, cells: Mapping[str, CellType], code: CodeType) -> set[str]:
        return cells.keys() & find_loop_variables(code)


class Tolerance:
    """The patch TOLERANT, which a run gets unless its function may have caught one of the errors."""

    def __init__(self, patches: Patches) -> None:
        self._patches = patches
        self._is_on: bool | None = None

    def is_on(self) -> bool:
        """Return whether the run has the patch. The first call decides."""
        if self._is_on is None:
            self._is_on = self._patches.decide(TOLERANT)
            self._patches.decided.pop(TOLERANT, None)  # users have no old branch to remove
        return self._is_on


def _shift_input(child: Workflow[..., Any], args: Sequence[Any], kwargs: dict[str, Any]) -> dict[str, Any] | None:
    """Return the wrong arguments that workers without `binds_arguments` gave to the child, or None if they didn't."""
    signature = read_signature(child.function)
    bound, parameters = signature.bind(None, *args, **kwargs), list(signature.parameters.values())
    names = [each.name for each in parameters if each.kind is each.POSITIONAL_OR_KEYWORD][1:]
    if parameters[0].kind is parameters[0].POSITIONAL_ONLY and bound.kwargs and 0 < len(bound.args[1:]) <= len(names):
        return {**dict(zip(names, bound.args[1:], strict=False)), **bound.kwargs}
    return None
