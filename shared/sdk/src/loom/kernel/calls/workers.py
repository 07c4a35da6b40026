"""Calls about workers and the workflows that they describe."""

from __future__ import annotations

from loom.ids import Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.raw_json import RawJson

DESCRIPTIONS_MAX = 100  # in one call, and on one page
SCHEMA_BYTES = 64 << 10


@strict_dataclass
class WorkflowDescription:
    """The description of one version of a workflow."""

    workflow: str
    code_version: str
    """The version of the workflow's code. A start without one gets the newest that its queue's workers have."""
    description: str | None = None
    """The workflow's docstring."""
    input_schema: RawJson | None = None
    """The JSON Schema of its arguments by name, of at most 64 KiB."""
    result_schema: RawJson | None = None
    """The JSON Schema of the workflow's result, of at most 64 KiB."""


@lenient_dataclass
class Described:
    """The response to descriptions, which has no members."""


@strict_dataclass
class DescribeWorkflows(Call[Described]):
    """Publish what a worker's workflows take and return. The last description of a version replaces earlier ones.

    Workers repeat this every minute. A version is only listed once a worker has polled for it.
    """

    namespace: Namespace
    queue: str
    items: tuple[WorkflowDescription, ...]
    """Up to 100 descriptions."""


@lenient_dataclass
class KnownWorkflow:
    """A version of a workflow for which workers have polled a queue."""

    workflow: str
    code_version: str
    """The version of the workflow's code. A start without one gets the newest that its queue's workers have."""
    queue: str
    polled_at: Instant | None = None
    """When a worker last polled for it, in milliseconds since 1970. It is null if that was long ago."""
    description: str | None = None
    """The workflow's docstring."""
    input_schema: RawJson | None = None
    """The JSON Schema of the workflow's arguments by name. Its member `x-positional` has their order in a list."""
    result_schema: RawJson | None = None
    """The JSON Schema of the workflow's result."""
    percent: int | None = None
    """The version's share of the starts by name, or null unless an operator has chosen."""


@lenient_dataclass
class Workflows:
    """A page of workflows."""

    now: Instant
    """The store's clock."""
    items: tuple[KnownWorkflow, ...]
    """The versions, by workflow and queue."""
    cursor: str | None


@strict_dataclass
class ListWorkflows(Query[Workflows]):
    """List the workflows of workers, with their docstrings and schemas.

    For each workflow and queue, the first item is the current version, which a start gets. A version with a share of
    the starts is next. Others follow if they have had a worker in the last ten minutes.
    A page has at most 100 items.
    """

    namespace: Namespace
    workflow: str | None = None
    """List only the workflow with this name."""
    code_version: str | None = None
    """List only this version, however old it is."""
    queue: str | None = None
    """List only the workflows of this queue."""
    cursor: str | None = None
    limit: int = 100


@lenient_dataclass
class KnownWorker:
    """A worker that has polled a queue."""

    queue: str
    """The queue that the worker has polled."""
    owner: str
    """The worker's name."""
    workflows: int
    """For how many versions of workflows the worker has polled."""
    polled_at: Instant
    """The time when the worker last polled, in milliseconds since 1970."""
    running: int = 0
    """The worker's leases in the queue. A worker that has none and hasn't polled for a minute has stopped."""
    replay: int | None = None
    """The newest replay rules that it knows, if it replays logs."""


@lenient_dataclass
class Workers:
    """Workers."""

    now: Instant
    """The store's clock."""
    items: tuple[KnownWorker, ...]
    """The workers, by queue and name."""
    more: bool
    """True if there are more workers than `items` has."""


@strict_dataclass
class ListWorkers(Query[Workers]):
    """List the workers that have polled in the last ten minutes, or run an execution. A full worker doesn't poll."""

    namespace: Namespace
    queue: str | None = None
    """List only the workers of this queue."""
    workflow_key: str | None = None
    """List only those that have polled for this `name@version`."""
    limit: int = 100
