"""The query that lists workers."""

from __future__ import annotations

from loom.ids import Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query


@lenient_dataclass
class KnownWorker:
    """A worker that has polled a queue.

    `queue`: that queue. `owner`: the worker's name. `workflows`: for how many versions of workflows it has polled.
    `polled_at`: when it last did, in milliseconds since 1970.
    """

    queue: str
    owner: str
    workflows: int
    polled_at: Instant


@lenient_dataclass
class Workers:
    """Workers. `now`: the store's clock. `items`: the workers, by queue and name. `more`: there are further ones."""

    now: Instant
    items: tuple[KnownWorker, ...]
    more: bool


@strict_dataclass
class ListWorkers(Query[Workers]):
    """List the workers that have polled in the last ten minutes. A worker doesn't poll while all its slots are taken.

    `queue`: list only the workers of this queue. `workflow_key`: list only those that have polled for this
    `name@version`.
    """

    namespace: Namespace
    queue: str | None = None
    workflow_key: str | None = None
    limit: int = 100
