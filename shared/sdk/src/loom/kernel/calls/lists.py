"""Queries that list, search and count executions."""

from __future__ import annotations

from loom.ids import Incarnation, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import RawJson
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
    incarnation has started, or has kept in a rerun. `blocked`: list only those that wait for an operator.
    `rerun_of`: list only reruns and forks of the run with this id.
    `with_children`: also return some children of each item.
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
class ListedInput:
    """The input of an execution.

    `input`: the input as it is stored. `cursor`: the cursor with which a search goes on after this execution.
    """

    input: RawJson
    cursor: str


@lenient_dataclass
class InputSearch:
    """The executions that a search has found, and how far the search has looked.

    `items`: the matches, newest first. `metas`: the meta of each item, or null if the item has none.
    `cursor`: pass it to search older executions. It is null if there are none.
    `searched`: the number of executions that the search has looked at, with the skipped ones.
    `oldest_at`: the start of the last of these, in milliseconds since 1970.
    `large`: the number of inputs that were skipped because they are stored apart from their event logs.
    `coded`: the number of inputs that were skipped because they went through a codec.
    `inputs`: the input of each item, but only if the call had no `text`.
    """

    items: tuple[Head, ...] = ()
    metas: tuple[Meta | None, ...] = ()
    cursor: str | None = None
    searched: int = 0
    oldest_at: Instant | None = None
    large: int = 0
    coded: int = 0
    inputs: tuple[ListedInput, ...] = ()


@strict_dataclass
class SearchInputs(Query[InputSearch]):
    """Find executions by a text in their input, newest first. The filters are those of the list of executions.

    No index helps, so a call looks at up to 1,000 executions with 4 MiB of inputs. To go on, send the `cursor` of the
    response. A response may have a cursor and no match.

    `text`: a part of a string, a key or a number in the input, in upper or lower case. Without `text`, every execution
    matches and comes with its input, so that a client with a codec can search.
    `cause`: search only the failures of this group. `limit`: the most matches in the response.
    """

    namespace: Namespace
    text: str | None = None
    statuses: tuple[Status, ...] | None = None
    workflow: str | None = None
    code_version: str | None = None
    id_prefix: str | None = None
    tags: tuple[str, ...] = ()
    group: str | None = None
    started_since: Instant | None = None
    started_before: Instant | None = None
    roots: bool = False
    parent: Incarnation | None = None
    blocked: bool = False
    cause: str | None = None
    cursor: str | None = None
    limit: int = 100


@lenient_dataclass
class Origin:
    """An error. Texts that aren't known are empty.

    `place` reads `orders.py:42 in charge`, and `source` is that line. `through`: the names of the children and the step
    that passed the error on, the outermost first.
    """

    error: str
    message: str = ""
    place: str = ""
    source: str = ""
    through: tuple[str, ...] = ()


@lenient_dataclass
class Excerpt:
    """The beginning of a run's input, and the run's error.

    `beginning`: up to 200 characters of the input's JSON. It is empty if the input `is_large` or `is_coded`.
    `is_large`: the input is stored apart from the event log. `is_coded`: the input went through a codec.
    `origin`: the error of a run that is blocked, has failed or has timed out, unless a rerun has replaced the run.
    """

    incarnation: Incarnation
    beginning: str = ""
    is_large: bool = False
    is_coded: bool = False
    origin: Origin | None = None


@lenient_dataclass
class Excerpts:
    """`items`: an excerpt for each of the runs that the namespace has, newest first."""

    items: tuple[Excerpt, ...]


@strict_dataclass
class ReadExcerpts(Query[Excerpts]):
    """Read what tells the runs in a list apart: the beginning of each input, and each error.

    `incarnations`: the runs, at most 1,000.
    """

    namespace: Namespace
    incarnations: tuple[Incarnation, ...]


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
