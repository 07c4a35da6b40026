"""Calls about the services themselves: leader leases, heartbeats and feature gates."""

from __future__ import annotations

from loom.ids import Instant, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.heads import LeaderLease, Node
from loom.kernel.model.store_limits import Limits


@strict_dataclass
class AcquireLeadership(Call[LeaderLease]):
    """Acquire or renew a leader lease, if `term` is still current. It must be free, expired or your own."""

    name: str
    """The name of the periodic task."""
    owner: str
    """The unique name of your process."""
    term: int
    """The term that you saw. It is 0 for a new lease."""
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""
    ran: bool = False
    """The periodic task has just run."""


@strict_dataclass
class ResignLeadership(Call[LeaderLease]):
    name: str
    """The name of the periodic task."""
    owner: str
    """The unique name of your process."""
    term: int
    """The term in which you have the lease."""


@strict_dataclass
class ReadLeaderLease(Query[LeaderLease]):
    name: str
    """The name of the periodic task."""


@lenient_dataclass
class Features:
    """The feature gates that are on."""

    features: tuple[str, ...]
    """The feature gates that are on."""


@strict_dataclass
class Heartbeat(Call[Features]):
    """Register a process of a service and the feature gates that it knows. Processes repeat this every few seconds."""

    instance: str
    """The unique name of the process."""
    role: str
    """The service that the process runs, such as `timers`."""
    version: str
    """The version of Loom that the process runs."""
    features: tuple[str, ...]
    """The feature gates that the process knows."""


@strict_dataclass
class SwitchFeature(Call[Features]):
    """Turn a feature gate on or off. It can't be turned on while a running process of a service does not know it."""

    name: str
    """The name of the feature gate."""
    on: bool
    """True to turn the gate on, false to turn it off."""


@lenient_dataclass
class StoreInfo:
    """The store's API version, epoch, feature gates and limits, and the running processes of all services."""

    port_version: int
    """The version of the calls that the store knows. It grows with each change of a call or a response."""
    epoch: int
    """A number that grows with each failover or restore. Credentials of earlier epochs are invalid."""
    schema_version: int
    """The number of the database's last migration."""
    features: tuple[str, ...]
    """The feature gates that are on."""
    limits: Limits
    """The limits of the process that has responded."""
    fleet: tuple[Node, ...] = ()
    """The processes of all services that have sent a heartbeat."""
    now: Instant | None = None
    """The store's clock when it responded."""
    database: str | None = None
    """`postgres` or `sqlite`."""
    kept_off: tuple[str, ...] = ()
    """The gates that are off on purpose, so that Loom neither turns them on nor warns of them."""


@strict_dataclass
class ReadStore(Query[StoreInfo]):
    pass
