"""Short constructors of waits. By default a wait's id is its kind, name or key."""

from __future__ import annotations

from typing import Any, Literal

from loom.ids import Instant
from loom.kernel.model import parks


def timer(delay_ms: int | None = 0, *, wake_at: Instant | None = None, id: str = "timer") -> parks.TimerWait:
    """Return a wait for a timer: `delay_ms` from now on the store's clock, or at `wake_at`."""
    return parks.TimerWait(
        id=id, timer=parks.Timer(wake_at=wake_at, delay_ms=None if wake_at is not None else delay_ms)
    )


def child(key: str, *, id: str | None = None) -> parks.ChildWait:
    """Return a wait for one child."""
    return parks.ChildWait(id=id or key, child=parks.Child(key=key))


def group(
    *members: str,
    policy: Literal["all", "any"] | int = "all",
    on_error: Literal["raise", "collect"] = "raise",
    keep: bool = False,
    id: str = "group",
) -> parks.GroupWait:
    """Return a wait for several children: for `all`, `any`, or a number of them."""
    return parks.GroupWait(id=id, group=parks.Group(members=members, policy=policy, on_error=on_error, keep=keep))


def awaited(
    policy: Literal["any", "all"] = "any", on_error: Literal["raise", "collect"] = "collect"
) -> parks.GroupWait:
    """Return a wait for the children that are marked as awaited. Its id is `children`."""
    return group(policy=policy, on_error=on_error, id="children")


def message(name: str, key: str | None = None, *, id: str | None = None) -> parks.MessageWait:
    """Return a wait for a message."""
    return parks.MessageWait(id=id or name, message=parks.Message(name=name, key=key))


def batch(count: int, name: str = "mail", key: str | None = None) -> parks.MessageWait:
    """Return a wait for so many unread messages."""
    return message(name, key, id=f"batch{parks.UNREAD_MARK}{count}")


def operator(reason: str = "a person must look", *, id: str = "operator", **facts: Any) -> parks.OperatorWait:
    """Return a wait for an operator."""
    return parks.OperatorWait(id=id, operator=parks.Operator(reason=reason, **facts))
