"""The rules of `ctx.gather`: when enough members have finished, and the result. `model/parks.py` has the same rules."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Literal

from loom.misuse import misuse, tolerate

Policy = Literal["all", "any"] | int
OnError = Literal["raise", "collect"]
Arrivals = Sequence[tuple[int, Any | BaseException]]
"""The finished members in the order in which they finished: index among the members, and result or exception."""


def read_policy(policy: Policy, on_error: OnError, members: int) -> Policy:
    """Return the policy for this many members. `collect` takes all if there are too few. Raises as `check_policy`."""
    try:
        check_policy(policy, on_error, members)
    except ValueError as error:
        needed = 1 if policy == "any" else policy
        are_too_few = on_error == "collect" and isinstance(needed, int) and needed > members
        if not are_too_few and not needed == members == 0:
            raise
        tolerate(error)
        return members
    return policy


def check_policy(policy: Policy, on_error: OnError, members: int) -> None:
    """Raise ValueError if `policy` or `on_error` is invalid, or if there are no members."""
    if not members:
        raise misuse("gather needs at least one member")
    if policy not in ("all", "any") and not (isinstance(policy, int) and 1 <= policy <= members):
        raise misuse(f"policy must be 'all', 'any' or a number from 1 to {members}, not {policy!r}")
    if on_error not in ("raise", "collect"):
        raise misuse(f"on_error must be 'raise' or 'collect', not {on_error!r}")


def is_met(policy: Policy, on_error: OnError, arrivals: Arrivals, members: int) -> bool:
    """Return whether enough members have succeeded, or too few still can."""
    failed = sum(isinstance(came, BaseException) for _, came in arrivals)
    return is_enough(policy, on_error, len(arrivals) - failed, failed, members=members)


def is_enough(policy: Policy, on_error: OnError, completed: int, failed: int, *, members: int) -> bool:
    """Return the same as `is_met`, for callers that count the successes and failures themselves."""
    still_open = members - completed - failed
    if policy == "all":
        return not still_open or (on_error == "raise" and failed > 0)
    needed = 1 if policy == "any" else policy
    return completed >= needed or completed + still_open < needed


def result_of(policy: Policy, on_error: OnError, arrivals: Arrivals) -> Any:
    """Return the result of a `ctx.gather` whose rule is met. Lists are in the order of the members.

    - `any`: the first result
    - `all`: every result
    - a number: that many results, the first ones
    - with `collect`: a list of everything that had finished, exceptions included

    With `raise` and too few results, raise the exception of the first member that failed.
    """
    if on_error == "collect":
        return _in_order(arrivals)
    results = [(position, came) for position, came in arrivals if not isinstance(came, BaseException)]
    needed = {"all": len(arrivals), "any": 1}.get(str(policy), policy)
    if len(results) < int(needed):
        raise next(came for came in _in_order(arrivals) if isinstance(came, BaseException))
    return results[0][1] if policy == "any" else _in_order(results[: int(needed)])


def _in_order(arrivals: Arrivals) -> list[Any]:
    return [came for _, came in sorted(arrivals, key=lambda pair: pair[0])]
