"""A store without one of its guards. A storm must detect it."""

from __future__ import annotations

from loom_event_store.postgres.schema import SCHEMA

GUARD = "h.token = token AND h.grant_hash = grant_hash"
"""The comparison of token and grant that keeps others than the owner from writing."""


def without_guard() -> str:
    """Return the fence without the check of the grant. An owner's writes then only require a live lease."""
    fence = SCHEMA.read("functions/fence.sql")
    assert GUARD in fence, f"the fence no longer contains {GUARD!r}: adapt the mutant"
    return fence.replace(GUARD, "true")
