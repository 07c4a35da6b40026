"""Loops over the fields of a class, written out as source code once, as `dataclasses` does for `__init__`.

Every call is encoded and checked field by field. A loop with `getattr` would be slower.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any


def define(signature: str, lines: Iterable[str], **names: Any) -> Callable[..., Any]:
    """Return a function with these lines, which may use `names`. Never make a line from the data of a caller.

    For example, `define("double(number)", ["return factor * number"], factor=2)`.
    """
    name = signature.partition("(")[0]
    source = "\n    ".join([f"def {signature}:", *lines])
    exec(compile(source, f"<{name}>", "exec"), names)
    function: Callable[..., Any] = names[name]
    return function
