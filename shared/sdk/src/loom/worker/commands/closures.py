"""The variables of the further functions that a step's function calls.

The step shares these with the workflow. With copies, it would miss a token that a callback refreshes, and a function
would no longer be itself. So the execution blocks where a loop would give one step the item of another.

Cells can't be hashed, so a set of cells holds their ids.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cache, partial
from types import CellType, FunctionType
from typing import Any

from loom.worker.mistakes.findings import Findings, Mistake
from loom.worker.mistakes.own_code import make_location

DELETED = object()

_CACHED = type(cache(len))

_CHANGED = (
    "the workflow has changed `{name}` while step '{step}' is open, so the function '{function}' would give that step "
    "the new value: if the step needs the latest value, put `{name}` into a dict, and otherwise define "
    "'{function}' right before the step's call, with the parameter `{name}={name}`"
)


@dataclass(slots=True, kw_only=True, eq=False)
class _Variable:
    """A variable that `function` reads. `steps` are the names of the open steps that reach it, by their futures."""

    name: str
    function: FunctionType
    cell: CellType
    value: object  # at the first call of these steps
    steps: dict[asyncio.Future[Any], str] = field(default_factory=dict)
    tasks: set[int] = field(default_factory=set)  # the ids of those that have called these steps
    has_changed: bool = False


class SharedVariables:
    """The variables that the open steps of one run share with the workflow.

    Each call only causes a check at the next wait, so a wait doesn't take longer with more open steps.
    """

    def __init__(self) -> None:
        self._open: dict[int, _Variable] = {}  # by the id of the cell
        self._due: list[_Variable] = []

    def add(self, function: FunctionType, cells: Mapping[str, CellType], step: str, end: asyncio.Future[Any]) -> None:
        """Remember that a new step reads these variables through this function, until `end` is done."""
        for name, cell in cells.items():
            if id(cell) not in self._open:
                self._open[id(cell)] = _Variable(name=name, function=function, cell=cell, value=read_cell(cell))
            variable = self._open[id(cell)]
            if all(each.done() for each in variable.steps):
                # The workflow may have cancelled a step just now, whose callback has yet to run.
                variable.value = read_cell(cell)
                variable.tasks.clear()
                variable.has_changed = False
            variable.tasks.add(id(asyncio.current_task()))
            # A later pass may bring the first value back before the function waits.
            variable.has_changed |= not _is_same(read_cell(cell), variable.value)
            if end not in variable.steps:
                variable.steps[end] = step
                end.add_done_callback(partial(self._remove, variable))
                self._due.append(variable)

    def _remove(self, variable: _Variable, end: asyncio.Future[Any]) -> None:
        del variable.steps[end]
        if not variable.steps:
            del self._open[id(variable.cell)]

    def check(self, findings: Findings) -> None:
        """Call this when the function waits, before its new steps begin."""
        while self._due:
            variable = self._due.pop()
            variable.has_changed |= not _is_same(read_cell(variable.cell), variable.value)
            if not variable.steps or not variable.has_changed:
                continue
            if len(variable.tasks) > 1:
                # This is no item of a loop. Several tasks share it on purpose, like a counter or a token.
                continue
            code = variable.function.__code__
            text = _CHANGED.format(name=variable.name, step=next(iter(variable.steps.values())), function=code.co_name)
            if findings.report(Mistake(text), make_location(code, code.co_firstlineno)):
                # Attempts that have begun go on in a blocked execution.
                variable.cell.cell_contents = variable.value


def _is_same(new: Any, old: Any) -> bool:
    """Return whether a step can't tell the values apart. A loop may make the same text or function in each pass."""
    if type(new) is not type(old):
        return False
    if type(new) in (str, int, float):
        return bool(new == old)
    if type(new) is FunctionType:
        return new.__code__ is old.__code__ and _list_bindings(new) == _list_bindings(old)
    return new is old


def _list_bindings(function: FunctionType) -> list[int]:
    return [id(each) for each in (*(function.__closure__ or ()), *_list_defaults(function))]


def _list_defaults(function: FunctionType) -> tuple[object, ...]:
    return (*(function.__defaults__ or ()), *(function.__kwdefaults__ or {}).values())


def read_cell(cell: CellType) -> object:
    """Return the value of a variable, or DELETED if it has none."""
    try:
        return cell.cell_contents
    except ValueError:  # not assigned yet, or deleted like the `error` of an `except` clause
        return DELETED


def list_cells(function: object) -> dict[str, CellType]:
    """Return the variables that a function shares with the functions around it, by their names."""
    if type(function) is not FunctionType:
        return {}
    return dict(zip(function.__code__.co_freevars, function.__closure__ or (), strict=True))


def list_further(root: object) -> list[FunctionType]:
    """Return the functions that `root` reaches through variables, defaults and `partial`. It may reach itself."""
    found: dict[int, object] = {}
    waiting = list(_list_parts(root))
    while waiting:
        value = waiting.pop()
        if id(value) not in found:
            found[id(value)] = value
            waiting.extend(_list_parts(value))
    return [each for each in found.values() if type(each) is FunctionType]


def _list_parts(value: Any) -> Iterable[object]:
    # `isinstance` would ask a lazy object for its `__class__`, and Django's then loads its value.
    if type(value) is partial:
        return (value.func, *value.args, *value.keywords.values())
    if type(value) is FunctionType:
        return (*map(read_cell, value.__closure__ or ()), *_list_defaults(value))
    if type(value) is _CACHED:
        return (value.__wrapped__,)
    return ()
