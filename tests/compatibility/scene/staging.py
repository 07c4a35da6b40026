"""Before an upgrade: bring executions into every state, and note what the API returns about them.

A release runs this module, so it only uses public names and routes. The id of each execution names its state.
"""

from __future__ import annotations

import base64
from itertools import count
from typing import Any

import loom
from tests.compatibility.scene import workflows as w
from tests.compatibility.scene.comparing import read_responses
from tests.compatibility.scene.place import FOREVER, Place, wait_for

SHORT_MS = 250
_GRANTS = count(1)


async def stage(place: Place, soon_s: float) -> None:
    """Stage the scene, and kill its worker. Timers, delays and pauses between attempts are due `soon_s` from now."""
    async with place.client() as client:
        staging = _Staging(place, client)
        with place.running_worker(w, "before"):
            await staging.archive()
            await staging.end()
            await staging.park()
            await staging.leave_under_way(soon_s)
        await staging.leave_for_workers(soon_s)
        await staging.quarantine()
        staging.acquire()
        credentials = {"lease-live": staging.hold_lease(), "lease-expired": await staging.lose_lease()}
    others = [place.path_of("message", "timers"), place.path_of("archived", "archives"), "/v1/policies"]
    place.write_notes({"responses": read_responses(place, ["archived", "deleted"], others), "credentials": credentials})


