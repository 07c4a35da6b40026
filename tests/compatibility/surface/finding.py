"""Finds definitions by name. The recorder also runs with the code of releases, which keep them in other modules."""

from __future__ import annotations

import re
from functools import cache
from importlib import import_module
from pathlib import Path


@cache
def find_class(package: str, name: str) -> type | None:
    """Return the class of this name that a module in `package` defines, or None. Raises LookupError for several."""
    modules = [module for module, source in _read_sources(package) if re.search(rf"^class {name}\b", source, re.M)]
    if len(modules) > 1:
        raise LookupError(f"{' and '.join(modules)} each define {name}: rename one, or search a smaller package")
    return getattr(import_module(modules[0]), name) if modules else None


@cache
def _read_sources(package: str) -> list[tuple[str, str]]:
    """Return the name and text of each module. Importing them all would need every optional requirement."""
    folder = Path(import_module(package).__path__[0])
    paths = {path: path.relative_to(folder).with_suffix("").parts for path in sorted(folder.rglob("*.py"))}
    return [
        (".".join([package, *parts]).removesuffix(".__init__"), path.read_text("utf-8"))
        for path, parts in paths.items()
    ]
