"""Reads annotations one by one, so that one which can't be resolved doesn't spoil the others."""

from __future__ import annotations

import ast
import functools
import inspect
import logging
import sys
from collections.abc import AsyncGenerator, AsyncIterable, AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import suppress
from types import GenericAlias, SimpleNamespace
from typing import Any, get_args, get_origin, get_type_hints
from weakref import WeakKeyDictionary

from pydantic import TypeAdapter
from pydantic.errors import PydanticUserError

if sys.version_info >= (3, 14):  # it evaluates annotations when they are read, which raises for unknown names
    from annotationlib import Format

    _list_annotations = functools.partial(inspect.get_annotations, format=Format.FORWARDREF)
    read_signature = functools.partial(inspect.signature, annotation_format=Format.FORWARDREF)
else:
    _list_annotations = inspect.get_annotations
    read_signature = inspect.signature

logger = logging.getLogger("loom.client.payloads")

_resolved: WeakKeyDictionary[Any, dict[str, tuple[Any, Any]]] = WeakKeyDictionary()  # weak: closures come and go


def read_result_type(function: Callable[..., Any]) -> Any:
    """Return the type of what a function, partial, class or callable object returns. Any if nothing says it."""
    while isinstance(function, functools.partial):
        function = function.func
    if isinstance(function, type):
        return function
    annotation = read_annotation(function, "return")
    if get_origin(annotation) in (AsyncIterator, AsyncIterable, AsyncGenerator):  # the attempt reads the items
        return GenericAlias(list, get_args(annotation)[:1] or Any)
    return get_args(annotation)[-1] if get_origin(annotation) in (Awaitable, Coroutine) else annotation


def read_annotation(owner: Any, name: str, *, with_extras: bool = False) -> Any:
    """Return the annotation of a function's parameter, or of a class's field. Any if it has none.

    A name that the module imports under `TYPE_CHECKING` is imported now. Other unknown names count as Any.
    `with_extras`: keep those of `Annotated`, such as the constraint of `PositiveInt`.
    """
    owner = _locate_definition(owner)
    if owner is None:
        return Any
    known = _resolved.setdefault(owner, {})
    if name not in known:
        definitions = owner.__mro__ if isinstance(owner, type) else (owner,)
        found = ((each, annotations[name]) for each in definitions if name in (annotations := _list_annotations(each)))
        known[name] = next((_resolve(*definition, name) for definition in found), (Any, Any))
    return known[name][with_extras]


def _locate_definition(owner: Any) -> Any:
    """Return the class or plain function that has the annotations, or None if the function isn't written in Python."""
    if isinstance(owner, type) or (inspect.isfunction(owner) and not hasattr(owner, "__wrapped__")):
        return owner
    owner = inspect.unwrap(owner)
    if not inspect.isroutine(owner):
        owner = type(owner).__call__
    owner = inspect.unwrap(getattr(owner, "__func__", owner))
    return owner if inspect.isfunction(owner) else None


def _resolve(owner: Any, annotation: Any, name: str) -> tuple[Any, Any]:
    """Return the annotation without and with its extras."""
    module = sys.modules.get(owner.__module__)
    scope = getattr(owner, "__globals__", None) or (vars(module) if module else {})
    names = _list_local_names(owner)
    holder = SimpleNamespace(__annotations__={name: annotation})
    while True:
        try:
            plain, whole = (get_type_hints(holder, scope, dict(names), extras)[name] for extras in (False, True))
            return plain, whole
        except Exception as error:  # evaluates annotations in quotes, which may raise anything
            missing = error.name if isinstance(error, NameError) else None
            found = _import_for_checkers(module, missing) if missing else Any
            if found is Any:
                logger.warning("can't resolve the annotation of %s in %s: %s", name, owner.__qualname__, error)
            if not missing or missing in names:
                return Any, Any
            names[missing] = found


def _list_local_names(owner: Any) -> dict[str, Any]:
    """Return names outside of the module's scope: type parameters, a class itself, and what a function closes over."""
    names = {parameter.__name__: parameter for parameter in getattr(owner, "__type_params__", ())}
    if isinstance(owner, type):
        return (
            names
            | {name: each for name, each in vars(owner).items() if isinstance(each, type)}
            | {owner.__name__: owner}
        )
    for name, cell in zip(owner.__code__.co_freevars, owner.__closure__ or (), strict=True):
        with suppress(ValueError):  # not assigned yet
            names[name] = cell.cell_contents
    return names


def _import_for_checkers(module: Any, name: str) -> Any:
    """Run the module's import of this name that only type checkers see, and return its value. Any if there is none."""
    with suppress(Exception):  # the module has no source, or the import fails
        blocks = (node for node in ast.parse(inspect.getsource(module)).body if isinstance(node, ast.If))
        statements = (node for block in blocks if "TYPE_CHECKING" in ast.unparse(block.test) for node in block.body)
        wanted: list[ast.stmt] = [statement for statement in statements if name in _list_imported(statement)]
        scope = {"__name__": module.__name__, "__package__": module.__package__}
        exec(compile(ast.Module(wanted, []), module.__name__, "exec"), scope)
        return scope[name]
    return Any


def _list_imported(statement: ast.stmt) -> list[str]:
    if not isinstance(statement, ast.Import | ast.ImportFrom):
        return []
    return [(alias.asname or alias.name).partition(".")[0] for alias in statement.names]


def locate_adapter(annotation: Any) -> TypeAdapter[Any] | None:
    """Return pydantic's converter for an annotation, or None if it has none."""
    try:
        return _make_adapter(annotation)
    except TypeError:  # the annotation is not hashable
        return _make_adapter.__wrapped__(annotation)


@functools.lru_cache(maxsize=1024)
def _make_adapter(annotation: Any) -> TypeAdapter[Any] | None:
    try:
        adapter: TypeAdapter[Any] = TypeAdapter(annotation)
    except (PydanticUserError, NameError):
        return None
    return adapter if adapter.pydantic_complete or adapter.rebuild(raise_errors=False) else None
