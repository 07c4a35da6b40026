"""The interface to retention's own tables."""

from __future__ import annotations

from collections.abc import Collection
from typing import Protocol

from loom.ids import ExecutionId, Namespace
from loom.retention.archives import Manifest
from loom.retention.policies import RetentionPolicy
from loom.retention.sweeps import Report
from loom_retention.policy import Policies


class Catalogue(Protocol):
    """The policies, the newest sweeps, and the archived logs."""

    async def read_policies(self, default: RetentionPolicy) -> Policies: ...

    async def write_policy(self, namespace: Namespace, keep: RetentionPolicy, inherited: Collection[str] = ()) -> None:
        """Store a namespace's own policy. For the statuses in `inherited`, it follows the default from now on."""

    async def remove_policy(self, namespace: Namespace) -> None:
        """Remove a namespace's own policy, so that the default applies again."""

    async def write_sweep(self, report: Report) -> None: ...

    async def read_sweeps(self, limit: int) -> tuple[Report, ...]:
        """Return the newest reports, newest first."""

    async def write_archive(self, manifest: Manifest) -> None:
        """Record an archived log, in place of an earlier one of the same incarnation."""

    async def read_archives(self, namespace: Namespace, execution_id: ExecutionId) -> tuple[Manifest, ...]:
        """Return the archived logs of an id, newest first."""
