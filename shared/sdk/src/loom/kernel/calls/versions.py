"""The call that moves an execution to another version of its workflow."""

from __future__ import annotations

from loom.ids import ExecutionId, Incarnation, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call


@lenient_dataclass
class Migrated:
    """`seq`: the sequence of the EXECUTION_MIGRATED."""

    seq: Sequence


@strict_dataclass
class Migrate(Call[Migrated]):
    """Move an open execution to another version of its workflow. Only workers with that version claim it afterwards.

    The store can't check that the new code fits the event log, so replay the log first.

    `code_version`: the new version. `last_seq`: the last event that you have replayed. The call fails with
    `unchanged-mismatch` if the log has grown since, and with `lease-held` while a worker runs the execution.
    """

    namespace: Namespace
    execution_id: ExecutionId
    batch_id: str | None = None
    incarnation: Incarnation
    last_seq: Sequence
    code_version: str
