"""Calls about the services themselves: leader leases, heartbeats and feature gates."""

from __future__ import annotations

from loom.ids import Instant, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.heads import LeaderLease, Node
from loom.kernel.model.store_limits import Limits


@strict_dataclass
class AcquireLeadership(Call[LeaderLease]):
    """Acquire or renew a leader lease, if `term` is still current. It must be free, expired or your own.

    `ran`: the periodic task has just run.
    """

    name: str
    owner: str
    term: int
    ttl_ms: int
    ran: bool = False


@strict_dataclass
class ResignLeadership(Call[LeaderLease]):
    name: str
    owner: str
    term: int


@strict_dataclass
class ReadLeaderLease(Query[LeaderLease]):
    name: str


@lenient_dataclass
class Features:
    """The feature gates that are on."""

    features: tuple[str, ...]


@strict_dataclass
class Heartbeat(Call[Features]):
    """Register a process of a service and the feature gates that it knows. Processes repeat this every few seconds."""

    instance: str
    role: str
    version: str
    features: tuple[str, ...]


@strict_dataclass
class SwitchFeature(Call[Features]):
    """Turn a feature gate on or off. It can't be turned on while a running process of a service does not know it."""

    name: str
    on: bool


@lenient_dataclass
class StoreInfo:
    """The store's API version, epoch, feature gates and limits, and the running processes of all services.

    `now`: the store's clock when it responded. `database`: `postgres` or `sqlite`. Older stores send neither.
    `kept_off`: the gates that are off on purpose, so that Loom neither turns them on nor warns of them.
    """

    port_version: int
    epoch: int
    schema_version: int
    features: tuple[str, ...]
    limits: Limits
    fleet: tuple[Node, ...] = ()
    now: Instant | None = None
    database: str | None = None
    kept_off: tuple[str, ...] = ()


@strict_dataclass
class ReadStore(Query[StoreInfo]):
    pass
