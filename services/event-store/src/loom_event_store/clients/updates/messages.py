"""The messages of the stream, and their form as server-sent events."""

from __future__ import annotations

from dataclasses import replace
from typing import Literal

from loom.client.runs import Cursor
from loom.ids import Chain, Incarnation, Sequence, lenient_dataclass
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.store.validation import GREATEST
from loom_event_store.api.streams import ONE_LINE

LAST_ID = "end"
CURSOR_ID = r"[0-9]{1,19}\.[0-9]{1,9}\.[0-9]{1,19}\.[0-9]{1,9}\.[0-9]{1,18}"


@lenient_dataclass
class ReportMessage:
    """The message `report`: a running step has reported values, such as the words of an answer."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    step: str
    """The id of the step, which no other step has in any run."""
    name: str
    """The name of the step."""
    start: int
    """The position of the first value among those of this step.

    Drop the values that you have from this position on, then add the new ones.
    """
    values: RawJson
    """The new values, as a list."""


@lenient_dataclass
class StepMessage:
    """The message `step`: a step has ended. Show its result in place of its reports, which are deleted now."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    step: str
    """The id of the step, as in its reports."""
    name: str
    """The name of the step."""
    status: Literal["completed", "failed"]
    """How the step has ended."""
    result: RawJson | None = None
    """The step's result, if the step has completed."""
    failure: RawJson | None = None
    """The `type` and `message` of its exception, if it has failed."""


@lenient_dataclass
class EmitMessage:
    """The message `emit`: the workflow has added an event of its own with `ctx.emit`."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    seq: Sequence
    """The sequence of the event, which is its position in the log, from 1."""
    kind: str
    """The kind of the event, such as `STEP_COMPLETED`, or one of your own."""
    payload: RawJson
    """The data, any JSON value. It is stored as received."""


@lenient_dataclass
class ApprovalMessage:
    """The message `approval`: the workflow waits for a decision, until a message `decision`, `continued` or `end`."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    key: RawJson
    """The key under which you send the decision."""
    show: RawJson
    """What the workflow shows to those who decide."""
    schema: RawJson
    """The JSON Schema that a decision must fit."""
    by: RawJson
    """The names of those who may decide, as a list."""
    groups: RawJson | None = None
    """The groups whose members may, too, or null. Without both, all may."""
    not_by: RawJson | None = None
    """The people who may never decide, or null."""


@lenient_dataclass
class DecisionMessage:
    """The message `decision`: an approval is closed."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    key: RawJson
    """The key of the approval."""
    status: RawJson
    """`decided`, `timed-out` or `withdrawn`."""
    decision: RawJson
    """What was decided, or null."""
    decided_by: RawJson
    """The name of the key or token that has decided, or null."""


@lenient_dataclass
class StatusMessage:
    """The message `status`: the present state. Each connection gets it once it has caught up, and after each change."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    status: str
    """The status of the execution, or `blocked` if it waits for an operator."""
    value: RawJson
    """The latest value of `ctx.set_status`, or null."""


@lenient_dataclass
class ContinuedMessage:
    """The message `continued`: this run has continued as new. Its open approvals and unfinished steps are over."""

    run: int
    """The number of the run, from 1. It grows with each `continue_as_new`."""
    rerun: bool = False
    """True if a rerun has replaced the run instead.

    The results that it keeps aren't sent again, but the approvals that it opens again are.
    """


@lenient_dataclass
class SkippedMessage:
    """The message `skipped`: earlier runs were deleted, so their messages are missing."""

    first_run: int
    """The first run with missing messages."""
    last_run: int
    """The last run with missing messages."""


Message = (
    ReportMessage
    | StepMessage
    | EmitMessage
    | ApprovalMessage
    | DecisionMessage
    | StatusMessage
    | ContinuedMessage
    | SkippedMessage
)


def type_of(message: type[Message]) -> str:
    """Return the name by which a browser listens for these messages."""
    return message.__name__.removesuffix("Message").lower()


def format_message(type: str, data: object, id: str | None = None) -> bytes:
    """Return a server-sent event. Without an `id`, the reader keeps that of the last one."""
    line = encode(data).translate(ONE_LINE)
    return (f"event: {type}\n" + (f"id: {id}\n" if id else "") + f"data: {line}\n\n").encode(errors="replace")


def format_id(cursor: Cursor) -> str:
    """Return the id of a message, after which a reader is at this cursor.

    A zero before the run stands for `has_original`, so that an older replica can still continue the stream.
    """
    run = f"0{cursor.run}" if cursor.has_original else cursor.run
    return f"{int(cursor.chain)}.{run}.{int(cursor.incarnation)}.{cursor.seq}.{cursor.report}"


def parse_id(id: str) -> Cursor:
    """Return the cursor that an id of the form CURSOR_ID stands for."""
    chain, run, incarnation, seq, report = (min(int(part), GREATEST) for part in id.split("."))
    cursor = Cursor(chain=Chain(chain), run=run, incarnation=Incarnation(incarnation), seq=seq, report=report)
    return replace(cursor, has_original=id.split(".")[1].startswith("0"))
