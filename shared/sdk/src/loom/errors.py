"""The error tree, sorted by what the caller should do next.

    LoomError
    |- Invalid             fix the request, or get the permission
    |  |- TooLarge, KeyReused, UnfitArguments, Unauthenticated, Forbidden
    |- Refused             accept it: a retry fails too
    |  |- NotFound, ExecutionGone (Deleted, Gone), ForeignCredential, CredentialRequired, NotParked, NotClaimable,
    |  |  AlreadyExists, SequenceConflict, OrderViolation, IllegalTransition, ExecutionPinned, LimitReached, InboxFull,
    |  |  UnchangedMismatch, UnknownWorkflow, FleetBehind, AlreadyDecided, RequestRejected, Unanswered
    |- Superseded          stop: another worker owns the execution
    |  |- Stale, LostHistory
    |- Contended           try again later
       |- LeaseHeld, NotYet, RequestTimeout, RateLimited, ResumeContended, Busy, StoreUnavailable

Errors inside workflows are a tree of their own: WorkflowError (StepFailed, ChildFailed, ExecutionFailed,
MessageTimeout, Fatal, RetryAfter, NotReplaySafe, NonDeterminism). Detached is a signal, not an error. UnsupportedValue
is raised wherever a value is sent or received, and so is Shredded.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any, ClassVar, Self


class LoomError(Exception):
    """An error response of a store or a service.

    `extensions` has the ids involved. Over REST, the ids are fields of the error's JSON body.
    """

    code: ClassVar[str]
    status: ClassVar[int]
    title: ClassVar[str]
    retryable: ClassVar[bool] = False
    retry_after_ms: ClassVar[int | None] = None

    def __init__(self, detail: str = "", **extensions: Any) -> None:
        super().__init__(detail or self.title)
        self.detail = detail or self.title
        self.extensions = {name: value for name, value in extensions.items() if value is not None}


class Invalid(LoomError):
    code, status, title = "invalid", 400, "The request is malformed"


class TooLarge(Invalid):
    code, status, title = "too-large", 413, "The request exceeds a limit"


class KeyReused(Invalid):
    code, status, title = "key-reused", 422, "This Idempotency-Key was used for another request"


class UnfitArguments(Invalid):
    code, status, title = "unfit-arguments", 422, "The arguments don't fit the workflow"


class Unauthenticated(Invalid):
    code, status, title = "unauthenticated", 401, "Authentication required"


class Forbidden(Invalid):
    code, status, title = "forbidden", 403, "Permission denied"


class Refused(LoomError):
    """The state of the execution forbids the call. A retry fails too."""


class NotFound(Refused):
    code, status, title = "not-found", 404, "Not found"


class UnknownWorkflow(Refused):
    code, status, title = "unknown-workflow", 404, "No worker knows this workflow"


class ExecutionGone(Refused):
    """The incarnation or chain that was addressed no longer exists."""


class Deleted(ExecutionGone):
    code, status, title = "deleted", 410, "The execution was deleted"


class Gone(ExecutionGone):
    code, status, title = "gone", 410, "The id now belongs to another incarnation or chain"


class ForeignCredential(Refused):
    code, status, title = "foreign-credential", 409, "The credential belongs to another execution"


class CredentialRequired(Refused):
    code, status, title = "credential-required", 409, "Only the owner can write to this execution"


class NotParked(Refused):
    code, status, title = "not-parked", 409, "This park is no longer open"


class NotClaimable(Refused):
    code, status, title = "not-claimable", 409, "The execution cannot be claimed"


class AlreadyExists(Refused):
    code, status, title = "already-exists", 409, "The id is taken"


class SequenceConflict(Refused):
    code, status, title = "sequence-conflict", 409, "The event log has changed since you read it"


class OrderViolation(Refused):
    code, status, title = "order-violation", 409, "The position is not greater than the last one"


class IllegalTransition(Refused):
    code, status, title = "illegal-transition", 409, "The state of the execution doesn't allow this"


class ExecutionPinned(Refused):
    code, status, title = "pinned", 409, "The execution is pinned and can't be deleted"


class LimitReached(Refused):
    code, status, title = "limit-reached", 409, "The execution has reached a limit"


class InboxFull(Refused):
    code, status, title = "inbox-full", 409, "The inbox is full"


class UnchangedMismatch(Refused):
    code, status, title = "unchanged-mismatch", 409, "The execution has changed since it was observed"


class FleetBehind(Refused):
    """A process is too old or too new: for this server, or for the feature gate that was to be turned on."""

    code, status, title = "fleet-behind", 409, "A process needs an upgrade"


class AlreadyDecided(Refused):
    """The approval isn't open any more. `extensions` has its `state`, and `decided_by` if a known caller was first."""

    code, status, title = "already-decided", 409, "The approval is no longer open"


