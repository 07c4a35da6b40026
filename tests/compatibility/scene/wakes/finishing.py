"""After an upgrade: repeat a start and a lost request, let all executions end, and check their effects.

A release runs this module, too, so it only uses public names and routes.
"""

from __future__ import annotations

from tests.compatibility.scene.checks import Checks, list_faults, read_end, read_outcome
from tests.compatibility.scene.effects.ledger import read_effects, running_worker, see_effect
from tests.compatibility.scene.place import PATIENCE_S, Place
from tests.compatibility.scene.wakes import workflows as w
from tests.compatibility.scene.wakes.staging import can_lose_requests


async def finish(place: Place) -> list[str]:
    """Run the workers. Return a line for each thing that went wrong."""
    async with place.client() as client:
        # The stored key must still match, although less time is left until the job begins.
        await client.start(w.reminds.options(id="later", key="later", queue=w.REMINDERS, delay=w.FUTURE), "later")
        losers = {"listed": ["unread@lost"], "dismissed": []} if await can_lose_requests(client) else {}
        queued = [head.execution_id async for head in client.list(queue=w.REMINDERS)]
        found: Checks = {"the jobs on the queue": (queued, ["later", "overdue"])}
        with running_worker(place, "after", "--queue", w.REMINDERS, program=w):
            found["overdue"] = await read_end(client, "overdue"), "reminded after"
            upcoming = place.ask("GET", f"/v1/namespaces/{place.namespace}/upcoming?kind=scheduled")["items"]
            found["the delayed starts"] = [item["head"]["execution_id"] for item in upcoming], ["later"]
            await client.run_now("later")
            found["later"] = await read_end(client, "later"), "reminded after"

        with running_worker(place, "after", program=w):
            await client.send("woken", "packed")
            await see_effect(place, "just-woken", "charged after")
            await client.send("just-woken", "express")
            found |= {id: (await read_end(client, id), "shipped after") for id in ("woken", "just-woken")}

            for id, debts in losers.items():
                for request, reply in (("lost", "unanswered"), ("read", "shipped after")):
                    asking = client.ask(id, "item", request, id=request, timeout=PATIENCE_S)
                    found[f"the {request} request of {id}"] = await read_outcome(asking), reply
                found[id] = await read_end(client, id), "read"
                found[f"the debts of {id}"] = [debt.step for debt in await client.debts(id)], debts
        found["the findings at the end"] = await client.audit(full=True), ()
    effects = {id: ["reminded after"] for id in ("overdue", "later")}
    effects |= {id: ["charged before", "shipped after"] for id in ("woken", *losers)}
    effects["just-woken"] = ["charged after", "shipped after"]
    return list_faults(place, found | {"the effects": (dict(await read_effects(place)), effects)})
