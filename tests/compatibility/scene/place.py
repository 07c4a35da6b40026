"""The place of a scene: a namespace of a running Loom, and a folder for the scene's files."""

from __future__ import annotations

import json
import os
import secrets
import shutil
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType
from typing import Any, TypeVar

import httpx

import loom

T = TypeVar("T")

PATIENCE_S = 120
LOOK_S = 0.2
LEASE = "15s"  # the execution in a step is only taken over when this has passed
SETTINGS = {
    "LOOM_ARCHIVE": "archive",  # in the folder of the scene
    "LOOM_LIMITS_LEASE_MAX_MS": str(36_500 * 24 * 3600 * 1000),
    "LOOM_LIMITS_TOMBSTONE_DAYS": "36500",
}
"""Settings of the services, with which a live lease and the tombstones of a scene last for decades."""
FOREVER = dict.fromkeys(("completed", "failed", "cancelled", "continued"))
"""The times of a policy that keeps everything."""

_HTTP = httpx.Client(timeout=PATIENCE_S, trust_env=False, limits=httpx.Limits(max_keepalive_connections=0))


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """`url` is that of the event store. `loom dev` serves timers and retention there, too.

    `store_database`: the URL of the event store's database, or None for the SQLite file in `folder`.
    `application_database`: the URL of the Postgres database that has the outbox, receipts and effects.
    """

    folder: Path
    url: str
    timers_url: str | None = None
    retention_url: str | None = None
    store_database: str | None = None
    application_database: str | None = None
    namespace: str = "scene"

    def path_of(self, id: str, part: str = "") -> str:
        """Return the REST path of an execution, or of a part of it."""
        return f"/v1/namespaces/{self.namespace}/executions/{id}/{part}".rstrip("/")

    def request(self, method: str, path: str, body: Any = None, key: str | None = None) -> httpx.Response:
        """Send one request to the service that has this path."""
        url = {"timers": self.timers_url, "retention": self.retention_url}.get(service_of(path)) or self.url
        return _HTTP.request(method, url + path, json=body, headers={"Idempotency-Key": key or secrets.token_hex(16)})

    def insist(self, method: str, path: str, body: Any = None) -> httpx.Response:
        """Repeat a request, with the same key, while Loom says that this can help."""
        key = secrets.token_hex(16)

        def attempt() -> httpx.Response | None:
            try:
                response = self.request(method, path, body, key)
            except httpx.RemoteProtocolError:  # on a busy machine, a balancer may briefly have no ready replica
                return None
            return None if response.is_error and response.json()["retryable"] else response

        return wait_for(f"{method} {path}", attempt)

    def ask(self, method: str, path: str, body: Any = None) -> Any:
        """Return the JSON of a request that must succeed."""
        response = self.insist(method, path, body)
        assert response.is_success, f"{method} {path}: {response.text}"
        return response.json()

    def see(self, id: str, status: str, **fields: Any) -> dict[str, Any]:
        """Return the head of an execution as soon as it has this status for people, and these fields."""

        def find() -> dict[str, Any] | None:
            head = self.ask("GET", self.path_of(id))
            return head if ({"display_status": status} | fields).items() <= head.items() else None

        return wait_for(f"{id} to be {status}", find)

    def see_items(self, id: str, part: str) -> None:
        """Wait until a list of the execution isn't empty, such as its timers."""
        wait_for(f"the {part} of {id}", lambda: self.ask("GET", self.path_of(id, part))["items"])

    def sweep_away(self, id: str) -> None:
        """Let retention sweep until it has archived and deleted the execution. A sweep keeps what it fails to read."""

        def sweep() -> bool:
            self.ask("POST", "/v1/sweeps", {"dry_run": False})
            return self.ask("GET", self.path_of(id))["status"] == "deleted"

        def is_reported() -> bool:
            swept = [item["execution"] for report in self.ask("GET", "/v1/sweeps")["items"] for item in report["items"]]
            return any((each["namespace"], each["execution_id"]) == (self.namespace, id) for each in swept)

        wait_for(f"a sweep to delete {id}", sweep)
        # The shifted clock can end the transaction that writes the report. The scene must then be staged again.
        wait_for(f"the report of the sweep that has deleted {id}", is_reported)

    def client(self, codec: loom.Codec | None = None) -> loom.Client:
        """Return a client of the Loom that this process imports."""
        return loom.Client(self.url, namespace=self.namespace, codec=codec)

    @contextmanager
    def running_worker(self, workflows: ModuleType, side: str, *flags: str, **variables: str) -> Iterator[None]:
        """Run a worker of the Loom that this process imports, and kill it at the end. `flags` may name `{program}`.

        It runs a copy of the program, so that recorded tracebacks don't name the folder of the repository.
        """
        program = self.folder / f"{self.namespace.replace('-', '_')}_{side}.py"
        if not program.exists():  # another worker may be reading it
            shutil.copy(workflows.__file__, program)
        words = ["run", program, "--url", self.url, "-n", self.namespace, "--lease", LEASE, "--concurrency", "50"]
        words += [flag.format(program=program) for flag in flags]
        with (
            (self.folder / f"{self.namespace}-{side}.txt").open("ab") as log,
            subprocess.Popen(
                [sys.executable, "-m", "loom_cli", *words],
                env={**os.environ, "SCENE_SIDE": side, **variables},
                stdout=log,
                stderr=log,
            ) as worker,
        ):
            try:
                yield
            finally:
                worker.kill()

    @property
    def notes(self) -> Path:
        """The file with the notes, which exists once the scene is staged."""
        return self.folder / f"{self.namespace}.json"

    def write_notes(self, notes: dict[str, Any]) -> None:
        """Save what the later side needs to know of the earlier one."""
        self.notes.write_text(json.dumps(notes, indent=1), "utf-8")

    def read_notes(self) -> dict[str, Any]:
        """Return the saved `responses` by path, and whatever else the scene has noted."""
        return json.loads(self.notes.read_text("utf-8"))


def service_of(path: str) -> str:
    """Return the name of the service that has a path."""
    if path.startswith(("/v1/policies", "/v1/sweeps")) or "/archives" in path:
        return "retention"
    return "timers" if path.endswith("/timers") else "event-store"


def wait_for(what: str, find: Callable[[], T | None]) -> T:
    """Return the first true result of `find`. Raises TimeoutError after PATIENCE_S."""
    deadline = time.monotonic() + PATIENCE_S
    while not (found := find()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {PATIENCE_S} s for {what}")
        threading.Event().wait(LOOK_S)  # time.sleep fails under libfaketime, with which releases are recorded
    return found
