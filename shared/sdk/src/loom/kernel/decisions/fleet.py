"""Decisions about the processes of all services, the fleet, and about feature gates."""

from __future__ import annotations

from loom.errors import FleetBehind, Invalid
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.change import (
    Change,
    ForgetNodes,
    ForgetRates,
    ForgetTombstones,
    ForgetValues,
    TxContext,
    WriteFeatures,
    WriteNode,
)
from loom.kernel.features import FEATURES, NODE_KEPT_MS, NODE_LIVE_MS
from loom.kernel.heads import Node
from loom.kernel.view import View

DAY_MS = 24 * 3600 * 1000


def heartbeat(view: View, call: c.Heartbeat, tx: TxContext) -> Change:
    """Register a process and return the feature gates.

    Also delete old nodes and expired rows of rates. Purge a little, too, for installations that run without retention.
    """
    node = Node(instance=call.instance, role=call.role, version=call.version, features=call.features, seen_at=tx.now)
    forgotten = ForgetNodes(Instant(tx.now - NODE_KEPT_MS)), ForgetRates(tx.now, 1_000)
    return Change((*forgotten, *list_purges(tx, 100), WriteNode(node)), c.Features(features=tx.features))


def list_purges(tx: TxContext, tombstones: int) -> tuple[ForgetTombstones, ForgetValues]:
    """Return the writes that delete up to this many old tombstones, and some unused values."""
    before = Instant(tx.now - tx.limits.tombstone_days * DAY_MS)
    return ForgetTombstones(before, tombstones), ForgetValues(Instant(tx.now - DAY_MS))


def switch_feature(view: View, call: c.SwitchFeature, tx: TxContext) -> Change:
    """Turn a feature gate on or off (I56). Raises as `check_known` if it can't be turned on."""
    before = tx.features
    if call.on:
        check_known(view, call.name, tx)
    others = {name for name in before if name != call.name}
    after = tuple(sorted(others | {call.name} if call.on else others))
    writes = () if after == tuple(sorted(before)) else (WriteFeatures(after),)
    return Change(writes, c.Features(features=after))


def check_known(view: View, name: str, tx: TxContext) -> None:
    """Raise Invalid if this version doesn't know the feature, FleetBehind if another running process doesn't."""
    if name not in FEATURES:
        raise Invalid(f"this version knows no feature {name}: it knows {', '.join(FEATURES)}")
    behind = [node for node in view.fleet() if node.seen_at > tx.now - NODE_LIVE_MS and name not in node.features]
    if behind:
        nodes = ", ".join(f"{node.instance} ({node.role} {node.version})" for node in behind)
        raise FleetBehind(
            f"{nodes} would destroy what {name} writes: upgrade it first, or stop it and wait {NODE_LIVE_MS // 1000} s",
            feature=name,
            instance=behind[0].instance,
        )
