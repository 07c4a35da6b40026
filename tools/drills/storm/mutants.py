"""A store without one of its guards. A storm must detect it."""

from __future__ import annotations

from loom_servicekit.database.tables import read_scripts

GUARD = "h.token = given.token AND h.grant_hash = given.grant_hash"
"""The comparison of token and grant that keeps others than the owner from writing."""
GUARDED = ("append_v3", "park_v2", "renew_v2")


def without_guard() -> str:
    """Return the SQL functions of an owner's writes without the check of the grant. They only require a live lease."""
    functions = read_scripts("loom_event_store.postgres", "functions")
    for name in GUARDED:
        assert GUARD in functions[name], f"{name} no longer contains {GUARD!r}: adapt the mutant"
    return "\n".join(functions[name].replace(GUARD, "true") for name in GUARDED)
