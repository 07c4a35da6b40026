"""After an upgrade: let the executions of the scene finish, and check how each one has ended.

A release runs this module, too, so it only uses public names and routes.
"""

from __future__ import annotations

import asyncio
import hashlib
import json
import secrets
from typing import Any

import loom
from tests.compatibility.scene import workflows as w
from tests.compatibility.scene.checks import Checks, list_faults, read_end
from tests.compatibility.scene.place import Place

SLEPT = ["before", None, "after"]
ENDS = {
    "pending": "after",
    "delayed": "after",
    "runnable": ["before", "early", "after"],
    "lease-live": "by its owner",
    "lease-expired": "after",
    "unfenced": "by its owner",
    "acquired": ["before", "late", "after"],
    "in-step": ["before", True, "after"],
    "retrying": ["before", 2, "after"],
    "timer": SLEPT,
    "message": ["before", "late", "after"],
    "child": ["before", SLEPT, "after"],
    "group": ["before", ["before", SLEPT], "after"],
    "blocked-by-bug": ["before", "fixed", "after"],
    "blocked-by-step": ["before", 2, "after"],
    "quarantined": "after",
    "cancel-requested": "cancelled: by request: no reason given",
    "continued": ["before", "inherited", "after"],
    "unread": [{"text": "é\0"}, True],
    "large": [True, True],
    "aliased": ["before", "late", "after"],
    "completed": "before",
    "pinned": "before",
    "failed": "ValueError: no such order",
    "failed-by-operator": "Operator: given up",
    "cancelled": "cancelled: by request: not needed",
    "terminated": "cancelled: by terminate: stuck",
    "timed-out": "cancelled: by deadline: the deadline of the execution passed",
    "archived": "deleted",
    "deleted": "deleted",
}
"""The result of each execution, or its error."""
NEWER = ("aliased",)
"""Executions that the recorded data of 0.1.0 lacks."""


async def finish(place: Place) -> list[str]:
    """Do what the executions wait for, and run a worker. Return a line for each thing that went wrong."""
    staged = place.read_notes()["responses"]
    ids = [id for id in ENDS if id not in NEWER or place.path_of(id) in staged]
    async with place.client() as client:
        found = _use_credentials(place) | await _repeat_calls(client)
        with place.running_worker(w, "after"):
            for id in {"message", "acquired", "unread", "large", "continued", "aliased"}.intersection(ids):
                await client.send(id, "go", "late")
            for id in ("blocked-by-bug", "blocked-by-step"):
                await client.resume(id)
            ends = await asyncio.gather(*(read_end(client, id) for id in ids))
        right = ENDS | _adapt_ends(staged[place.path_of("blocked-by-step", "events")])
        found |= {id: (end, right[id]) for id, end in zip(ids, ends, strict=True)}
        found["the cleanup after the cancel request"] = await client.status("cancel-requested"), "after"
    found |= _check_archive(place)
    return list_faults(place, found)


def _adapt_ends(blocked_log: Any) -> dict[str, Any]:
    """Return the ends that differ for 0.1.0. It didn't record the attempt that blocks, so the count begins anew."""
    return {} if "STEP_RETRIED" in json.dumps(blocked_log) else {"blocked-by-step": ["before", 1, "after"]}


def _use_credentials(place: Place) -> Checks:
    """Check that the upgrade has neither ended a live lease nor revived an expired one."""
    credentials = place.read_notes()["credentials"]
    rival = {"start": {"workflow": "engine"}, "grant_secret": secrets.token_hex(16), "owner": "rival", "ttl_ms": 1_000}
    end = {"events": [{"kind": "EXECUTION_COMPLETED", "payload": "by its owner"}]}

    def write(id: str, part: str, body: dict[str, Any]) -> str:
        response = place.request("POST", place.path_of(id, part), body)
        return "accepted" if response.is_success else response.json()["code"]

    def write_end(id: str) -> str:
        return write(id, "events", end | {"credential": credentials[id]})

    return {
        "a rival of the live lease": (write("lease-live", "claim", rival), "lease-held"),
        "the owner of the live lease": (write_end("lease-live"), "accepted"),
        "the owner of the expired lease": (write_end("lease-expired"), "stale"),
        "a write in unfenced mode": (write("unfenced", "events", end | {"incarnation": "*"}), "accepted"),
    }


async def _repeat_calls(client: loom.Client) -> Checks:
    """Repeat calls from before the upgrade, which must be recognised. A second message would be read by `unread`."""
    started = await client.start(w.plain.options(id="completed", key="completed"))
    sent = await client.send("unread", "mail", {"text": "é\0"}, id="first")
    return {
        "a repeated start": (started.incarnation, (await client.get("completed")).incarnation),
        "a repeated message": (sent.inbox_seq, 1),
    }


def _check_archive(place: Place) -> Checks:
    """Check that retention still finds the archived file, and the report of the sweep that wrote it."""
    (manifest,) = place.ask("GET", place.path_of("archived", "archives"))["items"]
    digest = hashlib.sha256((place.folder / "archive" / manifest["file"]).read_bytes()).hexdigest()
    swept = [item["execution"] for report in place.ask("GET", "/v1/sweeps")["items"] for item in report["items"]]
    ids = {execution["execution_id"] for execution in swept if execution["namespace"] == place.namespace}
    return {"the archived file": (digest, manifest["sha256"]), "the swept executions": (ids, {"archived"})}
