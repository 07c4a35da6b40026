"""References to workflows: what a program needs to start one, even if it doesn't have the function."""

from __future__ import annotations

import copy
import inspect
from collections.abc import Awaitable, Callable, Collection, Iterable, Sequence
from datetime import date, datetime
from typing import Any, ClassVar, Generic, Literal, ParamSpec, Self, TypedDict, TypeVar, Unpack, overload

from loom.client.open_writes import watch_sessions
from loom.client.tags import read_tags
from loom.client.values.annotations import read_signature
from loom.client.values.converter import Converter, Packed
from loom.clock import Duration, ms_left, read_time
from loom.errors import Invalid
from loom.flow import explain_missing_group
from loom.ids import Incarnation
from loom.kernel.calls import StartIfAbsent
from loom.kernel.store.validation import GROUP, PRIORITY
from loom.misuse import as_misuse, misuse

P = ParamSpec("P")
R = TypeVar("R")

Close = Literal["terminate", "cancel", "abandon"]
Scope = Literal["run", "chain"]


class StartOptions(TypedDict, total=False):
    """The keyword arguments of `order.options(id="order-17")`. `WorkflowRef.options` explains each option."""

    id: str
    key: str
    queue: str | None
    delay: Duration | datetime
    timeout: Duration
    if_exists: Literal["raise", "return", "again", "replace"]
    debounce: Duration
    debounce_max: Duration
    recreate: bool
    subject: str | None
    group: str | None
    priority: int | None
    tags: Iterable[str]
    inherit_tags: bool
    label: str | None
    connection: object
    on_parent_close: Close
    scope: Scope
    undo: Callable[..., Any] | None


