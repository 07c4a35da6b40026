"""Tasks that don't fit this worker's code. During a rolling deploy, a newer worker soon has the code for them."""

from __future__ import annotations

import inspect
from datetime import datetime

from django.tasks.exceptions import InvalidTask, InvalidTaskBackend

from loom.django.tasks.calls import Call, import_task
from loom.ids import Instant
from loom.kernel.store.rates import MISFIT
from loom.kernel.text.events import shorten
from loom.worker.attempts.rates import Delayed
from loom.worker.this_step import this_step

DELAY_MS = 15_000  # long enough for a park; otherwise this worker would keep the execution
PATIENCE_MS = 600_000  # then the task fails, or one that was removed would wait for ever
CAUSE_CHARS = 200  # the cause becomes part of a wait's id


def delay_misfit(call: Call) -> None:
    """Raise Delayed if this worker can't begin a young task. That counts as no attempt, and sends no signal."""
    cause = _why_misfit(call)
    if cause is None:
        return
    read_times = this_step()._read_times
    times = None if read_times is None else read_times()
    if times is None:
        return

    due_at, now = times
    if call["run_after"] is not None:
        # No worker has looked at the task before this time.
        due_at = max(due_at, Instant(int(datetime.fromisoformat(call["run_after"]).timestamp() * 1000)))
    if now - due_at < PATIENCE_MS:
        raise Delayed(MISFIT + shorten(cause, CAUSE_CHARS), Instant(now + DELAY_MS))


def _why_misfit(call: Call) -> str | None:
    """Return why this code can't begin the call, or None. No codec covers the text, so it has no argument's value."""
    path = call["task"]
    try:
        task = import_task(path, call["backend"])
    except InvalidTask:
        return f"the last worker lacks the task {path}"
    except Exception as error:  # a module's new file may need more than the modules that this worker has loaded
        return f"the import of the task {path} raised {type(error).__name__}"

    try:
        task.using(backend=call["backend"], queue_name=call["queue"])
    except InvalidTaskBackend:
        return f"the last worker lacks the backend {call['backend']}"
    except InvalidTask:
        return f"the last worker's backend {call['backend']} lacks the queue {call['queue']}"

    if hasattr(task.func, "__signature__"):
        # Such a signature may differ from what the function accepts, and would then delay every call.
        return None
    context = [None] if task.takes_context else []
    try:
        # A decorator may add arguments, so only its own parameters count.
        inspect.signature(task.func, follow_wrapped=False).bind(*context, *call["args"], **call["kwargs"])
    except TypeError as error:
        return f"the arguments don't fit the last worker's {path}: {error}"
    return None
