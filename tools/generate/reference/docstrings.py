"""The docstrings of attributes, which Python doesn't keep at run time."""

from __future__ import annotations

import ast
import inspect
import textwrap
from collections.abc import Iterator
from functools import cache
from itertools import pairwise


@cache
def read_attribute_docstrings(cls: type) -> dict[str, str]:
    """Return the string below each attribute that has one, also for those that the class inherits from Loom's."""
    own = [base for base in reversed(cls.__mro__) if base.__module__.startswith("loom")]
    return {name: text for base in own for name, text in _read_class(base)}


def _read_class(cls: type) -> Iterator[tuple[str, str]]:
    (definition,) = ast.parse(textwrap.dedent(inspect.getsource(cls))).body
    for pair in pairwise(definition.body):
        match pair:
            case ast.AnnAssign(target=ast.Name(name)) | ast.Assign(targets=[ast.Name(name)]), ast.Expr(
                ast.Constant(str(text))
            ):
                yield name, inspect.cleandoc(text).strip()
