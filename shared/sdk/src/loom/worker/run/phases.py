"""The phases of a run. Each pass of its loop takes one action of the current phase, and returns the next phase.

```
   ┌─────────────── undos ───────────────┐
   ▼                                     │
Working ──▶ Draining ──▶ AwaitingQueues ─┴─▶ AwaitingThreads ──▶ the last event
   ├──────▶ Stop ──▶ Draining ──▶ a block or a release
   └──────▶ a park
```

A run stays in Working while it awaits steps of its ended function. It skips the phases in which it has nothing to
wait for.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar

from loom.errors import Continuation
from loom.ids import Instant
from loom.kernel.model.events import NewEvent
from loom.worker.run.step_states import Cause


@dataclass(slots=True)
class End:
    """The end that a workflow function has chosen. `terminal`: the last event, or the exception of a failure."""

    cause: Cause
    terminal: NewEvent | BaseException
    continuation: Continuation | None = None


@dataclass(slots=True)
class Stop:
    """The workflow function stops without its cleanup. Without an `obstacle`, its worker is stopping."""

    cause: ClassVar[Cause] = Cause.STOP

    obstacle: BaseException | None = None  # a bug or a question, for which the execution blocks


class Working:
    """The workflow function runs, or the run waits for the ended function's steps or undos."""


WORKING = Working()


@dataclass(slots=True)
class Draining:
    """The phase in which the steps of this worker finish."""

    after: End | Stop
    ends_at: float  # on the loop's clock
    turns_until: Instant | None  # steps whose turn at a rate comes by then still run
    is_grace: bool = False  # the drain limit has passed, and the steps are cancelled


@dataclass(slots=True)
class AwaitingQueues:
    """The phase in which the steps on other queues finish."""

    after: End
    give_up_at: Instant  # then those that the execution doesn't park for are cancelled
    go_on_at: Instant | None = None  # the latest end of the wait for cancelled ones


@dataclass(slots=True)
class AwaitingThreads:
    """The phase that waits for threads which outlive their attempts, so that the id's next run can't overtake them."""

    after: End
    ends_at: Instant


Phase = Working | Stop | Draining | AwaitingQueues | AwaitingThreads
