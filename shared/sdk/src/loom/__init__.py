"""Durable execution for Python: decorate async functions with `@loom.workflow` and `@loom.step`."""

import importlib as _importlib

from loom import old_spellings
from loom.client.background import wait
from loom.client.destinations import use_client
from loom.client.executions import Client
from loom.client.timings import Cron, Every
from loom.client.values import Codec
from loom.client.workflow_ref import workflow_ref
from loom.embedding import embedded
from loom.errors import (
    ChildFailed,
    Detached,
    ExecutionFailed,
    Fatal,
    MessageTimeout,
    NonDeterminism,
    NotReplaySafe,
    StepFailed,
)
from loom.outbox.outbox import Outbox
from loom.worker.context import ChildHandle, Context
from loom.worker.jobs import job
from loom.worker.rates import Rate
from loom.worker.registry import workflow
from loom.worker.retry import Retry
from loom.worker.runner import Worker, run_worker
from loom.worker.steps import step
from loom.worker.this_step import this_step

__all__ = [
    "ChildFailed",
    "ChildHandle",
    "Client",
    "Codec",
    "Context",
    "Cron",
    "Detached",
    "Every",
    "ExecutionFailed",
    "Fatal",
    "MessageTimeout",
    "NonDeterminism",
    "NotReplaySafe",
    "Outbox",
    "Rate",
    "Retry",
    "StepFailed",
    "Worker",
    "embedded",
    "job",
    "run_worker",
    "step",
    "this_step",
    "use_client",
    "wait",
    "workflow",
    "workflow_ref",
]


def _import_on_use(name: str) -> object:
    """Return a public module that `import loom` leaves out, such as `loom.receipts`. Raises AttributeError."""
    if name not in ("agents", "django", "flow", "receipts", "reruns", "subjects", "testing"):
        raise AttributeError(f"module 'loom' has no attribute {name!r}")
    return _importlib.import_module(f"loom.{name}")


globals()["__getattr__"] = _import_on_use  # unseen by type checkers, which would accept any name
old_spellings.install(globals())
