"""The interface to retention's own tables."""

from __future__ import annotations

from collections.abc import Collection
from typing import Protocol

from loom.ids import Namespace
from loom.retention.policies import RetentionPolicy
from loom.retention.sweeps import Report
from loom_retention.archive.catalogue import ArchiveCatalogue
from loom_retention.policy import Policies


class Catalogue(Protocol):
    """The policies, the newest sweeps, and the archived logs."""

    archives: ArchiveCatalogue

    async def read_policies(self, default: RetentionPolicy) -> Policies: ...

    async def write_policy(self, namespace: Namespace, keep: RetentionPolicy, inherited: Collection[str] = ()) -> None:
        """Store a namespace's own policy. For the statuses in `inherited`, it follows the default from now on."""

    async def remove_policy(self, namespace: Namespace) -> None:
        """Remove a namespace's own policy, so that the default applies again."""

    async def write_sweep(self, report: Report) -> None: ...

    async def read_sweeps(self, limit: int) -> tuple[Report, ...]:
        """Return the newest reports, newest first."""
