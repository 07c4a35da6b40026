"""The list of `loom replay --calls`: each call with its outcome, and with the arguments that the log has no copy of."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from loom.client.values.failures import read_failure
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.routed_steps import read_route
from loom.worker.commands.commands import BeginChild, ChildRequest, Command, RunStep
from loom.worker.replay.calls import Call, Calls
from loom.worker.replay.differences import name_call
from loom.worker.replay.frames import Frames, SourceLine, show_value
from loom.worker.replay.instance import WorkflowInstance

_ENDS = (EventKind.STEP_COMPLETED, EventKind.STEP_FAILED, EventKind.STEP_RETRIED)
_OF_LOOM = ("key", "version", "request")  # Loom adds these to the arguments of children, approvals and replies


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedCall:
    """A call as text. `differing`: the arguments that the log has another digest for, or None if all are the same.

    `is_conditional`: the function had got the old outcome of a call that differs.
    """

    name: str
    label: str | None
    arguments: dict[str, str]
    differing: tuple[str, ...] | None
    is_conditional: bool
    outcome: str
    child: str | None = None
    """The id of the child, if the call has started or attached one."""

    def format_lines(self) -> list[str]:
        """Return the call's lines for people."""
        label = "" if self.label is None else f" [{self.label}]"
        lines = [f"{self.name}{label}: {self.outcome}"]
        if self.child is not None:
            lines.append(f"  the child has the id {self.child}")
        for name, value in self.arguments.items():
            mark = "    <- differs from the event log" if name in (self.differing or ()) else ""
            lines.append(f"  {name} = {value}{mark}")
        if self.differing is not None and self.arguments.keys().isdisjoint(self.differing):
            # The code has dropped an argument, or an old log has one digest for all of them.
            lines.append("  the event log has other arguments")
        if self.is_conditional:
            lines.append("  conditional: an earlier call differs, and might have had another outcome")
        return lines


class CallList:
    """Follows a replay with the execution's own patches. Create it before the first event.

    Values are shown by their `repr`, which masks secrets and the fields with `repr=False`. `difference`: the first call
    with other arguments, and its line.
    """

    def __init__(self, instance: WorkflowInstance, frames: Frames) -> None:
        self.difference: tuple[str, SourceLine | None] | None = None
        self._instance = instance
        self._frames = frames
        self._calls = Calls(
            instance, takes_patches=False, on_call=self._track_call, on_difference=self._track_difference
        )
        self._arguments: dict[str, dict[str, str]] = {}  # by the command's id, as the next table
        self._outcomes: dict[str, str] = {}
        self._children: dict[str, Command] = {}  # by key
        self._child_ids: dict[str, str] = {}  # by the command's id

    def apply(self, event: Event) -> None:
        """Pass the event to the workflow function. Raises as `Calls.apply`."""
        self._calls.apply(event)
        if event.kind in _ENDS:
            payload = event.payload.parse()
            if call := self._calls.by_id.get(payload["command"]):
                self._outcomes[call.command.id] = self._describe_end(call.command, event, payload)
        elif event.kind == EventKind.CHILD_STARTED:
            payload = event.payload.parse()
            if route := read_route(payload["key"]):
                self._child_ids[route.command] = payload["child"]["execution_id"]
            elif command := self._children.get(payload["key"]):
                self._child_ids[command.id] = payload["child"]["execution_id"]
        elif event.kind == EventKind.CHILD_OUTCOME:
            payload = event.payload.parse()
            if command := self._children.get(payload["key"]):
                self._outcomes[command.id] = self._describe_child(command, event, payload)

    def list_calls(self) -> tuple[ListedCall, ...]:
        """Return the calls in the order in which the function has made them."""
        return tuple(map(self._list, self._calls.by_id.values()))

    def _track_call(self, command: Command, arguments: dict[str, Any]) -> None:
        if not isinstance(command.request, RunStep):
            arguments = {name: value for name, value in arguments.items() if value is not None and name not in _OF_LOOM}
        self._arguments[command.id] = {name: show_value(value) for name, value in arguments.items()}
        if isinstance(command.request, ChildRequest):
            self._children[command.request.key] = command

    def _track_difference(self, call: Call) -> None:
        if self.difference is None:
            text = f"the event log has {call.command.label} with other arguments"
            self.difference = text, self._frames.locate(call.command.branch)

    def _describe_end(self, command: Command, event: Event, payload: dict[str, Any]) -> str:
        if event.kind == EventKind.STEP_RETRIED:
            return f"no result; attempt {payload['attempt']} failed with {_show_failure(payload['failure'])}"
        if event.kind == EventKind.STEP_FAILED:
            return f"failed with {_show_failure(payload['failure'])}"
        if isinstance(command.request, RunStep):
            return f"returned {show_value(self._instance.copy_result(command, event, payload.get('result')))}"
        if isinstance(command.request, ChildRequest):
            return "no result"
        return "done"

    def _describe_child(self, command: Command, event: Event, payload: dict[str, Any]) -> str:
        if payload["status"] == "completed":
            return f"returned {show_value(self._instance.copy_result(command, event, payload['outcome']))}"
        if payload["status"] == "failed":
            return f"failed with {_show_failure(payload['outcome'])}"
        return str(payload["status"])

    def _list(self, call: Call) -> ListedCall:
        command = call.command
        without_end = "no result" if command.is_logged else "not in the event log"
        return ListedCall(
            name=name_call(command),
            label=_read_label(command),
            arguments=self._arguments[command.id],
            differing=call.differing,
            is_conditional=call.is_conditional,
            outcome=self._outcomes.get(command.id, without_end),
            child=self._child_ids.get(command.id),
        )


def _show_failure(failure: Any) -> str:
    name, message, *_ = read_failure(failure)
    return " ".join(f"{name}: {message}".split()).removesuffix(":")


def _read_label(command: Command) -> str | None:
    request = command.request
    if isinstance(request, BeginChild):
        return request.label
    if isinstance(request, RunStep) and isinstance(request.step.label, str):
        return request.step.label
    return None