class WorkflowRef(Generic[P, R]):
    """A workflow's name and version, with the result's type and the start options.

    Without a `version`, an execution gets the version that `loom rollout` has set, or else the newest one.
    """

    follows_rollout = False
    _definition: Callable[..., Any] | None = None  # the workflow function, if this program has it

    # `import loom` has `enqueuing.py` set these. That module needs the client, whose methods take a WorkflowRef.
    _enqueue: ClassVar[Callable[[Any, tuple[Any, ...], dict[str, Any]], str]]
    _aenqueue: ClassVar[Callable[[Any, tuple[Any, ...], dict[str, Any]], Awaitable[str]]]
    _is_job = False
    _queue: str | None = None  # that of @loom.job
    _subject_from: Incarnation | None = None  # this and the next are the members of `Start`, which `inherit` sets
    _inherits_group = False

    def __init__(self, name: str, version: str | None, result_type: Any = Any, *, is_exact: bool = False) -> None:
        self.name = name
        self.version = version
        self._result_type = result_type
        self.is_exact = is_exact  # the caller named this version, so an existing child must have it
        self.chosen = StartOptions()
        watch_sessions()  # `enqueue` must know what a session has written before the call

    @property
    def result_type(self) -> Any:
        """The type to which the result is converted."""
        return self._result_type

    def options(self, **options: Unpack[StartOptions]) -> Self:
        """Return the same workflow with start options.

            await client.start(order.options(id="order-17", delay=60), cart)
            await ctx.start_child(quote.options(key="quote"), item)

        - `queue`: where workers look for the execution. A child's default is the parent's queue
        - `delay`: how long to wait before the execution begins, in seconds or as a timedelta. Or the time at which it
          begins, as a datetime with a time zone. A time in the past means at once
        - `timeout`: how long the execution may take, in seconds or as a timedelta. It includes the `delay`, and Loom
          refuses a start whose timeout isn't longer than that
        - `key`: an idempotency key for the start. A second start with the same key returns the first execution
        - `group`: the execution's group, for example a tenant. The groups of a queue take turns, and may have limits
        - `priority`: from -100 to 100, by default 0. Higher priorities go first. Children inherit group and priority
        - `tags`: texts by which you can list and cancel the execution, such as `["customer:7"]`

        Only for `client.start` and `enqueue`:

        - `id`: the execution's id, such as `order-17` or `order:17`, by default random
        - `if_exists`: what to do if an execution of this workflow has the id. `raise`, the default, raises
          AlreadyExists. `return` returns that execution. `again` returns an open run, and otherwise starts a new run.
          If the open run is a job with different arguments, `again` raises AlreadyExists. `replace` cancels an open
          run, and starts a new run after the cleanup. `again` also works in `client.send(..., start=...)`
        - `debounce`: merge the starts of an `id`. With `debounce=30`, a single run begins 30 seconds after the last
          start, with the last arguments. Starts during that run are merged into the next run. `debounce_max`: the
          longest wait after the first start
        - `recreate`: reuse the id of a deleted execution. This option also works in `client.send(..., start=...)`
        - `subject`: whose data the execution contains, for example a customer. Children inherit the subject. A
          `KeyedCodec` chooses the encryption key by the subject

        Only for `enqueue`:

        - `connection`: start the execution if, and only if, the transaction of this connection commits. Pass a session
          or connection of SQLAlchemy, or a connection of psycopg, psycopg2, asyncpg or Django. With `None`, the
          execution starts even though a session has uncommitted writes

        Only for children:

        - `on_parent_close`: whether to `cancel`, `terminate` or `abandon` a child that still runs when
          the parent ends. Without it the child is cancelled, but a return blocks if you have never awaited the child
        - `scope`: when `on_parent_close` applies. With `chain`, the default, the child survives the parent's
          `continue_as_new`. With `run`, the end of the run that started the child counts as the parent's end
        - `inherit_tags`: also give the child the tags with which its parent was started, but not those of `ctx.tag`
        - `label`: a text beside the child's name in the parent's timeline
        - `undo`: only for `ctx.run_child`. A step that reverses the completed child if the parent fails or is
          cancelled. Loom fills the undo's parameters as for a step. In a loop, put each round into `ctx.saga()`
        """
        _check_flow(options.get("group"), options.get("priority"))
        if isinstance(delay := options.get("delay"), date):
            read_time(delay, "delay")
        if "tags" in options:
            options["tags"] = read_tags(options["tags"])
        if "inherit_tags" in options and not isinstance(options["inherit_tags"], bool):
            raise TypeError("inherit_tags must be True or False: to pass on only some tags, write tags=[...]")
        if not isinstance(label := options.get("label"), str | None):
            raise TypeError(f"the label of a child must be a text, not {type(label).__name__}: use an f-string")
        changed = copy.copy(self)
        changed.chosen = {**self.chosen, **options}
        return changed

    def enqueue(self, /, *args: P.args, **kwargs: P.kwargs) -> str:
        """Start an execution without a client, and return its id: `id = send_mail.enqueue("ada@example.com")`.

        In a step, the start goes to the worker's Loom, with the worker's namespace and codec. Elsewhere it goes to the
        first of: the test kit, Django's client, the client of `loom.use_client`, a worker of this process, and
        `loom.Client()`. The options are those of `client.start`, but `queue=None` means the queue `default`.

        In a job or step, the new execution inherits the `subject` and the `group`, unless you set them, even to None.

        With the option `connection`, inside Django's `atomic`, and in a function with a `transaction`, the execution
        only starts if the transaction commits. No other transaction counts.

        Raises the errors of `client.start`, and TypeError for a missing or unknown argument or in a workflow function.
        Raises RuntimeError in a test without a Loom, or if this process has workers on different Looms or namespaces.
        Without `connection`, raises ValueError while the caller's session of SQLAlchemy has uncommitted writes.
        """
        return self._enqueue(args, kwargs)

    async def aenqueue(self, /, *args: P.args, **kwargs: P.kwargs) -> str:
        """Do as `enqueue` does, in async code: `id = await send_mail.options(delay=60).aenqueue("ada@example.com")`."""
        return await self._aenqueue(args, kwargs)

    def read_options(self, *allowed: str) -> StartOptions:
        """Return the chosen options, and a job's own queue. Raises TypeError for an option that isn't allowed here."""
        if "undo" in self.chosen:
            raise TypeError(f"{self.name} can't be started here with an undo: use `await ctx.run_child(...)`")
        if "connection" in self.chosen:
            raise TypeError(f"{self.name} can't be started here with a connection: use `enqueue` or `aenqueue`")
        if "id" in self.chosen and "inherit_tags" in allowed:
            raise TypeError(
                f"{self.name} can't be started here with id, because Loom chooses a child's id: give the child a key, "
                "a tag by which clients find it, or a group that runs one at a time "
                "(see `loom docs workflows/child-names`)"
            )
        if wrong := [name for name in self.chosen if name not in allowed]:
            raise TypeError(f"{self.name} can't be started here with {', '.join(wrong)}: use {', '.join(allowed)}")
        if self._queue is not None:
            return {**self.chosen, "queue": self._queue}
        return self.chosen

    def _needs_group(self) -> bool:
        """Return whether the workflow's limits would have no effect on an execution without a group."""
        return False

    def _limits_open(self) -> bool:
        """Return whether the workflow limits the open executions of each group."""
        return False

    def _count_held_ms(self) -> int:
        """Return for how long a block has held this start back."""
        return 0

    def _check_group(self) -> None:
        if self.chosen.get("group") is None and self._needs_group():
            raise as_misuse(Invalid(explain_missing_group(self.name)))  # in a step, a retry wouldn't help

    def arrange_input(self, args: Sequence[Any], kwargs: dict[str, Any]) -> list[Any] | dict[str, Any]:
        """Return the arguments as a list or as a dict.

        Raises TypeError if they are given both by position and by name, and nothing says which parameters are which.
        """
        if args and kwargs:
            raise TypeError(f"pass all arguments of {self.name} by position, or all by name")
        return kwargs or list(args)

    def check_arguments(self, args: Sequence[Any], kwargs: dict[str, Any], whose: str = "the schedule's") -> None:
        """Raise TypeError if this program has the workflow's function, and it can't be called with these arguments."""
        try:
            if self._definition is not None:
                read_signature(self._definition).bind(None, *args, **kwargs)
        except TypeError as error:
            raise TypeError(f"{whose} arguments don't fit {self.name}: {error}") from None

    def pack_input(
        self, arguments: list[Any] | dict[str, Any], converter: Converter, keywords: Collection[str] = ()
    ) -> Packed:
        """Return the input for arranged arguments. Raises UnsupportedValue if one wouldn't arrive whole.

        `keywords`: the arguments that the caller has passed by name.
        """
        subject = f"the arguments of {self.name}"
        return converter.pack_input(arguments, subject, self._definition, keywords, is_job=self._is_job)

    def describe_start(
        self, args: Sequence[Any], converter: Converter, queue: str | None = None, kwargs: dict[str, Any] | None = None
    ) -> StartIfAbsent:
        """Return the start for a schedule, or for a message without a receiver. `queue`: that option's default."""
        options = self.read_options(
            "queue", "delay", "timeout", "if_exists", "recreate", "subject", "group", "priority", "tags"
        )
        if options.get("if_exists", "return") not in ("return", "again"):
            raise TypeError(f'a message can\'t start {self.name} with if_exists="{options["if_exists"]}": use "again"')
        input = self.pack_input(self.arrange_input(args, kwargs or {}), converter, kwargs or ())
        return StartIfAbsent(
            workflow=self.name,
            code_version=self.version,
            follows_rollout=self.follows_rollout,
            queue=options.get("queue", queue),
            input=input.json,
            types=input.types,
            if_exists="again" if options.get("if_exists") == "again" else None,
            recreate=options.get("recreate", False),
            **split_delay(options.get("delay")),
            timeout_ms=ms_left(options.get("timeout")),
            subject=options.get("subject"),
            group=options.get("group"),
            priority=options.get("priority"),
            tags=tuple(options.get("tags", ())),
        )

    def read_result_type(self, converter: Converter) -> Any:
        """Return the type of the result, as the replay rules of this converter read it."""
        return self.result_type if self._definition is None else converter.read_result_type(self._definition)


