"""The resume of a quarantined execution, which isn't parked."""

from __future__ import annotations

from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.stores.event_store import EventStore


def plan_lift(head: Head) -> c.Evict:
    """Return the call that lifts the quarantine, unless a worker has claimed the execution since."""
    return c.Evict(
        namespace=head.namespace,
        execution_id=head.execution_id,
        incarnation=head.incarnation,
        token=head.token,
        reason="an operator has lifted the quarantine",
    )


async def lift_quarantine(store: EventStore, park: c.OpenPark) -> c.Resumed | None:
    """Give the execution back to ordinary workers. Return None unless it waits in quarantine."""
    if park.park_seq is not None:
        return None
    run = park.execution
    head = await store.ask(c.ReadHead(namespace=run.namespace, execution_id=run.execution_id))
    if not head.awaits_trial or head.incarnation != run.incarnation:
        return None
    released = await store.ask(plan_lift(head))
    return c.Resumed(resumed_seq=Sequence(head.last_seq + 1), token=released.token)
