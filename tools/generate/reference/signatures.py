"""Signatures as a reader wants them: without `self`, without `Any`, and with the values of their defaults."""

from __future__ import annotations

import ast
import inspect
import json
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from tools.generate.reference.sources import Function

WIDTH = 88  # longer lines would scroll on the site


def format_function(function: Callable[..., Any], node: Function, indent: str = "") -> str:
    """Return the line that defines a function or method."""
    annotations = {each.arg: each.annotation for each in ast.walk(node.args) if isinstance(each, ast.arg)}
    keyword = "async def" if isinstance(node, ast.AsyncFunctionDef) else "def"
    returns = "" if node.name == "__init__" else format_annotation(" -> ", node.returns)
    return _format_call(f"{indent}{keyword} {node.name}", function, annotations, returns)


def format_constructor(cls: type, annotations: Mapping[str, ast.expr], indent: str) -> str:
    """Return the `__init__` of a dataclass, whose fields have these annotations."""
    return _format_call(f"{indent}def __init__", cls.__init__, annotations, "")


def format_annotation(sign: str, annotation: ast.expr | None) -> str:
    """Return an annotation behind its sign. Empty if it says nothing."""
    text = ast.unparse(annotation).replace("'", '"') if annotation else "Any"
    return "" if text == "Any" else sign + text


def _format_call(start: str, function: Callable[..., Any], annotations: Mapping[str, ast.expr], end: str) -> str:
    parts = list(_list_parameters(inspect.signature(function), annotations))
    if len(line := f"{start}({', '.join(parts)}){end}") <= WIDTH:
        return line
    indent = " " * (len(start) - len(start.lstrip()))
    return "\n".join([f"{start}(", *(f"{indent}    {part}," for part in parts), f"{indent}){end}"])


def _list_parameters(signature: inspect.Signature, annotations: Mapping[str, ast.expr]) -> Iterator[str]:
    previous = None
    for each in (each for each in signature.parameters.values() if each.name != "self"):
        if previous is each.POSITIONAL_ONLY and each.kind is not previous:
            yield "/"
        if each.kind is each.KEYWORD_ONLY and previous not in (each.KEYWORD_ONLY, each.VAR_POSITIONAL):
            yield "*"
        stars = {each.VAR_POSITIONAL: "*", each.VAR_KEYWORD: "**"}.get(each.kind, "")
        annotation = format_annotation(": ", annotations[each.name])
        default = "" if each.default is each.empty else (" = " if annotation else "=") + _format_default(each.default)
        yield stars + each.name + annotation + default
        previous = each.kind
    if previous is inspect.Parameter.POSITIONAL_ONLY:
        yield "/"


def _format_default(value: Any) -> str:
    """Return a value as Python, or `...` if it has no short form."""
    if value is None or isinstance(value, bool) or value == ():
        return str(value)
    if isinstance(value, int | float | str):
        return json.dumps(value)
    return value.__name__ if inspect.isclass(value) else "..."
