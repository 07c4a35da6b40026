"""The laws of the drill, for the runs of one id."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """One run. `consumed`: the messages in its log. `handled`: those that its workflow function has got.

    `unread`: those in its inbox. `reported`: how many of them `why` names.
    """

    status: str
    began_at: int
    ended_at: int | None
    consumed: Sequence[int] = ()
    handled: Sequence[int] = ()
    unread: Sequence[int] = ()
    reported: int = 0


def list_violations(runs: Sequence[Run], sent: int) -> Iterator[str]:
    """Yield a sentence for each broken law. The runs are in the order of their starts, and messages count from 0."""
    seen = [number for run in runs for number in (*run.handled, *run.unread)]
    if seen != list(range(sent)):
        yield f"of {sent} messages in order, its runs have read or left these: {seen}"
    for nth, (run, following) in enumerate(pairwise(runs), 1):
        if run.ended_at is None or run.ended_at > following.began_at:
            yield f"run {nth} was still open when the next one began"
    for nth, run in enumerate(runs, 1):
        if list(run.consumed) != list(run.handled):
            yield f"run {nth} has consumed {run.consumed}, but its function has got {run.handled}"
        if len(run.unread) != run.reported:
            yield f"run {nth} has left {len(run.unread)} messages, but {run.reported} are reported"
        if run.unread and run.status != "failed":
            yield f"run {nth} is {run.status}, but its unread messages have started no other"
