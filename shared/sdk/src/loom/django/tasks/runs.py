"""The workflow that runs every task. As in a job, its log has one step, which gets the task's path as its name."""

from __future__ import annotations

import asyncio
import traceback
from contextlib import suppress
from dataclasses import asdict
from datetime import datetime
from typing import Any, cast

from django.conf import settings
from django.tasks import TaskContext, TaskResultStatus, task_backends
from django.tasks.base import TaskError
from django.tasks.signals import task_finished, task_started
from django.utils import timezone

from loom.client.values.failures import OF_JOB
from loom.django import project
from loom.django.tasks.attempts import Attempts, name_class
from loom.django.tasks.calls import Call, make_plain, make_result, read_options, set_members
from loom.django.tasks.misfits import delay_misfit
from loom.errors import StepFailed
from loom.kernel.text.tracebacks import drop_loom_frames
from loom.worker.context import Context
from loom.worker.registry import Workflow
from loom.worker.step_calls.functions import describe_exit
from loom.worker.steps import step
from loom.worker.this_step import this_step

WORKFLOW = "django.task"


class _TaskWorkflow(Workflow[[Any], Any]):
    """A version of the workflow. Both have the same function, which reads the options of the task's backend."""

    def _needs_process(self) -> bool:
        # A project without processes still finishes the tasks of former settings, but needs no second poll for them.
        return self is run_task_in_process and any(read_options(alias).get("process") for alias in settings.TASKS)

    def _list_queues(self) -> set[str]:
        return project.list_task_queues()


async def _run_task(ctx: Context, call: Any) -> Any:
    """Run a task of Django, and return its result."""
    if not isinstance(call, dict):
        raise TypeError(f"{WORKFLOW} only takes the calls that Django's backend makes: use the task's `enqueue`")
    path = call["task"]
    ctx.set_status(path)
    if call["run_after"] is not None:
        await ctx.sleep(datetime.fromisoformat(call["run_after"]))

    options = read_options(call["backend"])
    defined = _attempt_in_process if options.get("process") else _attempt_in_thread
    attempt = defined.options(retry=options.get("retry"), timeout=options.get("timeout"), label=path)
    attempt.name = path
    try:
        return (await attempt(cast(Call, call)))["value"]
    except StepFailed as error:
        if not read_details(error.details).get("is_announced"):
            # The attempt couldn't tell that it was the last one, or it has timed out or died.
            with suppress(StepFailed):
                await _announce_failure(call["backend"])
        vars(error)[OF_JOB] = True
        raise


# Loom has written the function, so it has no mistake to find, and the watcher would slow every task down.
run_task = _TaskWorkflow(_run_task, WORKFLOW, "0", on_bug="fail", strict=False)

run_task_in_process = _TaskWorkflow(_run_task, WORKFLOW, "process", on_bug="fail", strict=False)
"""The version for backends with `process`. A worker claims it separately, so other tasks don't wait for a process.

With another name instead of another version, programs of 0.7.0 couldn't read the results.
"""


def read_details(details: Any) -> dict[str, Any]:
    """Return what an attempt has added to its error. Empty if the worker has ended the attempt."""
    return details["task"] if isinstance(details, dict) and "task" in details else {}


def _attempt(call: Call) -> dict[str, Any]:
    delay_misfit(call)
    attempts = Attempts()
    result = None
    try:
        attempts = _count_attempt()
        result = _begin(call, attempts)
        task = result.task
        context = [TaskContext(task_result=result)] if task.takes_context else []
        value = make_plain(task.call(*context, *result.args, **result.kwargs))
    except (SystemExit, StopIteration) as error:
        # The worker would replace these two, and so drop the details.
        replacement = describe_exit(error)
        _track_failure(call, result, attempts, error, replacement)
        raise replacement from error
    except Exception as error:
        _track_failure(call, result, attempts, error, error)
        raise
    set_members(result, _return_value=value)
    _finish(result, TaskResultStatus.SUCCESSFUL)
    return {"value": value, "attempts": asdict(attempts)}


def _track_failure(call: Call, result: Any, attempts: Attempts, error: BaseException, raised: Exception) -> None:
    """Give the `raised` exception what `errors` and `attempts` need. Announce the failure of a last attempt."""
    is_last = result is not None and read_options(call["backend"]).get("retry") is None
    details = {"task": {"class": name_class(error), "attempts": asdict(attempts), "is_announced": is_last}}
    has_details = _set_details(raised, details)
    if is_last and has_details:
        # During the handling of the exception, Django's log and Sentry still find its traceback.
        text = drop_loom_frames(traceback.format_exc())
        result.errors.append(TaskError(exception_class_path=name_class(error), traceback=text))
        _finish(result, TaskResultStatus.FAILED)


def _set_details(error: BaseException, details: object) -> bool:
    """Return False if a property of the error hides the details. The worker records one member of a group."""
    vars(error)["details"] = details
    members = error.exceptions if isinstance(error, BaseExceptionGroup) else ()
    are_set = [_set_details(member, details) for member in members]
    return all(are_set) and getattr(error, "details", None) is details


def _count_attempt() -> Attempts:
    """Save the attempt before the task begins, so that the next attempt knows of a crash."""

    async def count() -> Attempts:
        checkpoint = this_step().checkpoint
        attempts = Attempts.decode(await checkpoint.get())
        attempts.begin()
        await checkpoint.put(attempts.encode())
        return attempts

    return asyncio.run(count())


def _begin(call: Call, attempts: Attempts) -> Any:
    """Return the task's `TaskResult`, and send `task_started`. Raises InvalidTask."""
    running = this_step()
    assert running.execution_id is not None
    result = make_result(running.execution_id, call, status=TaskResultStatus.RUNNING, **attempts.describe())
    backend = task_backends[call["backend"]]
    if running.attempt > 1:
        set_members(result, errors=backend._read_execution(result.id).errors)
    task_started.send_robust(type(backend), task_result=result)
    return result


def _finish(result: Any, status: Any) -> None:
    set_members(result, status=status, finished_at=timezone.now())
    # A receiver's exception must not turn work that is done into a failure, or repeat that work. Django logs it.
    task_finished.send_robust(type(task_backends[result.backend]), task_result=result)


@step(name="task_finished")
def _announce_failure(backend: str) -> None:
    result = task_backends[backend]._read_execution(this_step().execution_id)
    _finish(result, TaskResultStatus.FAILED)


_attempt_in_thread = step(name="task")(_attempt)
_attempt_in_process = step(name="task", process=True)(_attempt)
