"""Definitions as the source has them.

At run time, attributes have no docstrings, and annotations and the order of members depend on the version of Python.
"""

from __future__ import annotations

import ast
import copy
import inspect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from importlib.util import find_spec
from pathlib import Path
from pkgutil import resolve_name

Function = ast.FunctionDef | ast.AsyncFunctionDef


@dataclass(frozen=True, slots=True)
class Definition:
    """A class, function or assignment, with its docstring or an empty text."""

    node: ast.stmt
    docstring: str


@cache
def find_definition(module: str, name: str) -> Definition:
    """Return the definition of a name that the module defines or imports."""
    if origin := _locate_origin(module, name):
        return find_definition(origin, name)
    found = dict(_list_definitions(_parse(module)))[name]
    return Definition(_AliasExpander(module).visit(copy.deepcopy(found.node)), found.docstring)


def find_class(cls: type) -> Definition:
    """Return the definition of a class at the top level of its module."""
    return find_definition(cls.__module__, cls.__name__)


def read_own_members(cls: type) -> dict[str, Definition]:
    """Return what the class defines, and what its constructor assigns, in the order of the source."""
    members = dict(_list_definitions([node for node in find_class(cls).node.body if not _is_setter(node)]))
    assigned = _list_definitions(members["__init__"].node.body) if "__init__" in members else ()
    return members | {name[5:]: each for name, each in assigned if name[:5] == "self." and name[5:] not in members}


def _is_setter(node: ast.stmt) -> bool:
    """The getter of a property has its type and its docstring."""
    return any(ast.unparse(each).endswith(".setter") for each in getattr(node, "decorator_list", ()))


def list_own_bases(cls: type) -> list[type]:
    """Return the class and those of its bases that are Loom's, in the order in which Python looks for a member."""
    return [base for base in cls.__mro__ if base.__module__.startswith("loom")]


class _AliasExpander(ast.NodeTransformer):
    """Replaces each alias of a type by its value, because readers can't import the alias."""

    def __init__(self, module: str) -> None:
        self._module = module

    def visit_Name(self, node: ast.Name) -> ast.expr:
        return _locate_alias(self._module, node.id) or node

    def visit_Attribute(self, node: ast.Attribute) -> ast.expr:
        """Leave out the name of a module of Loom: `c.Sent` becomes `Sent`."""
        path = _read_imports(self._module).get(ast.unparse(node.value))
        if path is None or not inspect.ismodule(resolve_name(path)):
            return node
        return _locate_alias(path, node.attr) or ast.Name(node.attr)


@cache
def _locate_alias(module: str, name: str) -> ast.expr | None:
    """Return the union or subscripted type that has this name in the module, or None."""
    if origin := _locate_origin(module, name):
        return _locate_alias(origin, name)
    match dict(_list_definitions(_parse(module))).get(name):
        case Definition(ast.Assign(value=ast.Subscript() | ast.BinOp(op=ast.BitOr()) as value)):
            return value
    return None


def _locate_origin(module: str, name: str) -> str | None:
    """Return the module of Loom from which this one imports the name, or None."""
    path = _read_imports(module).get(name)
    return path and path.rpartition(".")[0]


@cache
def _read_imports(module: str) -> dict[str, str]:
    """Return the full path of each name that the module imports from Loom."""
    paths = {}
    for statement in _parse(module):
        if isinstance(statement, ast.ImportFrom) and statement.module.startswith("loom"):
            names = {alias.asname or alias.name: alias.name for alias in statement.names}
            if "*" in names:
                names = {name: name for name, _ in _list_definitions(_parse(statement.module))}
            paths |= {local: f"{statement.module}.{name}" for local, name in names.items()}
    return paths


@cache
def _parse(module: str) -> list[ast.stmt]:
    return ast.parse(Path(find_spec(module).origin).read_text("utf-8")).body


def _list_definitions(statements: Sequence[ast.stmt]) -> Iterator[tuple[str, Definition]]:
    """Yield each name that is defined. The implementation of a function follows its overloads."""
    for statement, following in zip(statements, [*statements[1:], None], strict=True):
        match statement:
            case ast.ClassDef() | ast.FunctionDef() | ast.AsyncFunctionDef():
                yield statement.name, Definition(statement, ast.get_docstring(statement) or "")
            case ast.AnnAssign(target=target) | ast.Assign(targets=[target]):
                for each in target.elts if isinstance(target, ast.Tuple) else [target]:
                    yield ast.unparse(each), Definition(statement, _read_string(following))


def _read_string(statement: ast.stmt | None) -> str:
    match statement:
        case ast.Expr(ast.Constant(str(text))):
            return inspect.cleandoc(text).strip()
    return ""
