"""The interface to retention's own tables."""

from __future__ import annotations

from typing import Protocol

from loom.retention.policies import RetentionPolicy
from loom.retention.sweeps import Report
from loom_retention.archive.catalogue import ArchiveCatalogue
from loom_retention.erasure.catalogue import ErasureCatalogue
from loom_retention.erasure.index import CopyIndex
from loom_retention.policy import Policies, Target


class Catalogue(Protocol):
    """The policies, the newest sweeps, the archived logs, and the erasures."""

    archives: ArchiveCatalogue
    erasures: ErasureCatalogue
    copies: CopyIndex

    async def read_policies(self, settings: RetentionPolicy) -> Policies: ...

    async def write_policy(self, policies: Policies, target: Target) -> None:
        """Store the times that `policies` has for one target, or remove its policy if there are none."""

    async def write_sweep(self, report: Report) -> None: ...

    async def read_sweeps(self, limit: int) -> tuple[Report, ...]:
        """Return the newest reports, newest first."""
