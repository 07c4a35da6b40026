"""Queries that list and count executions."""

from __future__ import annotations

from loom.ids import Incarnation, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.records import Meta


@lenient_dataclass
class Executions:
    """`metas` has an entry for each item, or null if it has none. The `meta` itself needs `include_meta`.

    `children`: with `with_children`, up to four children of each item, those that failed or haven't ended first.
    """

    items: tuple[Head, ...]
    cursor: str | None
    metas: tuple[Meta | None, ...] = ()
    children: tuple[Head, ...] = ()


@strict_dataclass
class ListExecutions(Query[Executions]):
    """List executions, newest first. Without `statuses` you get all of them.

    With `statuses` and without `id_prefix`, runs that a rerun has replaced are left out.

    `name`, `tags` and `states` filter by the texts of their owners' metas: the same name, all of these tags, one of
    these states. `with_meta`: list only executions that have a meta. `include_meta`: return the values of the
    metas, too. A page then ends early if they are large.

    `roots`: list only executions that no other one has started. `parent`: list only those that the run with this
    incarnation has started. `blocked`: list only those that wait for an operator. `rerun_of`: list only reruns and
    forks of the run with this id. `with_children`: also return some children of each item.
    `code_version`: list only executions with this version. Pages may then be short or empty.

    To get the next page, send the `cursor` of the last response. The last page has none. If you combine other filters
    with `roots`, `parent`, `blocked`, `group`, `rerun_of` or a time of the start, earlier pages may be short or empty.
    """

    namespace: Namespace
    statuses: tuple[Status, ...] | None = None
    workflow: str | None = None
    id_prefix: str | None = None
    ended_before: Instant | None = None
    name: str | None = None
    tags: tuple[str, ...] = ()
    states: tuple[str, ...] | None = None
    with_meta: bool = False
    include_meta: bool | None = None
    cursor: str | None = None
    limit: int = 100
    group: str | None = None
    started_since: Instant | None = None
    started_before: Instant | None = None
    roots: bool = False
    parent: Incarnation | None = None
    blocked: bool = False
    rerun_of: str | None = None
    with_children: bool = False
    code_version: str | None = None

    @property
    def filters_metas(self) -> bool:
        """Whether only executions with a meta can match."""
        return self.with_meta or self.name is not None or bool(self.tags) or self.states is not None


@lenient_dataclass
class Counts:
    """The number of executions in each status, up to 1,000. `more`: the statuses that have even more."""

    counts: dict[str, int]
    more: tuple[str, ...] = ()


@strict_dataclass
class CountExecutions(Query[Counts]):
    """Count the executions in each status, without runs that a rerun has replaced.

    The call takes as long in a large store as in a small one.
    """

    namespace: Namespace


@lenient_dataclass
class Namespaces:
    items: tuple[Namespace, ...]
    missing_shards: tuple[str, ...] = ()


@strict_dataclass
class ListNamespaces(Query[Namespaces]):
    """List the namespaces in which an execution was ever started."""

    partial: bool = False
