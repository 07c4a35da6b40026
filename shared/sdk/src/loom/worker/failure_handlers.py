"""The workflow for a job's `on_failure`. It calls the handler as its only step, with the error and the job's input."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from loom.client.values.annotations import read_signature
from loom.client.values.failures import OF_JOB, read_failure
from loom.errors import ExecutionFailed, Fatal, StepFailed
from loom.kernel.model.failure_handlers import WORKFLOW_PREFIX
from loom.worker.commands.commands import RunStep
from loom.worker.commands.snapshots import Snapshot
from loom.worker.context import Context
from loom.worker.registry import Workflow
from loom.worker.steps import Step, step


def make_handler(job: Workflow[..., Any], given: Callable[..., Any]) -> Workflow[..., Any]:
    """Return the workflow that the store starts after the job's failure. Raises TypeError if `given` can't serve."""
    only_step = _read_step(job, given).options()
    only_step._is_job = True

    async def handle(ctx: Context, /, *args: Any, **kwargs: Any) -> None:
        handled = ctx._state.handled
        if handled is None:
            raise Fatal(f"only a failure of the job {job.name} can start its handler: start the job instead")
        error = ExecutionFailed(handled["execution_id"], *read_failure(handled["failure"]))
        # The job may have been started by the names of its parameters, or with their defaults.
        bound = read_signature(job.function).bind(ctx, *args, **kwargs)
        bound.apply_defaults()
        arguments = Snapshot((error, *bound.args[1:]), bound.kwargs, shared=ctx)
        request = RunStep(only_step, arguments, ctx, ctx._commands.converter.read_result_type(only_step.plain))
        try:
            # The arguments are in the first event, so a replay needn't compare them. The error has no JSON for that.
            await ctx._commands.ask(only_step.name, request, compared={})
        except StepFailed as failure:
            vars(failure)[OF_JOB] = True
            raise

    # The job's annotations convert the input. The handler must also hear of arguments that break their constraints.
    vars(handle)["__wrapped__"] = job.function
    handler = Workflow(handle, WORKFLOW_PREFIX + job.name, job.version or "0", constraints=False, strict=True)
    handler.result_type = Any
    return handler


def _read_step(job: Workflow[..., Any], given: Any) -> Step[..., Any, Any]:
    if isinstance(given, Workflow) or not callable(given):
        raise TypeError(f"`on_failure` of the job {job.name} must be a function or a step, not {given!r}")
    handler: Step[..., Any, Any] = given if isinstance(given, Step) else step(given)
    if handler.queue is not None:
        raise TypeError(f"`on_failure` of the job {job.name} runs on the job's queue: remove the handler's `queue`")

    # A handler that doesn't fit would only be noticed when it is needed.
    parameters = list(read_signature(job.function).parameters.values())[1:]
    positional = [None for each in parameters if each.kind in (each.POSITIONAL_ONLY, each.POSITIONAL_OR_KEYWORD)]
    keywords = {each.name: None for each in parameters if each.kind is each.KEYWORD_ONLY}
    try:
        read_signature(handler.plain).bind(None, *positional, **keywords)
    except TypeError as error:
        raise TypeError(
            f"`on_failure` of the job {job.name} must take the error, followed by the job's arguments: {error}"
        ) from None
    return handler
