"""Rivals call the fence, and record each call: `python -m tools.drills.network.rivals FILE SECONDS`.

They use plain HTTP, because the SDK's retries would hide the outcome of each single request.
"""

from __future__ import annotations

import asyncio
import json
import os
import random
import secrets
import sys
import time
from collections import defaultdict
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import aiohttp

STORES = ("event-store-1", "event-store-2")
RIVALS = 12
BEAT_S = 0.08  # all rivals act on the same beat, so that their calls race
TURN_S = 3  # after which the rivals move on to the next execution, which keeps each history small enough to check
HASTY_S = 0.7
PATIENT_S = 14  # longer than an event store waits for Postgres
KEYED = ("append", "park", "resume")
PATHS = {
    "claim": "/claim",
    "acquire": "/acquire-if-parked",
    "append": "/events",
    "park": "/park",
    "resume": "/resume",
    "release": "/release",
    "head": "",
    "log": "/events?limit=1000",
}
WHILE_PARKED = {"acquire": 8, "resume": 5, "append": 4, "claim": 1, "park": 1, "log": 1}
WHILE_RUNNING = {"claim": 7, "append": 7, "park": 3, "acquire": 1, "resume": 1, "release": 1, "log": 1}
"""The weights of the calls. Some can't succeed in that state, and must be refused."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """A request with its last response. `status` is 0 if none came. Times are microseconds since 1970."""

    execution: str
    kind: str
    sent: dict[str, Any]
    began: int
    ended: int
    status: int
    response: dict[str, Any]
    is_repeated: bool


def read_time() -> int:
    """Return the time of this machine, by which Postgres ends the leases, too."""
    return time.time_ns() // 1000


def read_calls(history: Path) -> list[Call]:
    """Return the calls in the rivals' file."""
    return [Call(**json.loads(line)) for line in history.read_text().splitlines()]


class Rivals:
    """The rivals share what they have seen, and all credentials, so that many calls are stale."""

    def __init__(self, http: aiohttp.ClientSession, length_s: int) -> None:
        self._http = http
        self._length_s = length_s
        self._calls: list[Call] = []
        self._heads: dict[str, dict[str, Any]] = {}
        self._credentials: dict[str, list[dict[str, Any]]] = defaultdict(list)

    async def fight(self, history: Path) -> None:
        """Create the file when the fight begins, and fill it at the end."""
        for number in range(self._length_s // TURN_S + 2):
            id = f"duel-{number}"
            await self._send(STORES[0], "", {"execution_id": id, "workflow": "duel", "queue": "none"}, id, PATIENT_S)
            await self._insist(id, "head")
        await asyncio.to_thread(history.touch)
        began = time.monotonic()
        await asyncio.gather(*(self._act(began) for _ in range(RIVALS)))
        for id in self._heads:  # these show the effects of the calls without a response
            await self._insist(id, "log")
            await self._insist(id, "head")
        await asyncio.to_thread(history.write_text, "".join(json.dumps(asdict(call)) + "\n" for call in self._calls))

    async def _act(self, began: float) -> None:
        while (age_s := time.monotonic() - began) < self._length_s:
            await asyncio.sleep(BEAT_S - age_s % BEAT_S)
            id = f"duel-{int(age_s // TURN_S) + random.randrange(2)}"
            kind = self._choose_kind(id)
            await self._call(id, kind, self._make_body(id, kind))

    def _choose_kind(self, id: str) -> str:
        if random.random() < 0.3:
            return "head"
        if not self._credentials[id]:
            return "claim"
        weights = WHILE_PARKED if self._heads[id].get("park_seq") else WHILE_RUNNING
        return random.choices(list(weights), list(weights.values()))[0]

    def _make_body(self, id: str, kind: str) -> dict[str, Any] | None:
        head = self._heads[id]
        park = {"incarnation": head["incarnation"], "park_seq": head.get("park_seq") or 2}
        grant = {
            "incarnation": head["incarnation"],
            "token": head["token"],
            "grant_secret": secrets.token_hex(16),
            "owner": "rival",
            "ttl_ms": random.choice((250, 400, 1000)),
        }
        match kind:
            case "claim":
                return grant
            case "acquire":
                return grant | park
            case "resume":
                return park | (self._choose_credential(id) if random.random() < 0.65 else {})
            case "append":
                return self._choose_credential(id) | {"events": [{"kind": f"mark.{secrets.token_hex(4)}"}]}
            case "park":
                return self._choose_credential(id) | {"waits": [{"id": "go", "message": {"name": "go"}}]}
            case "release":
                return self._choose_credential(id)
        return None

    def _choose_credential(self, id: str) -> dict[str, Any]:
        known = self._credentials[id]
        return {"credential": known[-1] if random.random() < 0.75 else random.choice(known[-4:])}

    async def _insist(self, id: str, kind: str) -> None:
        while await self._call(id, kind, None) != 200:  # noqa: ASYNC110 - the event stores recover by themselves
            await asyncio.sleep(BEAT_S)

    async def _call(self, id: str, kind: str, body: dict[str, Any] | None) -> int:
        """Make and record a call, and return its status. Half of the lost writes are sent to the other replica."""
        first, second = random.sample(STORES, 2)
        path, key, began = f"/{id}{PATHS[kind]}", secrets.token_hex(8) if kind in KEYED else None, read_time()
        within_s = PATIENT_S if body and random.random() < 0.05 else HASTY_S
        status, response = await self._send(first, path, body, key, within_s)
        is_repeated = body is not None and is_lost(status) and random.random() < 0.5
        if is_repeated:
            status, response = await self._send(second, path, body, key, HASTY_S)
        assert status not in (400, 401, 403), response

        call = Call(
            execution=id,
            kind=kind,
            sent=body or {},
            began=began,
            ended=read_time(),
            status=status,
            response=response,
            is_repeated=is_repeated,
        )
        self._calls.append(call)
        if status == 200 and kind == "head":
            self._heads[id] = response
        if "credential" in response:
            self._credentials[id].append(response["credential"])
        return status

    async def _send(
        self, store: str, path: str, body: dict[str, Any] | None, key: str | None, within_s: float
    ) -> tuple[int, dict[str, Any]]:
        try:
            async with self._http.request(
                "GET" if body is None else "POST",
                f"http://{store}:7300/v1/namespaces/default/executions{path}",
                json=body,
                headers={"Idempotency-Key": key} if key else {},
                timeout=aiohttp.ClientTimeout(within_s),
            ) as response:
                return response.status, await response.json()
        except (aiohttp.ClientError, TimeoutError):
            return 0, {}


def is_lost(status: int) -> bool:
    """Return whether a request with this status may or may not have written."""
    return status == 0 or status >= 500


async def _main(history: Path, length_s: int) -> None:
    async with aiohttp.ClientSession(headers={"Authorization": f"Bearer {os.environ['LOOM_API_KEY']}"}) as http:
        await Rivals(http, length_s).fight(history)


if __name__ == "__main__":
    asyncio.run(_main(Path(sys.argv[1]), int(sys.argv[2])))
