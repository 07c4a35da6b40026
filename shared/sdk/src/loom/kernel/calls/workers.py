"""Calls about workers and the workflows that they describe."""

from __future__ import annotations

from loom.ids import Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.raw_json import RawJson

DESCRIPTIONS_MAX = 100  # in one call, and on one page
SCHEMA_BYTES = 64 << 10


@strict_dataclass
class WorkflowDescription:
    """The description of one version of a workflow.

    `description`: its docstring. `input_schema`: the JSON Schema of its arguments by name, of at most 64 KiB.
    `result_schema`: the JSON Schema of its result, of at most 64 KiB.
    """

    workflow: str
    code_version: str
    description: str | None = None
    input_schema: RawJson | None = None
    result_schema: RawJson | None = None


@lenient_dataclass
class Described:
    """The response to descriptions, which has no members."""


@strict_dataclass
class DescribeWorkflows(Call[Described]):
    """Publish what a worker's workflows take and return. The last description of a version replaces earlier ones.

    Workers repeat this every minute. A version is only listed once a worker has polled for it.

    `items`: up to 100 descriptions.
    """

    namespace: Namespace
    queue: str
    items: tuple[WorkflowDescription, ...]


@lenient_dataclass
class KnownWorkflow:
    """A version of a workflow for which workers have polled a queue.

    `polled_at`: when a worker last polled for it, in milliseconds since 1970. It is null if that was long ago.
    `percent`: its share of the starts by name, or null unless an operator has chosen.

    `description`: its docstring. `input_schema`: the JSON Schema of its arguments by name. Its member `x-positional`
    has their order in a list. `result_schema`: the JSON Schema of its result.
    """

    workflow: str
    code_version: str
    queue: str
    polled_at: Instant | None = None
    description: str | None = None
    input_schema: RawJson | None = None
    result_schema: RawJson | None = None
    percent: int | None = None


@lenient_dataclass
class Workflows:
    """A page of workflows. `items`: the versions, by workflow and queue. `now`: the store's clock."""

    now: Instant
    items: tuple[KnownWorkflow, ...]
    cursor: str | None


@strict_dataclass
class ListWorkflows(Query[Workflows]):
    """List the workflows of workers, with their docstrings and schemas.

    For each workflow and queue, the first item is the current version, which a start gets. A version with a share of
    the starts is next. Others follow if they have had a worker in the last ten minutes.
    A page has at most 100 items.

    `workflow`: list only the workflow with this name. `code_version`: list only this version, however old it is.
    `queue`: list only the workflows of this queue.
    """

    namespace: Namespace
    workflow: str | None = None
    code_version: str | None = None
    queue: str | None = None
    cursor: str | None = None
    limit: int = 100


@lenient_dataclass
class KnownWorker:
    """A worker that has polled a queue.

    `queue`: that queue. `owner`: the worker's name. `workflows`: for how many versions of workflows it has polled.
    `polled_at`: when it last did, in milliseconds since 1970. `running`: how many leases it holds in the
    queue. A worker that runs none and hasn't polled for a minute has stopped. `replay`: the newest replay rules that it
    knows, if it replays logs.
    """

    queue: str
    owner: str
    workflows: int
    polled_at: Instant
    running: int = 0
    replay: int | None = None


@lenient_dataclass
class Workers:
    """Workers. `now`: the store's clock. `items`: the workers, by queue and name. `more`: there are further ones."""

    now: Instant
    items: tuple[KnownWorker, ...]
    more: bool


@strict_dataclass
class ListWorkers(Query[Workers]):
    """List the workers that have polled in the last ten minutes, or run an execution. A full worker doesn't poll.

    `queue`: list only the workers of this queue. `workflow_key`: list only those that have polled for this
    `name@version`.
    """

    namespace: Namespace
    queue: str | None = None
    workflow_key: str | None = None
    limit: int = 100
