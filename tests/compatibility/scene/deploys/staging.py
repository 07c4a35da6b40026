"""Before an upgrade: leave a job that deploys keep interrupting, with its notice, and a job that it has enqueued.
Also leave delayed jobs: one that waits, one whose delay an operator has ended, and one of a cancelled backlog.
Two orders have caught a timeout around a `saga` block, and wait for their parcels.

A release runs this module, so it only uses public names and routes, except for the length of a deploy.
"""

from __future__ import annotations

import asyncio
from unittest.mock import patch

import loom
from tests.compatibility.scene.comparing import read_responses
from tests.compatibility.scene.deploys import workflows as w
from tests.compatibility.scene.effects.ledger import create_ledger, running_worker
from tests.compatibility.scene.place import FOREVER, Place, wait_for

STOPS = 4  # after which the next worker writes the notice


async def stage(place: Place, soon_s: float) -> None:
    """Stage the scene. The job's workers run in this process, because five programs would take seconds to start."""
    policy = f"/v1/policies/{place.namespace}"
    place.ask("PUT", policy, {"keep": FOREVER})
    await create_ledger(place)
    async with place.client() as client:
        await client.start(w.exports.options(id="long"), "long")
        with patch("loom.worker.replay.interruptions.DEPLOY_MS", 0):  # or the stops would have to be minutes apart
            for earlier in range(STOPS + 1):
                worker = loom.Worker(client, [w.exports], drain_ms=0, poll_wait_ms=200)
                running = asyncio.create_task(worker.run())
                try:
                    await asyncio.to_thread(_see_attempt, place, earlier)
                finally:
                    worker.stop()
                    await running
        await _stage_delays(place, client)
        await _stage_orders(place, client)
    place.write_notes({"responses": read_responses(place, [], [policy])})


async def _stage_delays(place: Place, client: loom.Client) -> None:
    for id in ("later", "hurried", "dropped"):
        await client.start(w.reminds.options(id=id, queue=w.MAIL, delay=w.FAR_S), id)
    await client.run_now("hurried")
    seen = {"execution_id": "dropped", "incarnation": place.ask("GET", place.path_of("dropped"))["incarnation"]}
    response = place.ask("POST", f"{place.path_of('')}:cancel", {"items": [seen], "reason": "sent by mistake"})
    assert response["cancelled"] == ["dropped"]


async def _stage_orders(place: Place, client: loom.Client) -> None:
    with running_worker(place, "before", "--queue", w.ORDERS, program=w):
        for id in ("order", "order-cancelled"):
            await client.start(w.offers_express.options(id=id, queue=w.ORDERS), id)
        parcels = f"{place.path_of('')}?workflow=parcel"
        wait_for("the parcels of both orders", lambda: len(place.ask("GET", parcels)["items"]) == 4)
        async for head in client.list(workflow="parcel"):
            place.see(head.execution_id, "parked")
        for id in ("order", "order-cancelled"):
            place.see(id, "parked")


def _see_attempt(place: Place, earlier: int) -> None:
    """Wait until the attempt after so many `earlier` ones has enqueued its mail."""

    def has_report() -> bool:
        return any(reason["code"] == "report" for reason in place.ask("GET", place.path_of("long", "why"))["reasons"])

    wait_for("the report of the current owner", has_report)
    if earlier == STOPS:
        place.see_items("long", "transcripts")
