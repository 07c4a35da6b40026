"""Celery's tasks on Loom: a transport for Kombu that starts a job for each message, and the jobs that run the messages.

Celery itself still builds and runs each message, so its signals, base classes, retries and links apply. Copy this file
into your project. README.md has the steps and the limits.
"""

from __future__ import annotations

import base64
import functools
import hashlib
import logging
import socket
import threading
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

from billiard.einfo import ExceptionInfo
from celery import current_app, exceptions, signals
from celery.app.trace import setup_worker_optimizations
from celery.worker.request import Request
from kombu import Message
from kombu.serialization import prepare_accept_content
from kombu.transport import virtual

import loom

IGNORED_OF_TASKS = ("soft_time_limit", "rate_limit", "priority")
IGNORED_SETTINGS = (
    "task_soft_time_limit",
    "worker_concurrency",
    "worker_max_memory_per_child",
    "worker_max_tasks_per_child",
)

logger = logging.getLogger(__name__)
_preparing = threading.Lock()


# In the program that calls `delay`, which may be a task.


class Channel(virtual.Channel):  # type: ignore[misc]
    """A channel that only sends. Kombu routes each message, and then calls `_put` with the queue."""

    def basic_publish(self, message: dict[str, Any], exchange: str, routing_key: str, **options: Any) -> None:
        if exchange.endswith(".pidbox"):
            # Kombu would drop the command, and a revoked task would run without a word.
            raise NotImplementedError("`revoke` and Celery's remote control don't work on Loom: use `loom cancel`")
        super().basic_publish(message, exchange, routing_key, **options)

    def _put(self, queue: str, message: dict[str, Any], **_: Any) -> None:
        headers = message["headers"]
        if "task" not in headers:
            raise NotImplementedError("Loom only gets tasks in Celery's protocol 2: remove the setting task_protocol")
        job = loom.workflow_ref(headers["task"]).options(
            queue="default" if queue == "celery" else queue, tags=[f"celery:{headers['id']}"]
        )
        if headers["eta"]:
            left = datetime.fromisoformat(headers["eta"]).astimezone(UTC) - datetime.now(UTC)
            job = job.options(delay=max(left.total_seconds(), 0))
        if id := derive_id(headers):
            job = job.options(id=id, if_exists="return")
        job.enqueue(f"{headers['argsrepr']} {headers['kwargsrepr']}", message)


class Transport(virtual.Transport):  # type: ignore[misc]
    """The transport: `app.conf.broker_transport = "celery_on_loom:Transport"`."""

    Channel = Channel
    driver_type = "loom"
    driver_name = "loom"


def derive_id(headers: dict[str, Any]) -> str | None:
    """Return the id for a message that a task sends, or None outside a task.

    After a crash, a task sends its retry or the next link of its chain again. With another id, that would run twice.
    """
    try:
        key = loom.this_step().idempotency_key
    except RuntimeError:
        return None
    identity = f"{key} {headers['task']} {headers['id']} {headers['retries']}"
    return f"celery-{hashlib.sha256(identity.encode()).hexdigest()[:32]}"


# In the worker.


def make_jobs(app: Any, *, process: bool = True) -> dict[str, Any]:
    """Return a job for each task, by name: `globals().update(make_jobs(app))`. Without `process`, tasks use threads."""
    app.set_default()
    app.loader.import_default_modules()
    for option in list_ignored(app):
        logger.warning("Loom ignores Celery's %s", option)

    jobs = {}
    for name, task in app.tasks.items():
        timeout = task.time_limit or app.conf.task_time_limit
        # Celery decides on retries, and sends each as a new message.
        jobs[name] = loom.job(name=name, process=process, timeout=timeout, retry=None, on_bug="fail")(run_message)
    return jobs


def list_ignored(app: Any) -> Iterator[str]:
    """Yield the options that only Celery's own worker or broker would obey."""
    for setting in IGNORED_SETTINGS:
        if app.conf[setting]:
            yield f"setting {setting}"
    for name, task in app.tasks.items():
        yield from (f"{option} of the task {name}" for option in IGNORED_OF_TASKS if getattr(task, option))


def run_message(arguments: str, sent: dict[str, Any]) -> None:
    """Run a task as Celery's worker does, and raise its error. `arguments` is only for lists and the console."""
    with _preparing:
        _prepare_process()
    message = Message(
        base64.b64decode(sent["body"]),
        content_type=sent["content-type"],
        content_encoding=sent["content-encoding"],
        headers=sent["headers"],
        properties=sent["properties"],
        delivery_info=sent["properties"]["delivery_info"],
        accept=prepare_accept_content(current_app.conf.accept_content),
    )
    outcome = Request(message, app=current_app, hostname=socket.gethostname()).execute()
    if not isinstance(outcome, ExceptionInfo):
        return
    if issubclass(outcome.type, exceptions.Retry | exceptions.Ignore):
        # These are no failures. A retry has already started its own job.
        return
    raise getattr(outcome.exception, "exc", outcome.exception)


@functools.cache
def _prepare_process() -> None:
    setup_worker_optimizations(current_app._get_current_object(), socket.gethostname())
    signals.worker_process_init.send(sender=None)
