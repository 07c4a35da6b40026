"""The methods of `Client` for limits and pauses of queues."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from loom.errors import NO_ROUTE, NotFound
from loom.flow import Limit
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.stores.event_store import EventStore


class QueueMethods:
    """The part of `Client` that controls queues, as `loom limit` and `loom queues` do. It needs the scope `operate`."""

    store: EventStore
    namespace: Namespace

    async def set_limit(self, limit: Limit, *, queue: str = "default") -> None:
        """Set a group's limits as an operator: `await client.set_limit(loom.flow.Limit("acme", running=10))`.

        An operator's limits override the limits in code, and apply at once. Numbers that you leave out keep their
        value.
        """
        if not isinstance(limit, Limit):
            raise TypeError(f'set_limit needs a limit such as loom.flow.Limit("acme", running=2), not {limit!r}')
        await self._control(c.SetLimit(namespace=self.namespace, queue=queue, **asdict(limit)))

    async def unset_limit(self, group: str, *, queue: str = "default") -> None:
        """Remove an operator's limits of a group, or of `*`: `await client.unset_limit("acme")`."""
        if not isinstance(group, str):
            raise TypeError(f"the group must be a text, not {group!r}: convert it with str()")
        await self._control(c.UnsetLimit(namespace=self.namespace, queue=queue, group=group))

    async def pause_queue(self, queue: str) -> None:
        """Give workers no further executions of a queue: `await client.pause_queue("default")`."""
        await self._control(c.PauseQueue(namespace=self.namespace, queue=queue))

    async def resume_queue(self, queue: str) -> None:
        """Let workers claim the executions of a paused queue again: `await client.resume_queue("default")`."""
        await self._control(c.ResumeQueue(namespace=self.namespace, queue=queue))

    async def _control(self, call: c.Call[Any]) -> None:
        try:
            await self.store.ask(call)
        except NotFound as error:
            if error.detail == NO_ROUTE:
                raise NotFound("this server has no limits and pauses: upgrade it, or check its URL") from None
            raise
