"""The parts of a program. Each default is the simplest choice, towards which a failure shrinks. Times are seconds."""

from __future__ import annotations

from dataclasses import dataclass, fields, replace
from typing import Literal

Trouble = Literal["", "flaky", "down", "lost", "bug", "declined"]
"""How a step fails. `flaky`: its first response is lost. `declined`: always. Until the operator mends the order,
`down` fails without an effect, `lost` fails after its effect, and `bug` blocks the execution.
"""


@dataclass(frozen=True)
class Step:
    """An effect. `rated`: it needs a permit of the one rate. `undo`: the trouble of its undo, if it has one.

    `pace`: a `costly` one needs two permits. Before its effect, the first attempt of a `refused` one raises RetryAfter,
    and that of a `hung` one misses its heartbeat.
    """

    name: str = "charge"
    takes: int = 0
    trouble: Trouble = ""
    rated: bool = False
    undo: Trouble | None = None
    pace: Literal["", "costly", "refused", "hung"] = ""


@dataclass(frozen=True)
class Leave:
    """A slow step that nothing awaits, and that needs a retry. `undo`: as for `Step`."""

    undo: Trouble | None = None


@dataclass(frozen=True)
class Sleep:
    """A timer. Unless `form` is `for`, it counts from the start of the run, so its time may have passed."""

    seconds: int = 1
    form: Literal["for", "rest", "until"] = "for"


@dataclass(frozen=True)
class Receive:
    """A wait for a message, or for a request with its reply, and a step that handles it.

    With `most`, it waits for a batch of so many messages, and handles each.
    """

    request: bool = False
    patience: int = 30
    most: int = 0


@dataclass(frozen=True)
class Approve:
    """A step that quotes a price, an approval of that price, and a step that pays it."""

    patience: int = 30


@dataclass(frozen=True)
class Tell:
    """A message to the execution at the top of the family."""


@dataclass(frozen=True)
class Child:
    """A child. A `keyed` one has a key, a `started` one is awaited by its handle, and a `left` one never."""

    body: Body = ()
    how: Literal["run", "keyed", "started", "shielded", "left"] = "run"
    on_close: Literal["cancel", "terminate", "abandon"] = "cancel"
    timeout: int = 0


@dataclass(frozen=True)
class Timeout:
    """A time limit. If it is `caught`, another step does the work instead. `rest`: it counts from the run's start."""

    body: Body = ()
    seconds: int = 1
    caught: bool = False
    rest: bool = False


@dataclass(frozen=True)
class Try:
    """A block whose failure is caught. The program repeats it on purpose, and the last of several `tries` succeeds.

    `scoped`: each try is in `ctx.saga()`.
    """

    body: Body = ()
    tries: int = 1
    scoped: bool = False


@dataclass(frozen=True)
class Saga:
    """A block with a refund in its `except` clause."""

    body: Body = ()
    rated: bool = False


@dataclass(frozen=True)
class Together:
    """Parts that run at once: in `ctx.gather`, with the policy `any`, in `asyncio.gather` or in a `TaskGroup`."""

    body: Body = ()
    how: Literal["all", "any", "asyncio", "group"] = "all"


@dataclass(frozen=True)
class Map:
    """A `ctx.map` of `items` copies of the body. Only those in `troubled` fail. Each deploy changes the `limit`.

    `scoped`: each item is in `ctx.saga()`.
    """

    body: Body = ()
    items: int = 2
    troubled: tuple[int, ...] = ()
    limit: int = 2
    collect: bool = False
    scoped: bool = False
    max_failures: int | None = None


@dataclass(frozen=True)
class Patch:
    """A block that the first deploy adds."""

    body: Body = ()


@dataclass(frozen=True)
class Continue:
    """A `continue_as_new`, whose next run has the rest of the workflow. Inside a block it does nothing."""


Part = (
    Step | Leave | Sleep | Receive | Approve | Tell | Child | Timeout | Try | Saga | Together | Map | Patch | Continue
)
Body = tuple[Part, ...]


def remove_troubles(body: Body) -> Body:
    """Return the same body with steps that succeed."""
    return tuple(map(_remove_trouble, body))


def _remove_trouble(part: Part) -> Part:
    if isinstance(part, Step):
        return replace(part, trouble="")
    has_body = any(field.name == "body" for field in fields(part))
    return replace(part, body=remove_troubles(part.body)) if has_body else part
