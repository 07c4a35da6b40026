"""The functions that a function reaches through its variables, its defaults or a `partial`, and copies of them.

Cells can't be hashed, so a set of cells holds their ids.
"""

from __future__ import annotations

from collections.abc import Iterable, Set
from functools import partial, update_wrapper
from types import CellType, FunctionType
from typing import Any

DELETED = object()


def read_cell(cell: CellType) -> object:
    """Return the value of a variable, or DELETED if it has none."""
    try:
        return cell.cell_contents
    except ValueError:  # not assigned yet, or deleted like the `error` of an `except` clause
        return DELETED


def list_cells(function: FunctionType) -> dict[str, CellType]:
    """Return the variables that the function shares with the functions around it, by their names."""
    return dict(zip(function.__code__.co_freevars, function.__closure__ or (), strict=True))


def list_functions(root: object) -> list[FunctionType]:
    """Return all functions that this value reaches. If it is a function, it is the first of them."""
    found: dict[int, object] = {}
    waiting = [root]
    while waiting:
        value = waiting.pop()
        if id(value) not in found:
            found[id(value)] = value
            waiting.extend(_list_parts(value))
    return [each for each in found.values() if type(each) is FunctionType]


def _list_parts(value: object) -> Iterable[object]:
    # `isinstance` would ask a lazy object for its `__class__`, and Django's then loads its value.
    if type(value) is partial:
        return (value.func, *value.args, *value.keywords.values())
    if type(value) is FunctionType:
        cells = map(read_cell, value.__closure__ or ())
        return (*cells, *(value.__defaults__ or ()), *(value.__kwdefaults__ or {}).values())
    return ()


def replace_cells(old: FunctionType, cells: Iterable[CellType]) -> FunctionType:
    """Return the same function with other variables. Both share their attributes."""
    new = FunctionType(old.__code__, old.__globals__, None, old.__defaults__, tuple(cells))
    new.__kwdefaults__ = old.__kwdefaults__
    update_wrapper(new, old, updated=())
    new.__dict__ = old.__dict__
    return new


class Copier:
    """Copies functions, so that they keep today's values of the `frozen` cells. They still share all other values.

    A cell that leads to such a function is copied as well, unless it is among the `shared` ones.
    """

    def __init__(self, *, frozen: Set[int], shared: Set[int]) -> None:
        self._frozen = frozen
        self._shared = shared
        self._copies: dict[int, FunctionType] = {}  # a function may call itself

    def copy(self, value: Any) -> Any:
        """Return a copy of a function or a `partial`, or the value itself if it reaches no frozen cell."""
        if not self._reaches_frozen(value):
            return value
        if type(value) is partial:
            return self._copy_partial(value)
        return self._copies.get(id(value)) or self._copy_function(value)

    def _copy_partial(self, old: partial[Any]) -> partial[Any]:
        new = partial(self.copy(old.func), *map(self.copy, old.args), **self._copy_named(old.keywords))
        new.__dict__ = old.__dict__
        return new

    def _copy_function(self, old: FunctionType) -> FunctionType:
        old_cells = old.__closure__ or ()
        new_cells = [CellType() if self._needs_copy(cell) else cell for cell in old_cells]
        new = replace_cells(old, new_cells)
        self._copies[id(old)] = new
        for old_cell, new_cell in zip(old_cells, new_cells, strict=True):
            if new_cell is not old_cell:
                new_cell.cell_contents = self.copy(old_cell.cell_contents)
        if old.__defaults__:
            new.__defaults__ = tuple(map(self.copy, old.__defaults__))
        if old.__kwdefaults__:
            new.__kwdefaults__ = self._copy_named(old.__kwdefaults__)
        return new

    def _copy_named(self, values: dict[str, Any]) -> dict[str, Any]:
        return {name: self.copy(value) for name, value in values.items()}

    def _needs_copy(self, cell: CellType) -> bool:
        if id(cell) in self._shared:
            return False
        return id(cell) in self._frozen or self._reaches_frozen(read_cell(cell))

    def _reaches_frozen(self, value: object) -> bool:
        return any(id(cell) in self._frozen for each in list_functions(value) for cell in each.__closure__ or ())
