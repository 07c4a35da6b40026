"""The parts from which a `Run` is built. A log of earlier replay rules replaces them (`earlier/`)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.run.exits import Exits
from loom.worker.run.patience import Patience
from loom.worker.run.step_ends import StepEnds
from loom.worker.run.steps import Steps
from loom.worker.run.unwinder import Unwinder


@dataclass(frozen=True, slots=True, kw_only=True)
class RunParts:
    """The constructor of each part. It takes the arguments of its default."""

    instance: Callable[..., WorkflowInstance] = WorkflowInstance
    log: Callable[..., OwnedLog] = OwnedLog
    patience: Callable[..., Patience] = Patience
    ends: Callable[..., StepEnds] = StepEnds
    steps: Callable[..., Steps] = Steps
    unwinder: Callable[..., Unwinder] = Unwinder
    exits: Callable[..., Exits] = Exits
