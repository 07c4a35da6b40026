"""Large values for cases: storing them, reading them, and letting the store delete the unused ones."""

from __future__ import annotations

import hashlib

from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom_conformance.harness import Harness, mint


async def store_value(harness: Harness, data: bytes) -> tuple[RawJson, str]:
    """Store a value. Return the payload that stands for it, and its digest."""
    digest = hashlib.sha256(data).hexdigest()
    call = c.PutValue(namespace=harness.namespace, digest=digest, data=data)
    return (await harness.store.ask(call)).payload, digest


async def read_value(harness: Harness, digest: str) -> bytes:
    """Return the bytes of a value. Raises NotFound if it isn't stored."""
    return (await harness.store.ask(c.ReadValue(namespace=harness.namespace, digest=digest))).data


async def forget_unused_values(harness: Harness) -> None:
    """Let two days pass, and let a service of the fleet send a heartbeat, which deletes unused values."""
    await harness.pass_days(2)
    await harness.send_heartbeat(mint("node"))
