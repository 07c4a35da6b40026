"""The calls that benchmarks make, on executions of one namespace."""

from __future__ import annotations

import secrets
from typing import Any

from loom.ids import Credential, ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.parks import Timer, TimerWait
from loom.kernel.model.raw_json import RawJson
from loom.stores.event_store import EventStore

NAMESPACE = Namespace("bench")
PAYLOAD = RawJson('{"step":"charge","amount":1999,"currency":"EUR","note":"' + "x" * 110 + '"}')
WAITS = (TimerWait(id="nap", timer=Timer(delay_ms=0)),)
TTL_MS = 600_000


def start(id: str, queue: str = "q") -> c.Start:
    """Start an execution. Its version is known, so the store needn't look for the newest one."""
    named = {"namespace": NAMESPACE, "execution_id": ExecutionId(id), "workflow": "w", "code_version": "0"}
    return c.Start(**named, batch_id="start", queue=queue)  # type: ignore[arg-type]


def claim(started: c.Started) -> c.Claim:
    """Claim an execution that was just started."""
    seen = {"execution_id": started.execution.execution_id, "incarnation": started.execution.incarnation}
    return c.Claim(namespace=NAMESPACE, **seen, token=started.token, **_become_owner())  # type: ignore[arg-type]


def claim_from(queue: str) -> c.ClaimRunnable:
    """Claim one execution of the queue."""
    return c.ClaimRunnable(namespace=NAMESPACE, queue=queue, workflows=("w@0",), max=1, **_become_owner())


def append(owner: Credential, batch_id: str, kind: str = "STEP_COMPLETED") -> c.Append:
    """Append one event."""
    return c.Append(**_own(owner), batch_id=batch_id, events=(NewEvent(kind=kind, payload=PAYLOAD),))


def renew(owner: Credential) -> c.Renew:
    """Renew the owner's lease."""
    return c.Renew(**_own(owner), ttl_ms=TTL_MS)


def read(owner: Credential) -> c.ReadEvents:
    """Read the event log."""
    return c.ReadEvents(namespace=NAMESPACE, execution_id=owner.execution_id)


def park(owner: Credential) -> c.Park:
    """Park on a timer that is over."""
    return c.Park(**_own(owner), batch_id="park", waits=WAITS)


def resume(owner: Credential, parked: c.Parked, acquired: Credential | None = None) -> c.Resume:
    """Answer the park by its timer. `acquired`: the credential of the worker that has acquired the park."""
    return c.Resume(**_see(owner, parked), wait="nap", batch_id="resume", credential=acquired)


def acquire(owner: Credential, parked: c.Parked) -> c.AcquireIfParked:
    """Acquire the park, to answer it in a second call."""
    return c.AcquireIfParked(**_see(owner, parked), token=owner.token, **_become_owner())


async def start_owned(store: EventStore, id: str) -> Credential:
    """Start an execution and claim it."""
    return (await store.ask(claim(await store.ask(start(id))))).credential


def _become_owner() -> dict[str, Any]:
    return {"grant_secret": GrantSecret(secrets.token_urlsafe(24)), "owner": "bench", "ttl_ms": TTL_MS}


def _own(owner: Credential) -> dict[str, Any]:
    return {"namespace": NAMESPACE, "execution_id": owner.execution_id, "credential": owner}


def _see(owner: Credential, parked: c.Parked) -> dict[str, Any]:
    seen = {"execution_id": owner.execution_id, "incarnation": owner.incarnation, "park_seq": parked.park_seq}
    return {"namespace": NAMESPACE, **seen}
