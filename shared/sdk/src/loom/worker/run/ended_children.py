"""The children of a running execution that have ended, and whose outcomes its log lacks."""

from __future__ import annotations

from loom.kernel import calls as c
from loom.kernel.model.store_limits import TOGETHER_MAX
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.child_waits import ChildWaits


class EndedChildren:
    """Finds the outcomes to consume. Only the owner consumes outcomes, so the result of a read stays true."""

    def __init__(self, log: OwnedLog, waits: ChildWaits) -> None:
        self._log = log
        self._waits = waits
        self._known: set[str] = set()

    async def take_among_few(self) -> list[str]:
        """Return the keys of the awaited children that have ended, oldest first.

        This method reads all children, which every version of the store supports.
        """
        own, ended, after = self._log.credential, list[str](), None
        while True:
            call = c.ReadChildren(
                namespace=own.namespace, execution_id=own.execution_id, incarnation=own.incarnation, after=after
            )
            page = await self._log.ask(call)
            ended += [edge.child_key for edge in page.items if edge.ended and edge.consumed_at_seq is None]
            if not page.items:
                return [key for key in ended if self._waits.locate_watcher(key)]
            after = page.items[-1].child_key

    async def take_among_many(self) -> list[str]:
        """Return the keys of some awaited children that have ended.

        The caller must consume their outcomes. The list is only empty if there is no such child.
        """
        keys = self._waits.choose_awaited(self._known)
        if not keys:
            own = self._log.credential
            call = c.ReadOutcomes(namespace=own.namespace, execution_id=own.execution_id, incarnation=own.incarnation)
            self._known = set((await self._log.ask(call)).keys)
            keys = self._waits.choose_awaited(self._known)
        if not keys and len(self._known) >= TOGETHER_MAX:  # the list was cut
            return await self.take_among_few()
        self._known.difference_update(keys)
        return keys
