"""Limits of groups that a workflow's code declares."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import KW_ONLY, dataclass

from loom.kernel.store.flow_control import EVERY_GROUP
from loom.kernel.store.validation import GROUP, SLOTS, WEIGHT


@dataclass(frozen=True, slots=True)
class Limit:
    """The limits of a group in the queue of a workflow's workers. `loom limit set` overrides limits in code.

        @loom.workflow(limits=[Limit(running=2), Limit("acme", running=10, weight=3)])
        async def export(ctx: loom.Context, file: str) -> None: ...

    A limit counts all executions of the group in that queue, whatever their workflow. If the workflow has `running`
    or `open` for each group, and no `total`, Loom refuses to start it without a group.

    - `group`: the group, as in `options(group=...)`. The default, `*`, gives each group these limits
    - `running`: how many of the group's executions may have a worker at once
    - `open`: how many of the group's executions may have begun and not ended, including parked executions. Children in
      their parent's group don't count
    - `weight`: how many executions the group gets in each turn, by default 1
    - `total`: how many executions of the whole queue may have a worker at once, with or without a group. Leave out
      `group`: `Limit(total=3, running=1)` allows three in all, and one for each group

    Raises TypeError or ValueError if a value is invalid, or if you pass no number.
    """

    group: str = EVERY_GROUP
    _: KW_ONLY
    running: int | None = None
    open: int | None = None
    weight: int | None = None
    total: int | None = None

    def __post_init__(self) -> None:
        if not isinstance(self.group, str):
            raise TypeError(f"the group must be a text, not {self.group!r}: pass numbers as `running=2`")
        if self.group != EVERY_GROUP and (rule := GROUP.why_not(self.group)):
            raise ValueError(f"the group {rule}")
        if (self.running, self.open, self.weight, self.total) == (None, None, None, None):
            raise ValueError("a limit needs a number: pass `running`, `open`, `weight` or `total`")
        if self.total is not None and self.group != EVERY_GROUP:
            raise ValueError(f"a total is for the whole queue, not for the group {self.group}: pass `running` instead")
        for name, form in (("running", SLOTS), ("open", SLOTS), ("weight", WEIGHT), ("total", SLOTS)):
            if (number := getattr(self, name)) is not None and (type(number) is not int or form.why_not(number)):
                raise ValueError(f"`{name}` {form.rule}, not {number!r}")


def read_limits(limits: object) -> tuple[Limit, ...]:
    """Return one limit, or a list of them, as a tuple. Raises TypeError, and ValueError if a group has two."""
    given = tuple(limits) if isinstance(limits, list | tuple) else (limits,)
    if not all(isinstance(each, Limit) for each in given):
        raise TypeError(f"`limits` must be a list such as [loom.flow.Limit(running=2)], not {limits!r}")
    if len({each.group for each in given}) < len(given):
        raise ValueError("a group has two limits: put its numbers into one, such as Limit(running=2, open=5)")
    return given


def need_group(limits: Iterable[Limit]) -> bool:
    """Return whether an execution without a group would escape these limits altogether."""
    for limit in limits:
        if limit.group == EVERY_GROUP:
            return limit.total is None and (limit.running, limit.open) != (None, None)
    return False


def explain_missing_group(workflow: str) -> str:
    """Return the refusal of a start without a group."""
    return (
        f"the limits of '{workflow}' apply to each group, but this start has none: pass a `group`, as in "
        "options(group=customer), or limit the whole queue with Limit(total=...)"
    )