def split_delay(delay: Duration | datetime | None) -> dict[str, Any]:
    """Return the members of a start for the option `delay`."""
    if isinstance(delay, date):
        return {"delay_ms": None, "begins_at": max(read_time(delay, "delay"), 0)}
    return {"delay_ms": ms_left(delay)}


def _check_flow(group: object, priority: object) -> None:
    """Raise TypeError or ValueError at once, since an outbox or a workflow makes its call much later."""
    if not isinstance(group, str | None):
        raise TypeError(f"the group must be a text, not {group!r}: convert it with str()")
    if not isinstance(priority, int | None) or isinstance(priority, bool):
        raise TypeError(f"the priority must be a whole number, not {priority!r}")
    if group is not None and (rule := GROUP.why_not(group)):
        raise misuse(f"the group {rule}")
    if priority is not None and (rule := PRIORITY.why_not(priority)):
        raise misuse(f"the priority {rule}")


@overload
def workflow_ref(key: str) -> WorkflowRef[..., Any]: ...
@overload
def workflow_ref(key: str, *, type: type[R]) -> WorkflowRef[..., R]: ...
def workflow_ref(key: str, *, type: Any = Any) -> WorkflowRef[..., Any]:
    """Return a workflow by name, for programs that can't import the function.

        order = loom.workflow_ref("order", type=Receipt)
        receipt = await (await client.start(order.options(id="order-17"), cart)).result()

    `key`: `name@version`, or only the name for the current version. `type`: the type of the result.
    Without `type`, the result stays plain JSON.
    """
    name, _, version = key.partition("@")
    return WorkflowRef(name, version or None, type, is_exact=bool(version))


def as_ref(workflow: WorkflowRef[P, R] | str) -> WorkflowRef[..., Any]:
    """Return `workflow`, or a reference to the one with this name. Raises TypeError for anything else."""
    if isinstance(workflow, WorkflowRef):
        return workflow
    if isinstance(workflow, str):
        return workflow_ref(workflow)
    raise TypeError(_why_no_workflow(workflow))


def explain_method(name: str) -> str:
    """Return the message for a workflow that is a method."""
    return f"the workflow {name} doesn't run, because it is a method: move it out of its class"


def _why_no_workflow(given: object) -> str:
    name = getattr(given, "__name__", None) or f"{given!r:.60}"
    if isinstance(getattr(given, "__func__", None), WorkflowRef):  # below `@classmethod`
        return explain_method(name)
    if hasattr(given, "plain"):
        return f"{name} is a step, not a workflow: write a @loom.workflow with `await {name}(...)`, and start that"
    if inspect.isawaitable(given):
        return f"{name} was already called: pass the workflow and then its arguments, as in `start(order, cart)`"
    return f"{name} is not a workflow: pass a function with @loom.workflow, or its name"