class _Staging:
    """Each method returns only when it has seen its executions in their states."""

    def __init__(self, place: Place, client: loom.Client) -> None:
        self._place = place
        self._client = client

    async def archive(self) -> None:
        """Let retention archive and delete one execution, and then keep all others forever."""
        place, policy = self._place, f"/v1/policies/{self._place.namespace}"
        await self._start("archived", w.carries, w.LARGE)
        await self._client.send("archived", "go")
        self._place.see("archived", "completed")
        place.ask("PUT", policy, {"keep": FOREVER | {"completed": 0}})
        place.sweep_away("archived")
        place.ask("PUT", policy, {"keep": FOREVER})

    async def end(self) -> None:
        """End an execution in each way."""
        place, client = self._place, self._client
        for id in ("completed", "pinned", "deleted"):
            await self._start(id, w.plain)
            self._place.see(id, "completed")
        place.ask("PUT", place.path_of("pinned", "pins/audit"), {"incarnation": "*", "reason": "an open audit"})
        place.ask("PUT", place.path_of("pinned", "note"), {"incarnation": "*", "note": "ask accounting"})
        place.ask("DELETE", place.path_of("deleted") + "?incarnation=*")
        await self._start("failed", w.fails)
        await self._start("timed-out", w.cleans_up, timeout=0.5)
        for id in ("cancelled", "terminated", "failed-by-operator"):
            await self._start(id, w.cleans_up)
            self._place.see(id, "parked")
        await client.cancel("cancelled", reason="not needed")
        await client.terminate("terminated", reason="stuck")
        await client.fail("failed-by-operator", {"type": "Operator", "message": "given up"})
        for id in ("cancelled", "terminated", "timed-out"):
            self._place.see(id, "cancelled")
        for id in ("failed", "failed-by-operator"):
            self._place.see(id, "failed")

    async def park(self) -> None:
        """Park executions for messages and for operators."""
        waiting = dict.fromkeys(("message", "runnable", "acquired"), w.receives)
        waiting |= {"unread": w.reads_late, "continued": w.continues, "cancel-requested": w.cleans_up}
        for id, workflow in waiting.items():
            await self._start(id, workflow)
        await self._start("large", w.carries, w.LARGE)
        await self._start("aliased", w.refunds, w.Refund(amountCents=1900))
        await self._start("blocked-by-bug", w.has_bug)
        await self._start("blocked-by-step", w.gives_up)
        await self._client.send("unread", "mail", {"text": "é\0"}, id="first")
        await self._client.send("unread", "mail", w.LARGE)
        await self._client.send("continued", "mail", "inherited")
        await self._client.send("continued", "go")
        self._place.see("continued", "parked", link=2)
        for id in (*waiting, "large", "aliased"):
            self._place.see(id, "parked")
        for id in ("blocked-by-bug", "blocked-by-step"):
            self._place.see(id, "blocked")
        self._place.see_items("message", "timers")

    async def leave_under_way(self, soon_s: float) -> None:
        """Start the executions that continue by themselves."""
        await self._start("in-step", w.works)
        self._place.see_items("in-step", "transcripts")
        timed = {"timer": w.sleeps, "retrying": w.retries, "child": w.has_child, "group": w.has_group}
        for id, workflow in timed.items():
            await self._start(id, workflow, soon_s)
        for id in timed:
            self._place.see(id, "parked")
        self._place.see_items("timer", "timers")
        wait_for("the children to park", lambda: self._list_running() == ["in-step"])

    async def leave_for_workers(self, soon_s: float) -> None:
        """Leave work that a worker would take. None runs any more."""
        await self._start("pending", w.plain)
        self._place.ask("POST", self._place.path_of(""), {"execution_id": "unfenced", "workflow": "engine"})
        await self._start("delayed", w.plain, delay=soon_s)
        await self._client.send("runnable", "go", "early")
        await self._client.cancel("cancel-requested", deadline=w.FAR_S)
        self._place.see("runnable", "runnable")
        assert self._place.see("delayed", "pending")["not_before"]
        assert self._place.see("cancel-requested", "runnable")["cancel_requested_at"]

    async def quarantine(self) -> None:
        """Claim an execution twice, and report each time that it can't be run."""
        await self._start("quarantined", w.plain)
        for _ in range(2):
            self._post("quarantined", "release", credential=self._claim("quarantined"), failure="its process died")
        assert self._place.see("quarantined", "runnable")["quarantined_at"]

    def acquire(self) -> None:
        """Acquire a parked execution, as another engine does, and let the lease expire."""
        head = self._place.see("acquired", "parked")
        seen = {name: head[name] for name in ("incarnation", "park_seq", "token")}
        self._post("acquired", "acquire-if-parked", **seen, **_grant(SHORT_MS))
        self._see_expired("acquired")

    def hold_lease(self) -> dict[str, Any]:
        """Own an execution for decades, as another engine, and return the credential."""
        credential = self._claim("lease-live", "engine")
        self._post("lease-live", "renew", credential=credential, ttl_ms=w.FAR_S * 1000)
        turn = {"kind": "turn", "position": 7, "payload": {"moves": [1, 2]}}
        memory = {"ref": "memory", "data": base64.b64encode(bytes(range(256))).decode()}
        meta = {"meta": {"turn": 7}, "state": "playing"}
        self._post("lease-live", "events", credential=credential, events=[turn], set_meta=meta, transcripts=[memory])
        return credential

    async def lose_lease(self) -> dict[str, Any]:
        """Let a lease expire, have a late write refused, and return the credential."""
        await self._start("lease-expired", w.plain)
        credential = self._claim("lease-expired", ttl_ms=SHORT_MS)
        self._see_expired("lease-expired")
        late = {"credential": credential, "events": [{"kind": "late"}]}
        refused = self._place.insist("POST", self._place.path_of("lease-expired", "events"), late)
        assert refused.json()["code"] == "stale"
        return credential

    async def _start(self, id: str, workflow: Any, *args: Any, **options: Any) -> None:
        await self._client.start(workflow.options(id=id, key=id, **options), *args)

    def _post(self, id: str, part: str, **body: Any) -> Any:
        return self._place.ask("POST", self._place.path_of(id, part), body)

    def _claim(self, id: str, workflow: str = "plain", ttl_ms: int = 600_000) -> dict[str, Any]:
        return self._post(id, "claim", start={"workflow": workflow}, **_grant(ttl_ms))["credential"]

    def _see_expired(self, id: str) -> None:
        def is_expired() -> bool:
            why = self._place.ask("GET", self._place.path_of(id, "why"))
            return why["head"]["lease_until"] <= why["now"]

        wait_for(f"the lease of {id} to expire", is_expired)

    def _list_running(self) -> list[str]:
        heads = self._place.ask("GET", self._place.path_of(""))["items"]
        return [head["execution_id"] for head in heads if head["status"] in ("pending", "running")]


def _grant(ttl_ms: int) -> dict[str, Any]:
    return {"grant_secret": f"no-secret-only-a-scene-{next(_GRANTS)}", "owner": "engine", "ttl_ms": ttl_ms}
