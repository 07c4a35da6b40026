"""The Python names and arguments of earlier releases, which keep working. `wire/old_spellings.py` has the other kinds.

Nothing else in Loom knows them. They are added at run time, so type checkers, editors and the API reference
only see today's. docs/reference/upgrading-early-releases.md lists them all.
"""

from __future__ import annotations

import copy
import functools
import inspect
import re
import sys
import warnings
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from loom import errors
from loom.client.executions import Client
from loom.client.values.annotations import read_signature
from loom.client.workflow_ref import WorkflowRef, as_ref
from loom.kernel.calls import audit
from loom.kernel.model import heads
from loom.wire.old_spellings import rename
from loom.worker.context import Context
from loom.worker.registry import Workflow
from loom.worker.retry import DEFAULT_RETRY, NO_RETRY, Retry
from loom.worker.steps import Step
from loom.worker.this_step import this_step

PYTHON = {
    "ctx.step(step, ...)": "step(...)",
    "ctx.step(name, step, ...)": "step(...) with @loom.step(name=...)",
    "ctx.step(function, ...)": "ctx.step(name, function, ...)",
    "ctx.wait_event": "ctx.receive",
    "ctx.fence": "loom.this_step().fence",
    "ctx.idempotency_key": "loom.this_step().idempotency_key",
    "ctx.start_child(workflow, key=...)": "ctx.start_child(workflow.options(key=...))",
    "ctx.attach(close=...)": "ctx.attach(on_parent_close=...)",
    "client.start(workflow, id=...)": "client.start(workflow.options(id=...))",
    "client.send(start=workflow, queue=...)": "client.send(start=workflow.options(queue=...))",
    "loom.EventTimeout": "loom.MessageTimeout",
    "loom.errors.EventTimeout": "loom.errors.MessageTimeout",
    "loom.OwnershipLost": "loom.errors.OwnershipLost",
    "loom.step_ending": "loom.this_step().ending",
    "loom.Retry(give_up_on=...)": "loom.Retry(non_retryable=...)",
    "retry.give_up_on": "retry.non_retryable",
    "loom.Worker(threads=...)": "loom.Worker(concurrency=...)",
}
_MOVED_MODULES = {"loom.kernel.heads": heads, "loom.kernel.calls.auditing": audit}
"""The API reference of 0.2.0 shows public classes under these paths."""
OPTIONS = {"close": "on_parent_close", "idempotency_key": "key"}


def install(package: dict[str, Any]) -> None:
    """Add the old spellings to the classes, and to the globals of the package `loom`."""
    names = {"EventTimeout": errors.MessageTimeout, "OwnershipLost": errors.OwnershipLost, "step_ending": _step_ending}
    _add_to_module(package, names)
    _add_to_module(vars(errors), {"EventTimeout": errors.MessageTimeout})
    _add_attributes(
        Context,
        "ctx",
        wait_event=lambda ctx: ctx.receive,
        fence=lambda _: this_step().fence,
        idempotency_key=lambda _: this_step().idempotency_key,
    )
    _add_attributes(Retry, "retry", give_up_on=lambda retry: retry.non_retryable)
    _wrap(Context, "step", _step)
    _wrap(Context, "start_child", _start_child)
    _wrap(Context, "attach", _attach)
    _wrap(Client, "start", _start)
    _wrap(Client, "send", _send)
    _wrap(Retry, "__init__", _make_retry)
    for path, module in _MOVED_MODULES.items():
        parent, _, name = path.rpartition(".")
        setattr(sys.modules[parent], name, sys.modules.setdefault(path, module))


def install_in_worker(worker: type[Any]) -> None:
    """Add the old spellings to the class `Worker`, which `import loom` doesn't load."""
    _wrap(worker, "__init__", _make_worker)


def show_warnings() -> None:
    """Print the warnings, unless the user has chosen filters. By default, Python only prints those of `__main__`."""
    if not sys.warnoptions:
        warnings.filterwarnings("default", ".* is an old spelling of Loom", DeprecationWarning)


def _warn(old: str, new: str | None = None) -> None:
    """Warn at the nearest line that is neither Loom's nor asyncio's."""
    frame = sys._getframe()
    while frame.f_back and frame.f_globals.get("__name__", "").partition(".")[0] in ("loom", "asyncio", "importlib"):
        frame = frame.f_back
    warnings.warn_explicit(
        f"{old} is an old spelling of Loom: write {new or PYTHON[old]}",
        DeprecationWarning,
        frame.f_code.co_filename,
        frame.f_lineno,
        module=frame.f_globals.get("__name__", "<string>"),
        registry=frame.f_globals.setdefault("__warningregistry__", {}),  # so that each line warns once
    )


def _add_to_module(module: dict[str, Any], values: Mapping[str, Any]) -> None:
    read_other = module.get("__getattr__")

    def read(name: str) -> Any:
        if name not in values and read_other:
            return read_other(name)
        if name not in values:
            raise AttributeError(f"module {module['__name__']!r} has no attribute {name!r}")
        _warn(f"{module['__name__']}.{name}")
        return values[name]

    module["__getattr__"] = read


def _add_attributes(cls: Any, noun: str, **readers: Callable[[Any], Any]) -> None:
    def read(instance: Any, name: str) -> Any:
        if name not in readers:
            return object.__getattribute__(instance, name)  # raises the usual error
        _warn(f"{noun}.{name}")
        return readers[name](instance)

    cls.__getattr__ = read


