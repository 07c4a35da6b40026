"""The jobs that may take the conveyor: nothing must happen between their step's start and its function's call."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from loom.kernel import calls as c
from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import FIRST_BRANCH, make_command_id
from loom.kernel.model.raw_json import encode
from loom.worker.attempts.first_attempts import HOLD_S
from loom.worker.commands.commands import RunStep
from loom.worker.commands.names import check_id, check_name
from loom.worker.jobs import Job
from loom.worker.registry import Workflow
from loom.worker.replay.parts import TODAY
from loom.worker.steps import Step

TIMEOUT_MIN_MS = 3 * HOLD_S * 1000  # only a run watches a timeout, so the hand-over must come well before it

_SUPPORTED = frozenset({"name", "retry", "timeout_ms", "queue", "limits", "raises", "_non_retryable", "_process"})
"""The attributes of a step that may differ from their defaults. A new option keeps its jobs out until it is listed."""

_PLAIN: Step[..., Any, Any] = Step(object, "plain")
_DEFAULTS = {
    name: getattr(_PLAIN, name)
    for name in (*vars(_PLAIN), *Step.__annotations__)
    if name not in _SUPPORTED and not name.startswith("__")
}


@dataclass(frozen=True, kw_only=True)
class Kind:
    """A job that may take the conveyor."""

    job: Job[..., Any, Any]
    step: Step[..., Any, Any]
    """The step as the job's workflow function calls it."""
    command: str
    start: c.JobStart

    @cached_property
    def result_type(self) -> Any:
        """The type to which a run would convert the step's result."""
        return TODAY.converter(has_codec=False).read_result_type(self.step.plain)


def list_kinds(workflows: Mapping[str, Workflow[..., Any]], queue: str, ttl_ms: int) -> dict[str, Kind]:
    """Return the jobs among a worker's workflows that may take the conveyor on this queue, by their keys."""
    kinds = {}
    for key, job in workflows.items():
        if isinstance(job, Job) and _is_supported(job.step, queue) and (command := _name_command(job.step)):
            step = job.step.options(queue=None)
            step._is_job = True
            # The claim writes this event before anybody has seen the input, so it has no digest of the arguments.
            started = encode(p.StepStarted(command=command, type=RunStep.TYPE, of_job=True))
            # The short lease of a poll could expire while the function blocks the renewals.
            start = c.JobStart(workflow_key=key, payload=started, ttl_ms=ttl_ms)
            kinds[key] = Kind(job=job, step=step, command=command, start=start)
    return kinds


def _is_supported(step: Step[..., Any, Any], queue: str) -> bool:
    if step.queue not in (None, queue):
        # The job waits on a queue that a deploy has renamed, so its step must be routed.
        return False
    if step.timeout_ms is not None and step.timeout_ms < TIMEOUT_MIN_MS:
        return False
    return all(getattr(step, name) == default for name, default in _DEFAULTS.items())


def _name_command(step: Step[..., Any, Any]) -> str | None:
    """Return the id of the job's only command, or None if its name is invalid. A run then reports that."""
    try:
        return check_id(make_command_id(FIRST_BRANCH, check_name(step.name), 0))
    except ValueError:
        return None
