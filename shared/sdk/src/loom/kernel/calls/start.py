"""The calls that start an execution, and that end the delay of a start."""

from __future__ import annotations

from dataclasses import field
from typing import Literal

from loom.ids import (
    Chain,
    ExecutionId,
    ExecutionRef,
    Incarnation,
    Instant,
    Namespace,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import NULL, RawJson


@lenient_dataclass
class Started:
    execution: ExecutionRef
    chain: Chain
    """The incarnation of the first run, which stays the same after `continue_as_new`.

    Where a call allows `*`, any will do.
    """
    token: Token
    status: Status
    """The status of the execution."""
    created: bool
    """False if the execution already existed."""
    is_first_try: bool = field(default=False, compare=False, metadata={"hidden": True})
    """True if the store knows that this is no retry. A retry has the same response, even after the execution's end."""


@strict_dataclass
class Start(Call[Started]):
    """Start an execution. Without a `queue` it is in unfenced mode, and workers never get it from `claims`.

    Without a `code_version`, the execution gets the version of the workflow's rollout, or else the newest version: the
    one that appeared last among the workers of this queue. A version for which no worker has polled for ten minutes
    only counts if there is no other.
    """

    namespace: Namespace
    execution_id: ExecutionId
    batch_id: str
    workflow: str
    code_version: str | None = None
    """The version of the workflow's code. A start without one gets the newest that its queue's workers have."""
    follows_rollout: bool = False
    """Start the version that an operator has chosen instead of `code_version`, if workers have published equal schemas
    for both. Has no effect in a schedule.
    """
    queue: str | None = None
    """The queue from which workers claim the execution. Without one, no worker ever gets it."""
    input: RawJson = NULL
    """The input of the workflow, any JSON value. Loom's SDK expects a list of arguments."""
    types: RawJson | None = None
    """Notes on the types of the values in `input`. The store only keeps them, with the first event."""
    if_exists: Literal["raise", "return", "again", "replace"] = "raise"
    """If the id is taken, `raise` fails with `already-exists`.

    `return` returns the existing execution, which must be of the same workflow. To start a deleted id again, set
    `recreate` and use a new Idempotency-Key (I5). `again` starts a new run if the last one has ended or was deleted,
    and otherwise returns the open one. If that has a cancel request, or its workflow function has ended, a new run
    begins after its end. `replace` requests this cancel. Both recognise a retry for a day (I71).

    If the open run is a job with a different input, `again` fails with `already-exists`.
    """
    is_job: bool = False
    """With `again`: the workflow is a job. Without this, the store only knows the jobs that workers have published."""
    recreate: bool = False
    """Start the id again if its execution was deleted. Send a new Idempotency-Key with it."""
    delay_ms: int | None = None
    """How long no worker may claim the new execution, in milliseconds."""
    timeout_ms: int | None = None
    """How long the new execution may take before it is cancelled, in milliseconds."""
    subject: str | None = None
    """The subject of the execution's data, such as a customer. Children and next links inherit the subject."""
    group: str | None = None
    """The group, such as a tenant.

    The groups of a queue take turns, and may have limits. Children and next runs inherit it.
    """
    priority: int | None = None
    """From -100 to 100, by default 0. Workers get a higher priority first. Children and next runs inherit it."""
    tags: tuple[str, ...] = ()
    """Tags by which you can list the execution. Next runs keep them, and children with `inherit_tags` get them."""
    debounce_ms: int | None = None
    """With `again`, the run begins so long after the last of these starts.

    Each later one adds an EXECUTION_DEBOUNCED, and the last input counts. Starts that come after a worker has claimed
    the run share the next one.
    """
    debounce_max_ms: int | None = None
    """The run begins at most so long after the first of them."""
    begins_at: Instant | None = None
    """Instead of `delay_ms`: the time from which workers may claim the execution, in milliseconds since 1970."""
    subject_from: Incarnation | None = None
    """If `subject` is inherited, the `root` of the execution that passes it on.

    An erasure of the subject then waits for the new execution instead of cancelling it. A repeat of the start may
    have a different inherited subject, or none.
    """
    inherits_group: bool = False
    """True if `group` is inherited. The execution then takes no `open` slot, and a repeat may have another."""
    waited_ms: int | None = None
    """The time for which the start has waited in an outbox, in milliseconds.

    The execution counts as started so long ago, also for its delay, debounce and timeout. A repeat may have another.
    """


@strict_dataclass
class StartIfAbsent:
    """The start of a message's receiver or of a claimed execution, if it doesn't exist. A message needs the chain `*`.

    Without a `code_version` the store chooses one, as for `start`.
    """

    workflow: str
    code_version: str | None = None
    """The version of the workflow's code. A start without one gets the newest that its queue's workers have."""
    follows_rollout: bool = False
    """Start the version that an operator has chosen instead of `code_version`, if workers have published equal schemas
    for both. Has no effect in a schedule.
    """
    queue: str | None = None
    input: RawJson = NULL
    """The input of the workflow, any JSON value. Loom's SDK expects a list of arguments."""
    types: RawJson | None = None
    """Notes on the Python types of the values beside them. The store only keeps them."""
    if_exists: Literal["again"] | None = None
    """Only for a message.

    With `again`, it also starts a new run if the last one has ended or was deleted, or completes without reading the
    message (I71).
    """
    recreate: bool = False
    """Also start it if the execution with this id was deleted, unless the same message or grant secret had started that
    one.
    """
    delay_ms: int | None = None
    """How long no worker may claim the new execution, in milliseconds."""
    timeout_ms: int | None = None
    """How long the new execution may take before it is cancelled, in milliseconds."""
    subject: str | None = None
    """Whose data the execution contains."""
    group: str | None = None
    """The group, such as a tenant.

    The groups of a queue take turns, and may have limits. Children and next runs inherit it.
    """
    priority: int | None = None
    """From -100 to 100, by default 0. Workers get a higher priority first. Children and next runs inherit it."""
    tags: tuple[str, ...] = ()
    """Tags by which you can list the execution. Next runs keep them, and children with `inherit_tags` get them."""
    begins_at: Instant | None = None
    """Instead of `delay_ms`: the time from which workers may claim the execution, in milliseconds since 1970."""


@lenient_dataclass
class DelayEnded:
    """The response to the end of a delay."""

    execution: ExecutionRef
    seq: Sequence | None = None
    """The sequence of the event that records the call. Null if the execution was due already."""


@strict_dataclass
class RunNow(Call[DelayEnded]):
    """End the delay of a start, so that workers can claim the execution. Its queue's order, limits and pauses apply.

    The log records the former time, in an ANNOTATED event with the payload `{"run_now": {"was_due_at"}}`.

    The call fails with `illegal-transition` if the execution has begun or ended, is quarantined, or waits for the end
    of another run.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    batch_id: str | None = None
