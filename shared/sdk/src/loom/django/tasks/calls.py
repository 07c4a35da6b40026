"""The call of a task as an execution stores it, and the modules from which a worker may import tasks."""

from __future__ import annotations

from datetime import UTC, datetime
from importlib import import_module
from typing import Any, TypedDict

from django.apps import apps
from django.conf import settings
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.exceptions import InvalidTask
from django.utils import timezone
from django.utils.json import normalize_json

_MODULES_OF_SETUP: set[str] = set()
"""The modules that have defined tasks while Django loaded its apps. Each worker has imported them, too."""


class Call(TypedDict):
    """The input of the workflow. Executions of every release must stay readable."""

    task: str
    """The dotted path of the task."""
    args: list[Any]
    kwargs: dict[str, Any]
    backend: str
    """The alias in `TASKS`."""
    queue: str
    priority: int
    enqueued_at: str
    run_after: str | None
    """A time and not a delay, which would only count from the relay of the outbox."""


def describe_call(task: Any, args: Any, kwargs: Any, backend: str) -> Call:
    """Return the call. Raises TypeError or ValueError, as Django does, for arguments that aren't JSON."""
    run_after = task.run_after
    if run_after is not None and timezone.is_naive(run_after):  # USE_TZ is off
        run_after = timezone.make_aware(run_after, timezone.get_default_timezone())
    return Call(
        task=task.module_path,
        args=make_plain(args),
        kwargs=make_plain(kwargs),
        backend=backend,
        queue=task.queue_name,
        priority=int(task.priority),
        enqueued_at=datetime.now(UTC).isoformat(),
        run_after=None if run_after is None else run_after.isoformat(),
    )


def make_plain(value: Any) -> Any:
    """Return Django's JSON of a value. Subclasses, such as members of `TextChoices`, become plain texts and numbers."""
    return _drop_classes(normalize_json(value))


def _drop_classes(value: Any) -> Any:
    match value:
        case dict():
            return {_drop_classes(key): _drop_classes(item) for key, item in value.items()}
        case list():
            return [_drop_classes(item) for item in value]
        case bool() | None:
            return value
        case str():
            return str.__str__(value)
        case int():
            return int(value)
        case _:
            return float(value)


def read_options(backend: str) -> dict[str, Any]:
    """Return the `OPTIONS` of the backend with this alias. Unlike the backend, a workflow function may use them."""
    options: dict[str, Any] = settings.TASKS.get(backend, {}).get("OPTIONS", {})
    return options


def import_task(path: str, backend: str) -> Any:
    """Return the task at this path. Raises InvalidTask, because whoever may start an execution chooses the path."""
    module, _, name = path.rpartition(".")
    if not _is_allowed(module, backend):
        raise InvalidTask(
            f"a worker doesn't import the task {path}, because no installed app has its module: move the task into an "
            f"app, or add its module to TASKS[{backend!r}]['OPTIONS']['modules']"
        )
    try:
        task = getattr(import_module(module), name, None)
    except ModuleNotFoundError as error:
        if not f"{module}.".startswith(f"{error.name}."):
            raise  # the task's module exists, and lacks one of its own imports
        task = None
    if not isinstance(task, Task):
        raise InvalidTask(f"{path} is not a task: keep each function with @task at the top of its module")
    return task


def allow_if_of_setup(task: Any) -> None:
    """Allow the task's module if Django is loading its apps. Wagtail, for one, has such tasks in a library."""
    if apps.loading and not apps.ready:
        _MODULES_OF_SETUP.add(task.func.__module__)


def _is_allowed(module: str, backend: str) -> bool:
    if "__main__" in module.split("."):  # the import would run a program
        return False
    if module in _MODULES_OF_SETUP or apps.get_containing_app_config(module) is not None:
        return True
    return any(f"{module}.".startswith(f"{listed}.") for listed in read_options(backend).get("modules", ()))


def make_result(id: str, call: Call, **members: Any) -> Any:
    """Return the `TaskResult` of a call that hasn't begun, but with these members. Raises InvalidTask."""
    run_after = call["run_after"] and read_time(call["run_after"])
    task = import_task(call["task"], call["backend"]).using(
        backend=call["backend"], queue_name=call["queue"], priority=call["priority"], run_after=run_after
    )
    unbegun = {
        "status": TaskResultStatus.READY,
        "started_at": None,
        "last_attempted_at": None,
        "finished_at": None,
        "errors": [],
        "worker_ids": [],
    }
    return TaskResult(
        task=task,
        id=id,
        enqueued_at=read_time(call["enqueued_at"]),
        args=call["args"],
        kwargs=call["kwargs"],
        backend=call["backend"],
        **unbegun | members,
    )


def set_members(result: Any, **members: Any) -> None:
    """Change a `TaskResult`, which is frozen. Django's own backends do the same."""
    for name, value in members.items():
        object.__setattr__(result, name, value)


def read_time(time: str | int) -> datetime:
    """Return a time in ISO format or in milliseconds as the project has its times: without a zone unless USE_TZ."""
    aware = datetime.fromisoformat(time) if isinstance(time, str) else datetime.fromtimestamp(time / 1000, UTC)
    return aware if settings.USE_TZ else timezone.make_naive(aware, timezone.get_default_timezone())
