"""The store of a shard, for the namespaces that it owns."""

from __future__ import annotations

from contextlib import suppress
from time import monotonic
from typing import TypeVar, cast

from loom.errors import Contended, Invalid, LoomError, StoreUnavailable
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.stores.event_store import IN_DOUBT, EventStore
from loom_event_store.polls.waiting_claims import HandsOver, WaitingClaims
from loom_event_store.routing.shard_map import ShardMap

A = TypeVar("A")


class OwnNamespaces:
    """An `EventStore` that raises Elsewhere for the namespaces of other shards.

    The database's fence only stops writes. Reads and refusals would come from the rows that a split has left behind, so
    they only count if a fresh map still has the namespace here afterwards.
    """

    def __init__(self, store: EventStore, shards: ShardMap) -> None:
        self._store = store
        self._shards = shards
        self.waiting_claims = store.waiting_claims if isinstance(store, HandsOver) else WaitingClaims()

    async def ask(self, call: c.Call[A]) -> A:
        shards, namespace = self._shards, getattr(call, "namespace", None)
        if not shards.is_known:
            await shards.read()
        shards.check(namespace)
        if isinstance(call, c.Send) and call.sender is not None:
            self._check_sender(call.sender.namespace)
        valid_until = shards.valid_until
        try:
            answer = await self._store.ask(call)
        except LoomError as error:
            if not isinstance(error, Contended):
                await shards.confirm(namespace)
            raise
        if namespace is not None and monotonic() >= valid_until:
            await (shards.confirm(namespace) if isinstance(call, c.Query) else self._confirm_write(namespace))
        return cast(A, self._add_placed(answer)) if isinstance(answer, c.Namespaces) else answer

    def _add_placed(self, used: c.Namespaces) -> c.Namespaces:
        """List a placed namespace before its first execution, so that a restored shard learns of this claim."""
        placements = self._shards.placements
        placed = map(Namespace, filter(placements.is_here, placements.shards))
        return c.Namespaces(items=tuple(sorted({*used.items, *placed})))

    async def _confirm_write(self, namespace: str) -> None:
        """The call may have written nothing, and so have missed the fence. Or it has, so it must not be forwarded."""
        with suppress(Contended):
            await self._shards.confirm(None)
        if not self._shards.placements.is_here(namespace):
            raise StoreUnavailable(
                f"the namespace {namespace} has moved during the call, which {IN_DOUBT}", in_doubt=True
            )

    def _check_sender(self, namespace: str) -> None:
        if not self._shards.placements.is_here(namespace):
            raise Invalid(
                f"the sender's namespace {namespace} is on the shard {self._shards.placements.locate(namespace)}, so "
                f"the shard {self._shards.name} can't check its credential: send the message without `sender`"
            )
