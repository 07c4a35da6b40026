"""The handler of a job with `on_failure`. It is a workflow of its own, which the store starts when the job fails."""

from __future__ import annotations

from loom.kernel.model.raw_json import RawJson

WORKFLOW_PREFIX = "on_failure:"
"""The handler's workflow is this and the job's name. It has the job's version."""

_MARK = ',"on_failure":true}'


def mark_failure(payload: RawJson) -> RawJson:
    """Return the payload of an EXECUTION_FAILED, with the worker's word that the job has a handler."""
    return RawJson(payload.removesuffix("}") + _MARK)


def is_marked(payload: RawJson) -> bool:
    """Return whether the worker that has written this failure has a handler for it."""
    return payload.endswith(_MARK)
