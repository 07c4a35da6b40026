"""One round of an erasure, and the rule for which executions it covers."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass, field, replace
from typing import Any

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.retention.erasures import Erasure
from loom.stores.event_store import EventStore
from loom_retention.erasure.catalogue import Notes
from loom_retention.erasure.frames import Copy
from loom_retention.erasure.receipts import Remnants

PAGE = 500


@dataclass(slots=True, kw_only=True)
class Round:
    """The state of a round. `erasure` has the counts so far. `schedules`: when each of the subject's was deleted.

    `check_leadership` raises Deposed.
    """

    store: EventStore
    erasure: Erasure
    notes: Notes
    check_leadership: Callable[[], Awaitable[None]]
    remnants: Remnants = field(default_factory=Remnants)
    schedules: dict[str, Instant] = field(default_factory=dict)

    @property
    def address(self) -> dict[str, Any]:
        """The members that every `EraseExecutions` of this round has."""
        return {"namespace": self.erasure.namespace, "requested_at": self.erasure.requested_at}

    async def covers(self, execution: Head | Copy, began_at: Instant | None = None) -> bool:
        """Return whether the execution is to be erased. `began_at`: when its root was started, if that is known.

        It is if its tree began before the request. That includes the children of cleanups, but no customer who has
        come back. A root is judged by itself, because a recreated id can have the incarnation that it had before.
        """
        if self.is_early(execution):
            return True
        if began_at is not None:
            return began_at <= self._choose_cutoff(execution)
        return execution.root != execution.incarnation and await self.notes.has("root", str(int(execution.root)))

    def is_early(self, execution: Head | Copy) -> bool:
        """Return whether it was started before the request, or by a schedule before the erasure deleted that."""
        return execution.created_at <= self._choose_cutoff(execution)

    def _choose_cutoff(self, execution: Head | Copy) -> int:
        name, _, rest = execution.execution_id.partition("~")
        is_firing = rest.startswith("run-") or rest.partition("~")[0].endswith("Z")
        return max(self.erasure.requested_at, self.schedules.get(name, 0) if is_firing else 0)


def ask_first_page(erasure: Erasure) -> c.ListErasable:
    """Return the call that lists the erasure's first executions, and its schedules."""
    members = {
        name: getattr(erasure, name) for name in ("namespace", "requested_at", "subject", "execution_id", "root")
    }
    return c.ListErasable(**members, limit=PAGE)


async def read_pages(store: EventStore, erasure: Erasure) -> AsyncIterator[c.Erasables]:
    """Yield all pages of the executions that the erasure may cover."""
    after: int | None = 0
    while after is not None:
        page = await store.ask(replace(ask_first_page(erasure), after=after))
        yield page
        after = page.after
