"""Groups and priorities, which decide the order of a queue."""

from __future__ import annotations

from loom.errors import FleetBehind
from loom.kernel.features import FLOW_CONTROL

EVERY_GROUP = "*"
"""The name under which a limit applies to each group of its queue."""

PRIORITY_MAX = 100
"""Priorities lie between this and its negative. A claim reads a row for each one that its group has in use."""


def check_gate(what: str, features: tuple[str, ...]) -> None:
    """Raise FleetBehind while an older event store may run, which would ignore `what`."""
    if FLOW_CONTROL not in features:
        raise FleetBehind(
            f"{what} needs the feature gate {FLOW_CONTROL}: "
            f"finish the upgrade, then run `loom features on {FLOW_CONTROL}`"
        )
