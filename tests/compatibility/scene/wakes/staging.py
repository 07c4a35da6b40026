"""Before an upgrade: leave an order whose sleep an operator has ended, and one whose timeout was also ended.
Leave jobs on a queue that begin at a time, and two executions that have lost a request, one of which is dismissed.

A release runs this module, so it only uses public names and routes.
"""

from __future__ import annotations

import loom
from tests.compatibility.scene.checks import read_outcome
from tests.compatibility.scene.comparing import read_responses
from tests.compatibility.scene.effects.ledger import create_ledger, running_worker, see_effect
from tests.compatibility.scene.place import FOREVER, PATIENCE_S, Place, wait_for
from tests.compatibility.scene.wakes import workflows as w


async def stage(place: Place, soon_s: float) -> None:
    """Stage the scene, whose timers are decades away."""
    policy = f"/v1/policies/{place.namespace}"
    place.ask("PUT", policy, {"keep": FOREVER})
    await create_ledger(place)
    async with place.client() as client:
        for id, time in (("overdue", w.PAST), ("later", w.FUTURE)):
            await client.start(w.reminds.options(id=id, key=id, queue=w.REMINDERS, delay=time), id)
        with running_worker(place, "before", program=w):
            await _stage_wakes(place, client)
            if await can_lose_requests(client):
                await _stage_lost_requests(place, client)
        # No worker is left, so the log of this order ends with the operator's answer.
        await client.resume("just-woken", wake="sleep")
    others = [policy, f"{place.path_of('')}?queue={w.REMINDERS}", f"/v1/namespaces/{place.namespace}/debts"]
    place.write_notes({"responses": read_responses(place, [], others)})


async def can_lose_requests(client: loom.Client) -> bool:
    """Return whether the scene's replay rules let a wait swallow a request. Later rules block the execution instead."""
    return ((await client.get("woken")).replay or 0) < 13


async def _stage_wakes(place: Place, client: loom.Client) -> None:
    for id in ("woken", "just-woken"):
        await client.start(w.oversleeps.options(id=id), id)
        place.see(id, "parked")
    await client.resume("woken", wake="sleep")
    await see_effect(place, "woken", "charged before")
    place.see("woken", "parked")
    await client.resume("woken", wake="express~timeout")
    wait_for("the wait for the parcel", lambda: "packed" in str(place.ask("GET", place.path_of("woken"))["waits"]))


async def _stage_lost_requests(place: Place, client: loom.Client) -> None:
    for id in ("listed", "dismissed"):
        await client.start(w.loses_a_request.options(id=id), id)
        await see_effect(place, id, "charged before")
        place.see(id, "parked")
        assert await read_outcome(client.ask(id, "item", "lost", id="lost", timeout=PATIENCE_S)) == "unanswered"
        place.see(id, "parked")
    await client.dismiss("dismissed", reason="sent again")
