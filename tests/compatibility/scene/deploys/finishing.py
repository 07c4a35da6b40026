"""After an upgrade: check the need of the interrupted job, let the jobs end, and check their effects.

A release runs this module, too, so it only uses public names and routes.
"""

from __future__ import annotations

import loom
from tests.compatibility.scene.checks import Checks, list_faults, read_end
from tests.compatibility.scene.deploys import workflows as w
from tests.compatibility.scene.effects.ledger import read_effects, running_worker
from tests.compatibility.scene.place import Place


async def finish(place: Place) -> list[str]:
    """Run the workers. Return a line for each thing that went wrong."""
    async with place.client() as client:
        reasons = {reason.code for reason in (await client.why("long")).reasons}
        enqueued = [head.execution_id async for head in client.list(workflow="mails")]
        found: Checks = {"whether the job is listed": ("restarting" in reasons, True)}
        upcoming = place.ask("GET", f"/v1/namespaces/{place.namespace}/upcoming?kind=scheduled")["items"]
        found["the delayed starts"] = [item["head"]["execution_id"] for item in upcoming], ["later"]
        await client.run_now("later")
        with (
            running_worker(place, "after", program=w),
            running_worker(place, "after", "--queue", w.MAIL, program=w),
        ):
            found["the enqueued jobs"] = enqueued, [await read_end(client, "long")]
            found |= {id: (await read_end(client, id), "mailed after") for id in enqueued}
            found |= {id: (await read_end(client, id), "reminded after") for id in ("hurried", "later")}
        has_old_rules = place.ask("GET", place.path_of("order-cancelled"))["replay"] < 12
        found |= await _end_orders(place, client, has_old_rules=has_old_rules)
        found["the job of the cancelled backlog"] = place.ask("GET", place.path_of("dropped"))["status"], "cancelled"
        found["the notices at the end"] = place.ask("GET", place.path_of("long", "transcripts"))["items"], []
        found["the findings at the end"] = await client.audit(full=True), ()
    effects = {"long": ["exported after"], "enqueued": ["mailed after"]}
    effects |= {"hurried": ["reminded after"], "later": ["reminded after"]}
    effects["order"] = ["charged before", "shipped after", "shipped after"]
    if has_old_rules:
        # An open run keeps its rules, under which its parcels count as a cleanup.
        effects["order-cancelled"] = ["charged before", "shipped after", "shipped after", "refunded after"]
    else:
        effects["order-cancelled"] = ["charged before", "refunded after"]
    return list_faults(place, found | {"the effects": (dict(await read_effects(place)), effects)})


async def _end_orders(place: Place, client: loom.Client, *, has_old_rules: bool) -> Checks:
    """Cancel one order, and pack all parcels that still wait."""
    with running_worker(place, "after", "--queue", w.ORDERS, program=w):
        await client.cancel("order-cancelled", reason="not needed")
        if not has_old_rules:
            place.see("order-cancelled", "cancelled")
        async for head in client.list(workflow="parcel", statuses=["parked"]):
            await client.send(head.execution_id, "packed")
        ends = {"order": ["shipped after"] * 2, "order-cancelled": "cancelled: by request: not needed"}
        return {id: (await read_end(client, id), end) for id, end in ends.items()}
