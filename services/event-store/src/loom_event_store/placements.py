"""The map of namespaces to shards. Each database has its own, and is the authority on what it owns."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from loom_servicekit.settings import MAIN

FRESH_S = 1.0
"""The time for which a map is valid, from before it was read. A new owner waits this long after the old one's fence."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Placements:
    """The map of the shard `own`. `urls` has the event store of each shard, `shards` the shard of each namespace."""

    own: str = MAIN
    urls: Mapping[str, str] = field(default_factory=dict)
    shards: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_sharded(self) -> bool:
        return len(self.urls) > 1

    def locate(self, namespace: str) -> str:
        """Return the name of the namespace's shard."""
        return self.shards.get(namespace, MAIN)

    def is_here(self, namespace: str) -> bool:
        return self.locate(namespace) == self.own
