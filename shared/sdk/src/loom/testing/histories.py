"""Recorded event logs, which a test replays with the current code."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from loom.client.environment import load_codec
from loom.client.values import Codec
from loom.client.values.storage import INLINE_BYTES, Values
from loom.errors import Invalid, NonDeterminism
from loom.ids import lenient_dataclass
from loom.kernel import calls as c
from loom.kernel.model.debounce import merge_starts
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.testing.virtual_time import leave_running_loop
from loom.text_files import decode_text
from loom.wire.codec import decode_answer
from loom.worker.commands.bugs import locate_bug
from loom.worker.earlier.instances import make_instance
from loom.worker.registry import Workflow, register
from loom.worker.replay.calls import feed_events
from loom.worker.replay.instance import WorkflowInstance


@lenient_dataclass
class History:
    """The document that `loom show ID --all --json` prints."""

    head: Head
    events: tuple[Event, ...]


def replay(path: str | os.PathLike[str], *workflows: Workflow[..., Any], codec: Codec | None = None) -> None:
    """Replay a recorded event log, to check that running executions stay compatible: `replay("order.json", order)`.

    Record the log with `loom show ID --all --json > order.json`. No step runs. `codec`: the codec of your workers.

    Raises NonDeterminism, with the difference, if the code no longer matches the event log. If the replay of an open
    execution ends with a bug, for example a TypeError, the call raises that exception. In both cases a worker would
    block the execution. Raises ValueError if the file isn't a complete event log, or if none of the `workflows` has the
    recorded name and version.
    """
    head, events = read_history(Path(path), codec)
    workflow = register(workflows).get(head.workflow_key)
    if workflow is None:
        raise ValueError(f"{path} is an event log of {head.workflow_key}: pass this workflow and version")
    with leave_running_loop(), replay_events(workflow, head, events) as instance:
        bug = locate_bug(instance.outcome) if instance.done and not head.ended else None
    if bug is not None:
        raise bug


def read_history(path: Path, codec: Codec | None) -> tuple[Head, tuple[Event, ...]]:
    """Return the head and the events of a recording, with decoded values. Raises ValueError if it isn't complete."""
    history = _read(path)
    if codec is None:
        codec = load_codec()
    return history.head, tuple(_read_values(event, history.head, codec) for event in merge_starts(history.events))


@contextmanager
def replay_events(
    workflow: Workflow[..., Any], head: Head, events: Sequence[Event], *, is_silent: bool = False
) -> Iterator[WorkflowInstance]:
    """Yield the workflow function as it is after these events. Raises the errors of `WorkflowInstance.apply`.

    If the function has raised an exception, that is the cause of a NonDeterminism. `is_silent`: drop its log records.
    """
    instance = make_instance(workflow, head)
    instance.loop.is_replaying = is_silent
    if instance.is_strict or not is_silent:
        instance.watch_for_mistakes()
    try:
        feed_events(instance, events, instance.apply)
        yield instance
    except NonDeterminism as difference:
        outcome = instance.outcome if instance.done else None
        raise difference from outcome if isinstance(outcome, BaseException) else None
    finally:
        instance.loop.detach()


def _read(path: Path) -> History:
    """Return the recorded event log. Raises ValueError if the file has another form, or lacks events."""
    try:
        history = decode_answer(History, decode_text(path.read_bytes()).encode())
    except Invalid as error:
        raise ValueError(f"{path} isn't an event log: record it with `loom show ID --all --json`") from error
    except ValueError as error:
        raise ValueError(f"{path} {error}") from None
    if [event.seq for event in history.events] != list(range(1, history.head.last_seq + 1)):
        raise ValueError(f"{path} lacks some events: record it with `loom show ID --all --json`")
    return history


def _read_values(event: Event, head: Head, codec: Codec | None) -> Event:
    """Return the event with its values decoded. Raises ValueError if a value was too large for the event log."""

    async def refuse(call: c.Call[Any]) -> Any:
        raise ValueError(f"event {event.seq} has a value of more than {INLINE_BYTES:,} bytes, which the file lacks")

    reading = Values(refuse, head.namespace, codec).read_event(event)
    try:
        reading.send(None)
    except StopIteration as end:
        read: Event = end.value
        return read
    raise AssertionError("reading a value that isn't stored never waits")
