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
    token: Token


@strict_dataclass
class Resume(Call[Resumed]):
    """Answer the park at `park_seq`. `wait` is the id of the wait, `keys` are those of its ended children (I17).

    Without a `wait` the execution continues although none of its waits is satisfied. Only operators should do this.

    `credential`: the one from `acquire-if-parked`, if you have called it. The token then stays the same.

    `keep_names`, `repeat_names`: the steps and children whose old outcomes a rerun keeps, and those that it runs again.
    They answer a park with the wait `question`, and count until the run ends.

    `step`, `verdict`: the answer to a park with the wait `once`, whose `at` is the step. The step has `completed`,
    has `failed` without any effect, or must `repeat`. `result`: that of a step which has completed.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    park_seq: Sequence
    wait: str | None = None
    keys: tuple[str, ...] = ()
    keep_names: tuple[str, ...] = ()
    repeat_names: tuple[str, ...] = ()
    step: str | None = None
    verdict: Literal["completed", "failed", "repeat"] | None = None
    result: RawJson | None = None
    credential: Credential | None = None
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
    token: Token
    grant_secret: GrantSecret
    owner: str
    ttl_ms: int