def _wrap(cls: type[Any], name: str, old_form: Callable[..., Any]) -> None:
    """Pass the calls of a method to `old_form`, which gets the method first. The signature stays today's."""
    method = getattr(cls, name)

    def call(*args: Any, **kwargs: Any) -> Any:
        return old_form(method, *args, **kwargs)

    async def call_async(*args: Any, **kwargs: Any) -> Any:
        return await old_form(method, *args, **kwargs)

    setattr(cls, name, functools.wraps(method)(call_async if inspect.iscoroutinefunction(method) else call))


def _step_ending() -> str | None:
    ending = this_step().ending
    return "time-out" if ending == "timeout" else ending


def _step(method: Callable[..., Any], ctx: Context, /, *args: Any, **kwargs: Any) -> Any:
    match args:
        case [Step() as step, *rest]:
            old, name = "ctx.step(step, ...)", step.name
        case [str() as name, Step() as step, *rest]:
            old = "ctx.step(name, step, ...)"
        case [function, *rest] if callable(function):
            old = "ctx.step(function, ...)"
            name = str(getattr(function, "name", None) or getattr(function, "__name__", "step"))
            step = Step(function, name)
        case _:
            return method(ctx, *args, **kwargs)
    step = copy.copy(step)
    step.name = name
    if step.retry is DEFAULT_RETRY:  # the author may rely on a single attempt, which was the default
        step.retry = NO_RETRY
        _warn(old, f"{PYTHON[old]}, and give the step retry=None if it must not be retried")
    else:
        _warn(old)
    return ctx._commands.call_step(step, tuple(rest), kwargs)


def _start_child(method: Callable[..., Any], ctx: Context, workflow: Any, /, *args: Any, **kwargs: Any) -> Any:
    if not _are_options(workflow, args, kwargs, {"key", "queue", "timeout", "delay", "close", "scope"}):
        return method(ctx, workflow, *args, **kwargs)
    return method(ctx, _add_options(workflow, kwargs, "ctx.start_child(workflow, key=...)"), *args)


def _start(method: Callable[..., Any], client: Client, workflow: Any, /, *args: Any, **kwargs: Any) -> Any:
    options = {"id", "if_exists", "queue", "timeout", "delay", "recreate", "idempotency_key"}
    if not _are_options(workflow, args, kwargs, options):
        return method(client, workflow, *args, **kwargs)
    return method(client, _add_options(workflow, kwargs, "client.start(workflow, id=...)"), *args)


def _send(method: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    options: dict[str, Any] = {name: kwargs.pop(name) for name in ("queue", "timeout", "delay") if name in kwargs}
    if options and kwargs.get("start") is not None:
        kwargs["start"] = _add_options(kwargs["start"], options, "client.send(start=workflow, queue=...)")
    elif options:  # they had no effect without `start`
        _warn("client.send(start=workflow, queue=...)")
    return method(*args, **kwargs)


def _are_options(workflow: Any, args: tuple[Any, ...], kwargs: Mapping[str, Any], options: set[str]) -> bool:
    """Return whether the keywords are options of the start. Where they can be the workflow's arguments, they are."""
    if not kwargs or not kwargs.keys() <= options:
        return False
    if not isinstance(workflow, Workflow):
        return bool(args)  # without the function, arguments are all by position or all by name
    signature = read_signature(workflow.function)
    return _fits(signature.bind, args, {}) and not _fits(signature.bind_partial, args, kwargs)


def _fits(bind: Callable[..., Any], args: tuple[Any, ...], kwargs: Mapping[str, Any]) -> bool:
    try:
        bind(None, *args, **kwargs)
    except TypeError:
        return False
    return True


def _add_options(workflow: Any, given: Mapping[str, Any], old: str) -> WorkflowRef[..., Any]:
    """Return the workflow with these options. `old` is the form of the call, with one option as an example."""
    ref, options = as_ref(workflow), rename(given, OPTIONS, TypeError)
    if both := [name for name in options if name in ref.chosen]:
        raise TypeError(f"{', '.join(both)} is given both in options() and in the old spelling: remove the keyword")
    _warn(_name_options(old, given), _name_options(PYTHON[old], options))
    return ref.options(**options)


def _name_options(form: str, names: Iterable[str]) -> str:
    return re.sub(r"\w+=\.\.\.", ", ".join(f"{name}=..." for name in names), form)


def _attach(method: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    if "close" in kwargs:
        kwargs = rename(kwargs, {"close": "on_parent_close"}, TypeError)
        _warn("ctx.attach(close=...)")
    return method(*args, **kwargs)


def _make_retry(method: Callable[..., Any], /, *args: Any, **kwargs: Any) -> None:
    if "give_up_on" in kwargs:
        kwargs = rename(kwargs, {"give_up_on": "non_retryable"}, TypeError)
        _warn("loom.Retry(give_up_on=...)")
    method(*args, **kwargs)


def _make_worker(method: Callable[..., Any], /, *args: Any, **kwargs: Any) -> None:
    if kwargs.pop("threads", None) is not None:  # every running step has a thread
        _warn("loom.Worker(threads=...)")
    method(*args, **kwargs)
