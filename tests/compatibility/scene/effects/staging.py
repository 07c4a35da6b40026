"""Before an upgrade: leave effects half done, and note what the API returns about their executions.

A release runs this module, so it only uses public names and routes. The id of each execution names its state, and is
its story in the ledger.
"""

from __future__ import annotations

import subprocess
import sys
from typing import Any

import asyncpg

import loom
from tests.compatibility.scene.comparing import read_responses
from tests.compatibility.scene.effects import workflows as w
from tests.compatibility.scene.effects.ledger import BUCKET, create_ledger, running_worker, see_effect
from tests.compatibility.scene.place import FOREVER, Place, wait_for

SUBJECT = "customer-17"


async def stage(place: Place, soon_s: float) -> None:
    """Stage the scene, and kill its workers. A debounce and the pin that holds an erasure end `soon_s` from now."""
    policy, root = f"/v1/policies/{place.namespace}", f"/v1/namespaces/{place.namespace}"
    place.ask("PUT", policy, {"keep": FOREVER})
    await create_ledger(place)
    await _create_receipts(place)
    async with place.client() as client:
        staging = _Staging(place, client)
        with running_worker(place, "before", "--queue", w.GPU, "--lease", f"{w.FAR_S}s"):
            await staging.reserve()
        with running_worker(place, "before"), running_worker(place, "before", "--queue", w.GPU):
            await staging.undo()
            child = await staging.cancel()
            await staging.rerun()
            await staging.debounce(soon_s)
            await staging.replace()
            await staging.route()
            await staging.commit()
            await staging.fill_bucket()
            erasure = await staging.erase(soon_s)
    responses = read_responses(place, ["erased"], [policy, f"{root}/budgets"])
    place.write_notes({"responses": responses, "child": child, "erasure": erasure})


async def _create_receipts(place: Place) -> None:
    receipts = subprocess.check_output([sys.executable, "-m", "loom_cli", "receipts", "sql"], text=True)  # noqa: ASYNC221
    async with asyncpg.create_pool(place.application_database, min_size=1) as pool:
        await pool.execute(receipts)


class _Staging:
    """Each method returns only when it has seen its executions in their states."""

    def __init__(self, place: Place, client: loom.Client) -> None:
        self._place = place
        self._client = client

    async def reserve(self) -> None:
        """Spend from a budget, hold a reservation, and let another execution wait for that.

        A reservation counts as spent when its lease expires, so the worker's lease must last for decades.
        """
        await self._start("has-reservation", w.buys, [["tea", 3, 2], ["stuck", 5, 1]], queue=w.GPU)
        await see_effect(self._place, "has-reservation", "stuck before")
        await self._start("needs-reservation", w.buys, [["cake", 6, 4]], queue=w.GPU)
        self._place.see("needs-reservation", "parked")
        path = self._place.path_of("has-reservation", "ownership")
        far = self._place.ask("GET", path)["grants"][0]["at"] + w.FAR_S * 1000
        wait_for("the renewal of the short first lease", lambda: self._place.ask("GET", path)["lease_until"] >= far)
        (balance,) = await self._client.budgets()
        assert (balance.spent, balance.reserved, balance.waiting) == (2, 5, 1)

    async def undo(self) -> None:
        """Leave undos that are registered, one that is running, and one that has blocked its execution."""
        await self._start("undo-registered", w.books, ["hotel", "flight"], True)
        await self._start("undo-running", w.books, ["hotel", "stuck", "car"], False)
        await self._start("undo-blocked", w.books, ["hotel", "refused", "car"], False)
        self._place.see("undo-registered", "parked")
        await see_effect(self._place, "undo-running", "undo (stuck before) before")
        self._place.see("undo-blocked", "blocked")

    async def cancel(self) -> str:
        """Cancel a parent whose child waits in its cleanup. Return the child's id."""
        await self._start("cancelling", w.awaits_child)
        self._place.see("cancelling", "parked")
        (child,) = [head.execution_id async for head in self._client.list(workflow=w.cleans_up_late.name)]
        self._place.see(child, "parked")
        await self._client.cancel("cancelling", reason="not needed", deadline=w.FAR_S)
        await see_effect(self._place, "cancelling", "child begins cleanup before")
        for id in ("cancelling", child):
            assert self._place.see(id, "parked")["cancel_requested_at"]
        return child

    async def rerun(self) -> None:
        """Rerun an execution until it asks whether to keep a step."""
        await self._start("rerun-asks", w.closes)
        self._place.see("rerun-asks", "completed")
        await self._client.rerun("rerun-asks", keep=["close_books"])
        self._place.see("rerun-asks", "completed")

    async def debounce(self, soon_s: float) -> None:
        """Start one run twice."""
        for effect in ("first", "last"):
            await self._start("debounced", w.indexes, effect, debounce=soon_s)
        assert self._place.see("debounced", "pending")["not_before"]

    async def replace(self) -> None:
        """Let a replacement wait for a run whose cleanup is blocked."""
        await self._start("replaced", w.indexes, "refused", True)
        self._place.see("replaced", "parked")
        await self._start("replaced", w.indexes, "replacement", if_exists="replace")
        self._place.see("replaced", "blocked")

    async def route(self) -> None:
        """Leave a step running on another queue."""
        await self._start("routed", w.trains)
        await see_effect(self._place, "routed", "train before")
        self._place.see("routed", "parked")

    async def commit(self) -> None:
        """Leave a step whose transaction has committed."""
        await self._start("receipt", w.pays)
        await see_effect(self._place, "receipt", "debit before")

    async def fill_bucket(self) -> None:
        """Park an execution whose log refers to an object."""
        await self._start("in-bucket", w.renders)
        self._place.see("in-bucket", "parked")
        (stored,) = (self._place.folder / BUCKET / self._place.namespace).iterdir()
        assert stored.stat().st_size > w.HUGE

    async def erase(self, soon_s: float) -> str:
        """Let an erasure delete one execution, and wait for the pin of another. Return its id."""
        place = self._place
        await self._start("erased", w.indexes, "open", True, subject=SUBJECT)
        await self._start("erasure-waits", w.indexes, "pinned", subject=SUBJECT)
        place.see("erased", "parked")
        place.see("erasure-waits", "completed")
        pin = {"incarnation": "*", "reason": "an open audit", "ttl_ms": int(soon_s * 1000)}
        place.ask("PUT", place.path_of("erasure-waits", "pins/audit"), pin)
        id = (await self._client.erase(subject=SUBJECT, reason="ticket 4411", wait=0)).id
        receipt = {"state": "waiting", "executions": 1, "remaining": {"pinned": 1}}
        path = f"/v1/namespaces/{place.namespace}/erasures/{id}"
        wait_for("the erasure to wait for the pin", lambda: receipt.items() <= place.ask("GET", path).items())
        return id

    async def _start(self, id: str, workflow: Any, *args: Any, **options: Any) -> None:
        await self._client.start(workflow.options(id=id, **options), id, *args)
