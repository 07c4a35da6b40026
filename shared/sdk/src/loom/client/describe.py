"""The state of an execution for a status page, with Python values."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from loom.client.values.converter import Converter
from loom.client.values.storage import Values
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson


@dataclass(frozen=True, slots=True, kw_only=True)
class Description:
    """The response of `loom.describe` and `Client.describe`: `print(job.state, job.progress)`.

    - `state`: `completed`, `failed`, `cancelled`, `blocked`, `retrying`, `running`, `waiting`, `scheduled` or `queued`
    - `progress`: the value of `ctx.set_status`, or else the last value that a running step has reported
    - `error`: the type and message of the last failure. It stays during the next attempt, until the step succeeds
    - `attempt`: the number of the latest attempt that has begun, from 1
    - `result`: the result of a completed execution
    """

    state: c.State
    progress: Any = None
    error: str | None = None
    attempt: int | None = None
    result: Any = None


async def read_description(found: c.ExecutionDescription, values: Values, converter: Converter, id: str) -> Description:
    """Return the description with its values decoded. Raises ValueError without the workers' codec."""
    progress = None
    if found.progress is not None and found.reported_by is not None:
        [progress] = values.read_reports(RawJson(f"[{found.progress}]")).parse()
    elif found.progress is not None:
        progress = converter.unpack(found.progress.parse(), None, Any, f"the status of {id}")

    result = None
    if found.result is not None:
        form = (await values.read(found.result)).parse()
        if form is not None:  # a result that couldn't be stored is null, too, and must not break a status page
            types = None if found.types is None else await values.read(found.types)
            result = converter.unpack(form, types, Any, f"the result of {id}")
    return Description(state=found.state, progress=progress, error=found.error, attempt=found.attempt, result=result)
