"""Calls that answer a park."""

from __future__ import annotations

from typing import Literal

from loom.ids import (
    Credential,
    ExecutionId,
    GrantSecret,
    Namespace,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.calls.leases import Claimed
from loom.kernel.model.raw_json import RawJson


@lenient_dataclass
class Resumed:
    resumed_seq: Sequence
    """The sequence of the event EXECUTION_RESUMED."""
    token: Token


@strict_dataclass
class Resume(Call[Resumed]):
    """Answer the park at `park_seq`. `wait` is the id of the wait, `keys` are those of its ended children (I17).

    Without a `wait` the execution continues although none of its waits is satisfied. Only operators should do this.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    park_seq: Sequence
    """The sequence of the event that has parked the execution. It names this park."""
    wait: str | None = None
    """The id of the wait that is over. Without it, the execution continues although none is."""
    keys: tuple[str, ...] = ()
    """The keys of the wait's children that have ended. The store copies their outcomes into the log."""
    keep_names: tuple[str, ...] = ()
    """The steps and children whose old outcomes a rerun keeps, and those that it runs again.

    They answer a park with the wait `question`, and count until the run ends.
    """
    repeat_names: tuple[str, ...] = ()
    """The steps and children whose old outcomes a rerun keeps, and those that it runs again.

    They answer a park with the wait `question`, and count until the run ends.
    """
    step: str | None = None
    """The answer to a park with the wait `once`, whose `at` is the step.

    The step has `completed`, has `failed` without any effect, or must `repeat`.
    """
    verdict: Literal["completed", "failed", "repeat"] | None = None
    """The answer to a park with the wait `once`, whose `at` is the step.

    The step has `completed`, has `failed` without any effect, or must `repeat`. Without a `step`, `completed` ends the
    sleep or timeout in `wait` before its time.
    """
    result: RawJson | None = None
    """The step's result, if the verdict is `completed`."""
    credential: Credential | None = None
    """The credential from `acquire-if-parked`, if you have made that call. The token then stays the same."""
    batch_id: str | None = None


@strict_dataclass
class AcquireIfParked(Call[Claimed]):
    """Acquire a parked execution, to resume it with the credential returned. For engines that append events themselves.

    Fails with `stale` and the current token, if the execution is not parked there or `token` is not current.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    park_seq: Sequence
    """The sequence of the event that has parked the execution. It names this park."""
    token: Token
    """The fence token that you saw. The call fails if it has changed."""
    grant_secret: GrantSecret
    """A secret of at least 128 random bits, which the claimer chooses and its credential repeats."""
    owner: str
    """The name of your worker, which people see."""
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""
