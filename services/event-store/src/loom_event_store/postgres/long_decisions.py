"""Decisions that read whole logs. They compute for seconds, so they do that on a thread while other calls pass."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, TypeVar

from loom.kernel.calls.reruns import RERUN_MS
from loom.kernel.model.heads import Head
from loom.threads import Threads, call_off_loop
from loom_event_store.postgres.statements import From, Statements, return_row

SHORT_BYTES = 64 << 10  # of all locked logs; a thread would cost more than deciding on these

T = TypeVar("T")

_THREAD = Threads(1, "loom-reruns")  # further threads would only take turns from the event loop


class LongStatements(Statements):
    """The statements of a transaction whose computing happens on the thread."""

    async def all(self, name: str, of: From[T], /, **parameters: Any) -> tuple[T, ...]:
        found = await super().all(name, return_row, **parameters)
        return await self.compute(lambda: tuple(map(of, found))) if found else ()

    async def compute(self, work: Callable[[], T]) -> T:
        return await call_off_loop(work, _THREAD)


async def prepare_rerun(statements: Statements, heads: Iterable[Head | None]) -> Statements:
    """Return the statements for a transaction that may copy these logs. Postgres must not end it as idle."""
    if sum(head.log_bytes for head in heads if head) <= SHORT_BYTES:
        return statements
    await statements.run("allow_idling", ms=str(RERUN_MS))
    return LongStatements(statements.connection)
