"""The part of the store in memory that has the services, their leader leases and the feature gates."""

from __future__ import annotations

from typing import assert_never

from loom.kernel.model.gates import FEATURES
from loom.kernel.model.heads import LeaderLease, Node
from loom.kernel.model.replay_rules import REPLAY
from loom.kernel.store.change import ForgetNodes, WriteFeatures, WriteLeaderLease, WriteNode
from loom.kernel.store.view import StoreRow


class FleetRows:
    """These tables as dicts, with their methods of the kernel's `View`. `Rows` inherits them."""

    epoch: int

    def __init__(self) -> None:
        super().__init__()
        self.leader_leases: dict[str, LeaderLease] = {}
        self.nodes: dict[str, Node] = {}
        self.features_on: tuple[str, ...] = FEATURES
        self.kept_off: tuple[str, ...] = ()
        self.replay_rules = REPLAY  # with a lower number, new logs are like those of an earlier release

    def leader_lease(self, name: str) -> LeaderLease | None:
        return self.leader_leases.get(name)

    def fleet(self) -> tuple[Node, ...]:
        return tuple(sorted(self.nodes.values(), key=lambda node: (node.role, node.instance)))

    def store(self) -> StoreRow:
        return StoreRow(epoch=self.epoch, schema_version=1, features=self.features_on, kept_off=self.kept_off)

    def apply_to_fleet(self, write: WriteLeaderLease | WriteNode | ForgetNodes | WriteFeatures) -> None:
        match write:
            case WriteLeaderLease(leader_lease):
                self.leader_leases[leader_lease.name] = leader_lease
            case WriteNode(node):
                self.nodes[node.instance] = node
            case ForgetNodes(since):
                self.nodes = {name: node for name, node in self.nodes.items() if node.seen_at >= since}
            case WriteFeatures(features, kept_off):
                self.features_on = features
                self.kept_off = kept_off
            case _:
                assert_never(write)
