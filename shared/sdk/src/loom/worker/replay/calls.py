"""The calls that today's code makes on a recorded event log. The log only has digests of their arguments.

No step runs in such a replay, so it can go on after a difference in arguments, at which a worker must block:

    calls = Calls(instance, takes_patches=False)
    feed_events(instance, events, calls.apply)
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from loom.client.values.annotations import read_signature
from loom.client.values.failures import RAISED_BY_USERS
from loom.client.values.plain import make_plain
from loom.errors import NonDeterminism
from loom.kernel.model import payloads as p
from loom.kernel.model.debounce import merge_starts
from loom.kernel.model.events import Event, EventKind
from loom.worker.commands.commands import Announce, BeginChild, ChildRequest, Command, RunStep
from loom.worker.replay import defaults
from loom.worker.replay.arguments import compare_arguments
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.step_options.undos import DEFAULT, list_sources

OnCall = Callable[[Command, dict[str, Any]], None]
"""Gets a call's own objects, by the names of their parameters, before the function goes on and may change them."""


def feed_events(
    instance: WorkflowInstance, events: Sequence[Event], apply: Callable[[Event], None], until: int | None = None
) -> None:
    """Replay a whole log with decoded values, up to the event `until`. `apply` passes one event to the instance."""
    instance.state.preview(events)
    for event in filter(defaults.may_contain, events):
        instance.preview(event)
    for event in merge_starts(events)[:until]:
        apply(event)


@dataclass(slots=True)
class Call:
    """One step, undo, child, message or announcement. `command.is_logged` is false if the log lacks the call."""

    command: Command
    arguments: dict[str, Any]  # by name, as plain JSON, and as they were at the call
    defaults: tuple[str, ...]  # the parameters that the call leaves out, and that no digest covers
    is_conditional: bool  # the function had got the old outcome of a call that differs
    differing: tuple[str, ...] | None = None  # None if the arguments are those of the log; empty if none can be named


class Calls:
    """Collects the calls of one workflow function in `by_id`, in their order. Create it before the first event.

    `takes_patches`: the function takes the new branch of each patch, as a new execution would. `on_difference` gets
    each call whose arguments differ, before the function goes on. The version of a child is no difference.
    """

    def __init__(
        self,
        instance: WorkflowInstance,
        *,
        takes_patches: bool,
        on_call: OnCall | None = None,
        on_difference: Callable[[Call], None] | None = None,
    ) -> None:
        self.by_id: dict[str, Call] = {}
        self.is_conditional = False  # from now on, the function may compute with a value that it wouldn't have got
        self._instance = instance
        self._on_call = on_call
        self._on_difference = on_difference
        self._differing_steps: set[str] = set()  # their ids
        self._differing_children: set[str] = set()  # their keys
        instance.commands.on_call = self._track_call
        instance.compare_arguments = self._compare
        instance.state.patches.takes_all = takes_patches

    def apply(self, event: Event) -> None:
        """Pass the event to the function. Raises as `WorkflowInstance.apply`, but not for other arguments."""
        if not self.is_conditional and (self._differing_steps or self._differing_children):
            self.is_conditional = self._has_outdated_value(event)
        self._instance.apply(event)

    def _has_outdated_value(self, event: Event) -> bool:
        """Return whether the event has a result or an error that other arguments might not have led to."""
        if event.kind == EventKind.CHILD_OUTCOME:
            outcome: p.ChildOutcome = event.payload.parse()
            return outcome["key"] in self._differing_children and outcome["outcome"] is not None
        if event.kind in (EventKind.STEP_COMPLETED, EventKind.STEP_FAILED):
            end = event.payload.parse()
            has_value = end.get("result") is not None or "failure" in end
            return end["command"] in self._differing_steps and has_value
        return False

    def _track_call(self, command: Command, arguments: dict[str, Any]) -> None:
        named = {command.name_argument(key): value for key, value in arguments.items()}
        if self._on_call is not None and command.id not in self.by_id:  # each event of an undo repeats its call
            self._on_call(command, named)
        plain = {}
        with suppress(*RAISED_BY_USERS):  # older replay rules allow arguments without JSON
            plain = {name: make_plain(value) for name, value in named.items()}
        self.by_id[command.id] = Call(command, plain, self._list_defaults(command), self.is_conditional)

    def _list_defaults(self, command: Command) -> tuple[str, ...]:
        request = command.request
        if not isinstance(request, RunStep):  # the defaults of a child show in its own replay
            return ()
        if request.undoes is not None:
            debt = self._instance.debts.by_step.get(request.undoes)
            sources = list_sources(request.step.plain, debt.call.step.plain) if debt and debt.call else {}
            return tuple(name for name, source in sources.items() if source == DEFAULT)
        try:
            bound = read_signature(request.step.plain).bind(*request.arguments.args, **request.arguments.kwargs)
        except (TypeError, ValueError):  # the function has no signature, or the call doesn't fit
            return ()
        optional = (name for name, each in bound.signature.parameters.items() if each.default is not each.empty)
        return tuple(name for name in optional if name not in bound.arguments)

    def _compare(self, command: Command, payload: p.OfCall, seq: int) -> None:
        request = command.request
        if isinstance(request, RunStep) and command.is_undo:  # the worker calls an undo, and not the function
            self._track_call(command, request.compared)
        try:
            compare_arguments(command, payload, seq)
        except NonDeterminism as error:
            names = error._arguments or ()
            if isinstance(request, BeginChild) and "version" in names:
                names = tuple(name for name in names if name != "version")
                if not names:
                    return
            self._track_difference(self.by_id[command.id], names)

    def _track_difference(self, call: Call, names: tuple[str, ...]) -> None:
        call.differing = names
        if self._on_difference is not None:
            self._on_difference(call)
        request = call.command.request
        if isinstance(request, ChildRequest):
            self._differing_children.add(request.key)
        elif isinstance(request, Announce) and request.event.kind == EventKind.EXECUTION_APPROVAL_REQUESTED:
            self.is_conditional = True  # a person has decided on what the old code showed
        else:
            self._differing_steps.add(call.command.id)
