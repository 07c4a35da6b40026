"""Secrets that can be recognised, in an installation of Loom, and the search for them in all that `kubectl` shows."""

from __future__ import annotations

import json
from collections.abc import Iterable

import httpx

from loom.client.event_store import HttpEventStore
from tests.system.secrecy.life import handle_secrets
from tests.system.secrecy.marks import Mark, find_marks
from tools.drills.cluster.kubernetes import Namespace

POSTGRES = "dev-postgres"
PUBLIC = "loom-dev"  # the password that the chart loom-dev sets


def mark_password(namespace: Namespace) -> None:
    """Replace the password of the database's roles, and that in the Secret with their URLs."""
    change = "; ".join(f"ALTER ROLE {role} PASSWORD '{Mark.PASSWORD}'" for role in ("loom_app", "loom_owner"))
    psql = ["env", f"PGPASSWORD={PUBLIC}", "psql", "-h", "/tmp", "-U", "loom_owner", "-d", "loom", "-c", change]
    namespace.kubectl("exec", f"deployment/{POSTGRES}", "--", *psql)
    urls = {key: namespace.read_secret(POSTGRES, key) for key in ("url", "owner-url")}
    marked = {key: url.replace(f":{PUBLIC}@", f":{Mark.PASSWORD}@") for key, url in urls.items()}
    namespace.kubectl("patch", "secret", POSTGRES, "--patch", json.dumps({"stringData": marked}))


async def send_secrets(url: str, key: str) -> None:
    """Give the event store the other secrets, in calls that it takes and in calls that it refuses."""
    headers = {"Authorization": f"Bearer {key}"}
    async with (
        HttpEventStore(url, key=key, attempts=1) as store,
        httpx.AsyncClient(base_url=url, headers=headers) as client,
    ):
        await handle_secrets(store, client)


def find_shown(namespace: Namespace, secrets: Iterable[str]) -> set[tuple[str, str]]:
    """Return each of the secrets that `kubectl describe` or the log of a pod shows, with the place."""
    shown = {"kubectl describe": namespace.kubectl("describe", ",".join(namespace.list_kinds()))}
    for pod in namespace.kubectl("get", "pods", "-o", "name").split():
        shown[pod] = namespace.kubectl("logs", pod, "--all-containers")
    return find_marks({place: text.encode() for place, text in shown.items()}, secrets)