class RequestRejected(Refused):
    """The workflow rejected the request, or its payload has the wrong type. `detail` is the reason."""

    code, status, title = "rejected", 422, "The workflow rejected the request"


class Unanswered(Refused):
    """The request will never get a reply: it was withdrawn or lost, or the run ended without replying."""

    code, status, title = "unanswered", 409, "The request has no reply, and won't get one"


class Superseded(LoomError):
    """The credential is no longer valid: stop writing, another worker may own the execution."""

    @property
    def current_token(self) -> int | None:
        """The execution's current fence token, or None if the store reported no token."""
        token = self.extensions.get("current_token")
        return None if token is None else int(token)


class Stale(Superseded):
    code, status, title = "stale", 409, "The credential is no longer valid"


class LostHistory(Superseded):
    code, status, title = "lost-history", 409, "The token presented is newer than the store's: history was lost"


class Contended(LoomError):
    """The same call may succeed later. After a 503 or a lost response, a write may have happened."""

    retryable = True
    retry_after_ms = 200


class LeaseHeld(Contended):
    code, status, title = "lease-held", 409, "The owner's lease has not expired"


class NotYet(Contended):
    code, status, title = "not-yet", 409, "Too early: try again later"


class RequestTimeout(Contended):
    code, status, title = "request-timeout", 408, "The request took too long to arrive"


class RateLimited(Contended):
    code, status, title = "rate-limited", 429, "Too many requests"


class ResumeContended(Contended):
    code, status, title = "resume-contended", 503, "The park is open, but can't be resumed right now"


class Busy(Contended):
    code, status, title = "busy", 503, "The store is busy"


class StoreUnavailable(Contended):
    code, status, title = "unavailable", 503, "The store cannot be reached"


def _tree(cls: type[LoomError]) -> Iterator[type[LoomError]]:
    if "code" in cls.__dict__:
        yield cls
    for child in cls.__subclasses__():
        yield from _tree(child)


ERRORS: dict[str, type[LoomError]] = {cls.code: cls for cls in _tree(LoomError)}
"""Error classes by code. Servers, clients and the generated documents all use this table."""


class WorkflowError(Exception):
    """Base class of the errors that a workflow function can raise or catch."""


class Fatal(WorkflowError):
    """An error that fails a step without further attempts: `raise loom.Fatal("unknown account")`."""


class RetryAfter(WorkflowError):
    """Raise this in a step to set the time of the next attempt: `raise RetryAfter(headers.get("Retry-After"))`.

    `when` is seconds, a timedelta, a datetime, or the text of the header. If `when` is missing, unreadable or past, the
    retry policy chooses the backoff. The attempt counts as failed. If the step has a rate, the other steps with the
    same rate key wait, too.
    """

    def __init__(self, when: float | timedelta | datetime | str | bytes | None, message: str = "") -> None:
        super().__init__(when, message)
        self.when = when
        self.message = message

    def __str__(self) -> str:
        if self.message or self.when is None:
            return self.message or "try again later"
        when = f"{self.when!s:.100}"
        return f"try again after {when}{' s' if when.replace('.', '', 1).isdecimal() else ''}"


class MessageTimeout(WorkflowError):
    """`ctx.receive`, `ctx.request` or `ctx.approval` timed out before a message or decision arrived."""


class _Failed(WorkflowError):
    """A failure that was stored as data, of limited length. Nothing is unpickled.

    `is_bug`: it shows a mistake in the code, such as a TypeError, or a value that doesn't fit.
    """

    def __init__(
        self,
        name: str,
        type_name: str,
        message: str,
        details: Any = None,
        traceback: str = "",
        *,
        is_bug: bool = False,
    ) -> None:
        super().__init__(f"{name}: {type_name}: {message}")
        self.name = name
        self.type_name = type_name
        self.message = message
        self.details = details
        self.traceback = traceback
        self.is_bug = is_bug

    @property
    def original_type_name(self) -> str:
        """The type of the error that began the failure, such as `CardDeclined` in a step of a child."""
        type_name, message = self.type_name, self.message
        while type_name in ("StepFailed", "ChildFailed") and (inner := re.match(r".*?: (\w+): ", message)):
            type_name, message = inner[1], message[inner.end() :]
        return type_name


