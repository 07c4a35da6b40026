"""The progress of commands that handle many executions, with the rate and the time that is left."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import contextmanager

from loom.kernel.model.heads import Head
from loom.kernel.model.records import Meta
from loom.kernel.text.times import show_duration
from loom_cli.frame.output import Output, draw_bar

RATE_SPAN_S = 30  # the rate is that of this time, because listing and other work slow some parts of a command


class Meter:
    """Counts one part of a command, such as its cancels."""

    def __init__(self, verb: str, show: Callable[[str], None], *, has_bar: bool = False) -> None:
        self._verb = verb
        self._show = show
        self._has_bar = has_bar
        self._clock = asyncio.get_running_loop().time
        self._samples = deque([(self._clock(), 0)])  # a time with its count, about one for each second

    def count(self, done: int, total: int | None = None, may_grow: bool = False) -> None:
        """Show how many executions are handled. `may_grow`: the command is still finding further ones."""
        rate = self._measure_rate(done)
        at_least = "at least " if may_grow else ""
        if total is None:
            parts = [f"{self._verb}: {done:,}"]
        elif self._has_bar and not may_grow:
            parts = [f"{self._verb} {draw_bar(done, total)} {done:,} of {total:,}"]
        else:
            parts = [f"{self._verb}: {done:,} of {at_least}{total:,}"]
        if rate > 0:
            parts.append(f"{rate:,.0f} a second" if rate >= 10 else f"{rate:.2g} a second")
        if rate > 0 and total is not None:
            left_s = max(1, round((total - done) / rate))
            parts.append(f"{at_least or 'about '}{show_duration(left_s * 1000)} left")
        self._show(", ".join(parts))

    def _measure_rate(self, done: int) -> float:
        """Return the executions per second, or 0 before any time has passed."""
        now = self._clock()
        while len(self._samples) > 1 and now - self._samples[0][0] > RATE_SPAN_S:
            self._samples.popleft()
        since, before = self._samples[0]
        if now - self._samples[-1][0] >= 1:
            self._samples.append((now, done))
        return (done - before) / (now - since) if now > since else 0


@contextmanager
def measure_progress(output: Output, verb: str) -> Iterator[Meter]:
    """Yield a meter whose lines begin with the verb: `with measure_progress(output, "cancelling") as meter:`."""
    with output.bulk_progress() as show:
        yield Meter(verb, show, has_bar=output.is_watched)


async def collect_heads(found: AsyncIterator[tuple[Head, Meta | None]], output: Output) -> list[Head]:
    """Return all heads of a list, and show the progress meanwhile."""
    heads = []
    with measure_progress(output, "listing") as meter:
        async for head, _ in found:
            heads.append(head)
            meter.count(len(heads))
    return heads
