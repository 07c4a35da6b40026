"""Finds the workflows in a module, also those under another decorator."""

from __future__ import annotations

import copy
import functools
import gc
import inspect
from collections.abc import Callable, Iterator
from types import ModuleType
from typing import Any, TypeGuard

from loom.worker.registry import Workflow

AnyWorkflow = Workflow[..., Any]


class WorkflowFinder:
    """Finds workflows in modules that are imported by now. A workflow in several modules is the same object."""

    def __init__(self) -> None:
        self._by_replacement = {id(found): workflow for found, workflow in _list_replaced()}
        self._decorated: dict[int, AnyWorkflow] = {}

    def list_workflows(self, module: ModuleType) -> list[AnyWorkflow]:
        """Return the workflows that the module defines or imports."""
        values = list(vars(module).values())
        plain = [value for value in values if _is_workflow(value)]
        wrapped = ((value, self._locate_inner(value)) for value in values if not _is_workflow(value))
        return plain + [self._decorate(inner, outer) for outer, inner in wrapped if inner and inner not in plain]

    def _locate_inner(self, value: object) -> AnyWorkflow | None:
        return _unwrap(value) or self._by_replacement.get(id(value))

    def _decorate(self, inner: AnyWorkflow, outer: Callable[..., Any]) -> AnyWorkflow:
        """Return a workflow that calls the decorator. Without it, what the decorator checks or sets would be lost."""

        @functools.wraps(inner.function)
        async def function(*args: Any, **kwargs: Any) -> Any:
            result = outer(*args, **kwargs)
            if not inspect.isawaitable(result):
                raise TypeError(f"the decorator of {inner.name} returned nothing to await: put @loom.workflow on top")
            return await result

        decorated = copy.copy(inner)
        decorated.function = function
        return self._decorated.setdefault(id(outer), decorated)


def _is_workflow(value: object) -> TypeGuard[AnyWorkflow]:
    return issubclass(type(value), Workflow)  # isinstance would evaluate lazy objects, such as Django's settings


def _unwrap(value: object) -> AnyWorkflow | None:
    """Return the workflow below decorators that use `functools.wraps`."""
    if not callable(value) or inspect.getattr_static(value, "__wrapped__", None) is None:
        return None
    try:
        inner = inspect.unwrap(value, stop=_is_workflow)
    except Exception:  # a proxy may raise anything, such as Flask's `request` outside of a request
        return None
    return inner if _is_workflow(inner) else None


def _list_replaced() -> Iterator[tuple[object, AnyWorkflow]]:
    """Yield workflows with what a decorator has put under their function's name. It may keep no link to them.

    If a module defines a name several times, its last definition comes last.
    """
    defined = ((inspect.unwrap(each.function), each) for each in filter(_is_workflow, gc.get_objects()))
    functions = ((function, each) for function, each in defined if inspect.isfunction(function))
    for function, workflow in sorted(functions, key=lambda pair: pair[0].__code__.co_firstlineno):
        found = function.__globals__.get(function.__qualname__)
        if callable(found) and not _is_workflow(found) and not _is_below(found, workflow):
            yield found, workflow


def _is_below(value: object, workflow: AnyWorkflow) -> bool:
    """Return whether the workflow was made from this function, as in `loom.workflow(function)`."""
    return value is workflow.function or value is inspect.unwrap(workflow.function)
