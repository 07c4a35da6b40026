"""The queue of a job, for starts that only know the job's name. Workers publish it with the job's description."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache

from loom.kernel import calls as c
from loom.kernel.model.heads import DEFAULT_QUEUE
from loom.kernel.model.raw_json import RawJson

QUEUE = "x-queue"
"""The member of an input schema that has the `queue` of @loom.job."""


def leaves_queue_open(call: c.Start | c.StartChild | c.StartIfAbsent) -> bool:
    """Return whether the start goes to its job's queue, if there is one. Clients default to `default`."""
    if call.code_version is not None:
        return False
    if isinstance(call, c.StartChild):
        return call.queue in (None, DEFAULT_QUEUE)
    return call.queue == DEFAULT_QUEUE


def choose_queue(known: Iterable[c.KnownWorkflow], usual: str) -> str:
    """Return the queue of the job that has these versions, in the order of ListWorkflows. Otherwise return `usual`."""
    current: dict[str, c.KnownWorkflow] = {}
    for item in known:
        current.setdefault(item.queue, item)
    if usual in current and read_queue(current[usual].input_schema) is None:
        # Another application may have a job of the same name, which must not get this start.
        return usual

    # After a deploy has renamed the queue, the description on the old queue stays.
    newest = max(current.values(), key=lambda item: item.polled_at or 0, default=None)
    if newest is None:
        return usual
    return read_queue(newest.input_schema) or usual


@lru_cache(maxsize=64)  # each start of a job reads the same schemas
def read_queue(input_schema: RawJson | None) -> str | None:
    """Return the queue in a published schema, or None if it has none."""
    schema = None if input_schema is None else input_schema.parse()
    if isinstance(schema, dict) and isinstance(queue := schema.get(QUEUE), str):
        return queue
    return None
