"""Before an upgrade: leave debts in every state, and note what the API returns about their executions.

A release runs this module, so it only uses public names and routes. The id of each execution names its state, and is
its story in the ledger.
"""

from __future__ import annotations

import loom
from tests.compatibility.scene.comparing import read_responses
from tests.compatibility.scene.debts import workflows as w
from tests.compatibility.scene.effects.ledger import create_ledger, running_worker, see_effect
from tests.compatibility.scene.place import FOREVER, Place, wait_for

STARTS = {
    "owed": ("parked", w.orders, ["hotel", "flight"]),
    "interrupted": ("running", w.orders, ["hotel", "slow"]),
    "dismissed": ("parked", w.orders, ["hotel", "flight"]),
    "undoing": ("parked", w.orders, ["hotel", "stuck", "car"]),
    "undo-late": ("parked", w.orders, ["hotel", "stuck"]),
    "doubt": ("failed", w.orders, ["hotel", "lost"]),
    "saga-open": ("parked", w.subscribes, "gift"),
    "saga-unwinding": ("parked", w.subscribes, "stuck"),
    "once-blocked": ("blocked", w.notifies, "lost"),
    "once-running": ("running", w.notifies, "slow"),
    "declared": ("parked", w.checks_out),
    "unawaited": ("running", w.returns_early),
}
"""For each execution: the status that it reaches by itself, its workflow, and the arguments after the story."""


async def stage(place: Place, soon_s: float) -> None:
    """Stage the scene, and kill its worker. A cancel deadline ends `soon_s` from now."""
    policy = f"/v1/policies/{place.namespace}"
    place.ask("PUT", policy, {"keep": FOREVER})
    await create_ledger(place)
    async with place.client() as client:
        with running_worker(place, "before", program=w):
            await _start_all(place, client)
            await _leave_debts(client)
            await _begin_undos(place, client, soon_s)
            await _return_early(place, client)
    place.write_notes({"responses": read_responses(place, [], [policy, f"/v1/namespaces/{place.namespace}/debts"])})


async def _start_all(place: Place, client: loom.Client) -> None:
    for id, (_, workflow, *args) in STARTS.items():
        await client.start(workflow.options(id=id), id, *args)
    for id, (status, *_) in STARTS.items():
        place.see(id, status)
        if status == "running":
            await see_effect(place, id, "slow before")


async def _leave_debts(client: loom.Client) -> None:
    for id in ("owed", "interrupted", "dismissed", "undoing"):
        await client.terminate(id, reason="stuck")
    await client.dismiss("dismissed", step="0/charge/1", reason="refunded by hand")


async def _begin_undos(place: Place, client: loom.Client, soon_s: float) -> None:
    """Leave an undo running for an operator, for a cancel and for a failed block."""
    await client.undo("undoing")
    await client.cancel("undo-late", reason="not needed", deadline=soon_s)
    await client.send("saga-unwinding", "go")
    for id in ("undoing", "undo-late", "saga-unwinding"):
        await see_effect(place, id, "refund (stuck before) before")


async def _return_early(place: Place, client: loom.Client) -> None:
    await client.send("unawaited", "go")
    path = place.path_of("unawaited", "events")
    wait_for("the message to be read", lambda: "MESSAGE_CONSUMED" in place.insist("GET", path).text)
