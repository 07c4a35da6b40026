"""The failed items of a batch, read from the event logs of the execution and its parts."""

from __future__ import annotations

from collections.abc import AsyncGenerator
from contextlib import aclosing
from dataclasses import dataclass

from loom.client.event_logs import locate_run, read_between
from loom.errors import Deleted, ExecutionGone, NotFound
from loom.kernel import calls as c
from loom.kernel.explain.failed_items import FailedItem, ItemLog, Part
from loom.kernel.model.heads import Head
from loom.kernel.model.tallies import Tally, count_failed
from loom.stores.event_store import EventStore

OPEN_PARTS_MAX = 200  # that a list of the first items asks for their tally; the progress bar counts as many
DEPTH_MAX = 20  # generations


async def read_failed_items(store: EventStore, head: Head, tally: Tally | None) -> AsyncGenerator[FailedItem, None]:
    """Yield the run's own failed items, then those of each part. `tally`: the run's, as `Why` has it.

    A part's log is only read when its turn comes, and only if the part has failed items. So a caller that stops early
    pays for few logs. Raises Deleted after the last item if parts with further ones were deleted.
    """
    async with aclosing(_Walk(store).read_all(head, tally)) as items:
        async for item in items:
            yield item


async def list_first_items(
    store: EventStore, head: Head, tally: Tally | None, limit: int | None
) -> tuple[list[FailedItem], str]:
    """Return up to `limit` failed items, and why others can't be listed, or ""."""
    # A short list must stay quick, also if thousands of parts are open and none of them has failed items.
    walk = _Walk(store, open_parts_max=None if limit is None else OPEN_PARTS_MAX)
    found: list[FailedItem] = []
    try:
        async with aclosing(walk.read_all(head, tally)) as items:
            async for item in items:
                found.append(item)
                if len(found) == limit:
                    return found, ""
    except ExecutionGone as error:
        return found, error.detail
    if walk.has_skipped_parts:
        return found, f"only {OPEN_PARTS_MAX} open parts were searched for failed items: `loom show --all` searches all"
    return found, ""


@dataclass(slots=True)
class _Walk:
    """`lost`: the number of failed items in deleted parts. `lost_part`: the id of one such part."""

    store: EventStore
    open_parts_max: int | None = None
    open_parts: int = 0
    has_skipped_parts: bool = False
    lost: int = 0
    lost_part: str = ""

    async def read_all(self, head: Head, tally: Tally | None) -> AsyncGenerator[FailedItem, None]:
        if not count_failed(tally):
            return
        async with aclosing(self.read_run(head, depth=0)) as items:
            async for item in items:
                yield item
        if self.lost:
            detail = f"{self.lost:,} failed items of {head.execution_id} are in deleted parts, such as {self.lost_part}"
            raise Deleted(f"{detail}: `loom show` reads such a part from the archive", execution_id=self.lost_part)

    async def read_run(self, head: Head, depth: int) -> AsyncGenerator[FailedItem, None]:
        log = ItemLog(head)
        async for event in read_between(self.store, head.ref, 1, head.last_seq):
            log.add(event)
        for item in log.list_failed():
            yield item
        if depth == DEPTH_MAX:  # executions that have attached each other would have no end
            return
        for part in log.list_parts():
            if child := await self._locate_failing(part):
                async with aclosing(self.read_run(child, depth + 1)) as items:
                    async for item in items:
                        yield item

    async def _locate_failing(self, part: Part) -> Head | None:
        """Return the part's head, or None if the part has no failed items that can be listed."""
        try:
            if part.tally is not None:
                return await locate_run(self.store, part.run)
            if self.open_parts == self.open_parts_max:
                self.has_skipped_parts = True
                return None
            self.open_parts += 1
            why = await self.store.ask(c.ReadWhy(namespace=part.run.namespace, execution_id=part.run.execution_id))
            return why.head if count_failed(why.tally) else None
        except (NotFound, ExecutionGone):
            if part.tally is not None:
                self.lost += part.tally.failed
                self.lost_part = part.run.execution_id
            return None
