"""An owner's view of its lease, and the callbacks for its listener."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Protocol

from loom.ids import Credential
from loom.kernel import calls as c


class Listener(Protocol):
    """The callbacks of a lease. They run on the worker's loop, whatever thread renews the lease."""

    def on_pending_work(self, pending: c.PendingWork) -> None: ...
    def on_lease_lost(self, error: Exception) -> None: ...


class Nobody:
    """The listener of a lease whose run has ended."""

    def on_pending_work(self, pending: c.PendingWork) -> None:
        """Do nothing."""

    def on_lease_lost(self, error: Exception) -> None:
        """Do nothing."""


class Lease:
    """The lease of one claimed execution.

    `valid_until` counts from before the request that renewed it. The store counts from a later moment, so this process
    never trusts a lease that has expired there.
    """

    def __init__(self, credential: Credential, valid_until: float, listener: Listener) -> None:
        self.credential = credential
        self.valid_until = valid_until  # seconds on the clock of the worker's loop
        self.listener = listener
        self.renewals = 0  # how many succeeded
        self.mark: str | None = None  # cursor of the last report about pending work


def group_by_namespace(leases: Iterable[Lease]) -> list[list[Lease]]:
    """Group the leases by namespace, because a call covers only one namespace."""
    groups: dict[str, list[Lease]] = {}
    for lease in leases:
        groups.setdefault(lease.credential.namespace, []).append(lease)
    return list(groups.values())
