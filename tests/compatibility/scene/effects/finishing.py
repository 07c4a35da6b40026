"""After an upgrade: let the executions finish, and check their results and all their effects.

A release runs this module, too, so it only uses public names and routes.
"""

from __future__ import annotations

import asyncio

import loom
from tests.compatibility.scene.checks import Checks, list_faults, read_end
from tests.compatibility.scene.effects import workflows as w
from tests.compatibility.scene.effects.ledger import read_effects, running_worker
from tests.compatibility.scene.effects.staging import SUBJECT
from tests.compatibility.scene.place import Place, wait_for

NO_ROOMS = "ValueError: no rooms"
ENDS = {
    "undo-registered": NO_ROOMS,
    "undo-running": NO_ROOMS,
    "undo-blocked": NO_ROOMS,
    "cancelling": "cancelled: by request: not needed",
    "rerun-asks": ["pack before", "ship before", "close before"],
    "debounced": "last after",
    "replaced": "replacement after",
    "routed": ["prepare before", ["train after", 7, "half"]],
    "receipt": ["debit before", "confirm after"],
    "in-bucket": ["render before", w.HUGE],
    "has-reservation": ["tea before", "stuck after"],
    "needs-reservation": ["cake after"],
    "erased": "deleted",
    "erasure-waits": "deleted",
}
"""The result of each execution, or its error."""
EFFECTS = {
    "undo-registered": ["hotel before", "flight before", "undo (flight before) after", "undo (hotel before) after"],
    "undo-running": [
        "hotel before", "stuck before", "car before", "undo (car before) before", "undo (stuck before) before",
        "undo (stuck before) after, same key", "undo (hotel before) after",
    ],
    "undo-blocked": [
        "hotel before", "refused before", "car before", "undo (car before) before",
        "undo (refused before) after", "undo (hotel before) after",
    ],
    "cancelling": ["child begins cleanup before", "child ends cleanup after", "parent cleans up after"],
    "rerun-asks": ["pack before", "ship before", "close before", "ship before, same key"],
    "debounced": ["last after"],
    "replaced": ["refused before", "undo (refused before) after", "replacement after"],
    "routed": ["prepare before", "train before", "train after, same key"],
    "receipt": ["debit before", "confirm after"],
    "in-bucket": ["render before"],
    "has-reservation": ["tea before", "stuck before", "stuck after, same key"],
    "needs-reservation": ["cake after"],
    "erased": ["open before", "undo (open before) before"],
    "erasure-waits": ["pinned before"],
}  # fmt: skip
"""Everything that each story has done, in order. Only a step that was running or had failed happens again."""


async def finish(place: Place) -> list[str]:
    """Do what the executions wait for, and run workers. Return a line for each thing that went wrong."""
    async with place.client() as client:
        head = place.ask("GET", place.path_of("has-reservation"))
        place.ask("POST", place.path_of("has-reservation", "evict"), {"incarnation": "*", "token": head["token"]})
        await client.set_budget(name="tenant", key="acme", amount=30)
        with running_worker(place, "after"), running_worker(place, "after", "--queue", w.GPU):
            for id in ("undo-registered", place.read_notes()["child"], "in-bucket"):
                await client.send(id, "go")
            for id in ("undo-blocked", "replaced"):
                await client.resume(id)
            if not (await client.get("rerun-asks")).ended:  # up to 0.10.0, a rerun could begin without this answer
                await client.resume("rerun-asks", keep=["close_books"])
            found = _await_erasure(place)
            ends = await asyncio.gather(*(read_end(client, id) for id in ENDS))
        found |= {id: (end, ENDS[id]) for id, end in zip(ENDS, ends, strict=True)} | await _check_budget(client)
        found["the findings at the end"] = await client.audit(full=True), ()
    effects = await read_effects(place)
    return list_faults(place, found | {f"the effects of {id}": (effects[id], EFFECTS[id]) for id in EFFECTS})


def _await_erasure(place: Place) -> Checks:
    """Wait until the erasure is done, without a new request. Its receipt counts both sides of the upgrade."""
    path = f"/v1/namespaces/{place.namespace}/erasures/{place.read_notes()['erasure']}"
    wait_for("the erasure to be done", lambda: place.ask("GET", path)["state"] == "done")
    receipt = place.ask("GET", path)
    found = [receipt[member] for member in ("subject", "reason", "executions", "remaining")]
    return {"the receipt of the erasure": (found, [SUBJECT, "ticket 4411", 2, {}])}


async def _check_budget(client: loom.Client) -> Checks:
    """Check the balance. The attempt that was lost with its worker costs its whole reservation of 5."""
    (balance,) = await client.budgets()
    return {"the budget": ((balance.spent, balance.reserved), (2 + 5 + 1 + 4, 0))}