class StepFailed(_Failed):
    """A step failed and has no attempts left. `type_name` and `message` describe the last exception."""


class BudgetUsedUp(StepFailed):
    """A step didn't begin, because a budget with `then="raise"` has too little left for the step's `reserve`."""


class ChildFailed(_Failed):
    """A child ended without completing.

    `type_name` is the class name of the child's exception, or else `failed`, `cancelled` or `removed`.
    """


class ExecutionFailed(_Failed):
    """The execution ended without a result.

    `type_name` is the class name of the workflow's exception, or else `cancelled`, `continued` or `failed`.

    `traceback` is the stored traceback as text, with the causes in steps and children, and without Loom's frames:
    `print(error.traceback)`. Its messages may quote personal data, so `str(error)` and your logs don't have it.
    """

    def __reduce__(self) -> tuple[Any, ...]:
        """Allow a copy or a pickle, which each attempt at a job's `on_failure` handler gets."""
        return type(self), (self.name, self.type_name, self.message), vars(self)


class ReplyTimeout(TimeoutError):
    """`ask` timed out. If `withdrawn` is true, the workflow will never see the request.

    Otherwise the workflow may still reply. Ask again with `message_id` as the `id` to get that reply.
    """

    def __init__(self, text: str, *, message_id: str, withdrawn: bool) -> None:
        super().__init__(text)
        self.message_id = message_id
        self.withdrawn = withdrawn


class LoopRunning(RuntimeError):
    """`loom.wait` was called in async code, and would block the event loop. Use `await` there."""


class UnsupportedValue(TypeError, ValueError):
    """Serializing a value would change the value's type or lose data.

    In a worker, this error blocks the execution. A client raises the error to the caller.

    `path` has the keys that lead to the part in question, and `reason` ends with the remedy.
    """

    def __init__(self, reason: str, *path: int | str) -> None:
        super().__init__(reason)
        self.reason = reason
        self.path = list(path)
        self.subject = ""

    def about(self, subject: str) -> UnsupportedValue:
        """Name the whole value, unless it has a name already. Return this error."""
        self.subject = self.subject or subject
        return self

    def __str__(self) -> str:
        location = "".join(f"[{key}]" if isinstance(key, int) else f".{key}" for key in self.path).removeprefix(".")
        where = ", at ".join(filter(None, (self.subject, location)))
        return f"{where}: {self.reason}" if where else self.reason


class Shredded(Exception):
    """A codec's key for `subject` was destroyed. An execution that needs this key fails, without another attempt."""

    def __init__(self, subject: str | None) -> None:
        super().__init__(subject)
        self.subject = subject

    def __str__(self) -> str:
        return f"the key of {self.subject or 'the codec'} was destroyed, so its values can't be read or written"


class _Located(WorkflowError):
    """An error that Loom finds in the user's code. Its traceback may lack that line, so a note has it."""

    _location: Any = None  # a `Frame` of `kernel/text/tracebacks.py`

    def _at(self, location: Any) -> Self:
        if self._location is None and location is not None:
            self._location = location
            self.add_note(f"at {location.describe()}")
        return self


class NotReplaySafe(_Located):
    """A workflow function used something whose effect a replay can't repeat."""

    def __init__(self, call: str, instead: str) -> None:
        super().__init__(f"{call} is not replay-safe in a workflow function: use {instead}")
        self.call = call
        self.instead = instead


class NonDeterminism(_Located):
    """The workflow code no longer matches the event log. Blocks the execution until an operator decides."""

    _arguments: tuple[str, ...] | None = None  # the names of those that differ; None if the call itself does

    def __init__(self, expected: str, actual: str, at: str) -> None:
        super().__init__(f"at {at} the event log has {expected}, but the code now has {actual}")
        self.expected = expected
        self.actual = actual
        self.at = at


class OwnershipLost(Exception):
    """The worker no longer owns the execution, and has stopped the workflow function.

    The workflow function never sees this error. A step can get the error from `Checkpoint.put`.
    """


class Continuation(BaseException):
    """Ends a workflow function that calls `ctx.continue_as_new`, and carries the input of the next run.

    Don't catch this exception. If you do, the current run goes on and no new run starts.
    """

    _follows_rollout = False

    def __init__(self, input: str, workflow: str | None, version: str | None, types: str | None = None) -> None:
        super().__init__("the workflow continues as new")
        self.input = input
        self.types = types
        self.workflow = workflow
        self.version = version


class Detached(BaseException):
    """A `ctx` call was made after the workflow function began to end: nothing can be recorded any more."""
