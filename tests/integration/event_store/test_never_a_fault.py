from __future__ import annotations

import json
from pathlib import Path as File
from random import Random
from typing import Any
from urllib.parse import quote, urlencode

import httpx
import pytest

from loom.kernel import calls as c
from loom.wire.members import fields_of, list_names
from loom.wire.paths import PATHS, Path
from loom_event_store.app import OwnStore, build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from tests.fixtures.store_kinds import open_store

ROUNDS = 1_500
WEIGHTS = [10 if path.call in (c.Start, c.Claim) else 1 for path in PATHS]  # so that other calls find an execution
CREDENTIAL = {"namespace": "a", "execution_id": "e", "incarnation": "1", "token": "1", "grant_secret": "n" * 22}
TIMER = {"id": "w", "timer": {"delay_ms": 5}}
ODD: list[Any] = [
    *(None, True, False, 0, -1, 1, 2**62, 2**63 - 1, 2**63, 10**30, 1.5, [], {}, [[]], [{}], {"a": 1}),
    *("", "a", "*", "1", "0", "-1", "é", "a" * 300, "\0", "\ud800", "pending", "now", ["a"], [1]),
    *(TIMER, [TIMER], [{"kind": "A"}], [{"kind": "CHILD_OUTCOME", "child_key": "k"}], CREDENTIAL),
]
USUAL: dict[str, Any] = {
    "incarnation": "*",
    "chain": "*",
    "execution_id": "e",
    "workflow": "w",
    "workflows": ["w@0"],
    "queue": "q",
    "grant_secret": "n" * 22,
    "owner": "o",
    "ttl_ms": 1000,
    "token": "0",
    "max": 3,
    "limit": 5,
    "wait_ms": 0,
    "events": [{"kind": "A"}],
    "waits": [TIMER],
    "park_seq": 2,
    "message_id": "m",
    "name": "n",
    "child_key": "k",
    "seq": 1,
}


def draw(rng: Random, path: Path) -> dict[str, Any]:
    """Return random fields for a call: mostly as they should be, or mostly odd."""
    odd, as_usual = rng.choice([(0.05, 1.0), (0.2, 0.9), (0.8, 0.5)])
    names = [name for name in fields_of(path.call) if name not in path.in_path and name != "batch_id"]
    drawn = {name: rng.choice(ODD) for name in names if rng.random() < odd}
    usual = {name: USUAL[name] for name in names if name in USUAL and rng.random() < as_usual}
    stray = {rng.choice(sorted(list_names())): rng.choice(ODD)} if rng.random() < 0.05 else {}
    return {**drawn, **usual, **stray, **({"wait_ms": 0} if "wait_ms" in drawn else {})}


def request_of(rng: Random, path: Path, client: httpx.AsyncClient) -> httpx.Request:
    """Return a random request for the path."""
    id = rng.choice(["e", "e", "f", "\0", "é~", ".."])
    place = {
        "message_id": "m",
        "key": "k",
        "namespace": "a",
        "execution_id": id,
        "instance": id,
        "owner": "o",
        "name": "d",
        "ref": "r",
        "budget_id": "0" * 32,
        "cause": "0" * 16,
        "scope": "step",
        "digest": "0" * 64,
    }
    url = path.template.format(**{name: quote(value, safe="") for name, value in place.items()})
    members = draw(rng, path)
    if path.has_body:
        headers = {"Content-Type": "application/json", "Idempotency-Key": str(rng.randrange(50))}
        return client.build_request(path.method, url, content=json.dumps(members), headers=headers)
    texts = {
        name: value if isinstance(value, str) else json.dumps(value)
        for name, value in members.items()
        if value is not None
    }
    query = urlencode({name: text.encode("utf-8", "surrogatepass") for name, text in texts.items()})
    return client.build_request(path.method, f"{url}?{query}")


@pytest.mark.exhaustive(every=7, for_release=True)
@pytest.mark.parametrize("body", ["memory", "sqlite", "postgres"])
async def test_random_requests_never_cause_an_internal_error(
    body: str, tmp_path: File, request: pytest.FixtureRequest
) -> None:
    """Every refusal is a complete problem document from the table of errors."""
    rng = Random(5)
    async with open_store(body, tmp_path, rng, request) as store:
        answers = await count_statuses(store, rng)

    assert {200, 201, 400, 404, 409} <= answers.keys(), "the requests are too regular to test anything"


async def count_statuses(store: OwnStore, rng: Random) -> dict[int, int]:
    """Return how often each status was returned over all rounds."""
    app = create_app([build_service(EventStoreSettings(dev=True), store=store, bus=InProcessBus())])
    answers: dict[int, int] = {}

    transport = httpx.ASGITransport(app, raise_app_exceptions=False)
    async with httpx.AsyncClient(base_url="http://loom", transport=transport) as client:
        for _ in range(ROUNDS):
            (path,) = rng.choices(PATHS, WEIGHTS)
            answer = await client.send(request_of(rng, path, client))
            answers[answer.status_code] = answers.get(answer.status_code, 0) + 1
            assert answer.status_code < 500, (path.name, answer.text)
            assert answer.is_success or {"code", "detail", "retryable"} <= answer.json().keys()
    return answers
