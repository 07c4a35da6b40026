"""The name under which a user's file is imported.

It should be the name that the rest of the project uses. Otherwise relative imports fail, and classes exist twice.
"""

from __future__ import annotations

import ast
import sys
from collections.abc import Collection, Iterator
from importlib.machinery import PathFinder
from pathlib import Path

_PROJECT_FILES = ("pyproject.toml", "setup.py", "manage.py")


def locate_root(file: Path, code: ast.Module, searched: Collection[Path]) -> Path:
    """Return the folder from which to import the file: `src` for `src/shop/flows.py`, whose name is `shop.flows`.

    The file's own imports show how many of its folders are packages. `searched`: the folders of `sys.path`.
    """
    folders, imported = file.parents, set(_list_imported(code))
    levels = [node.level for node in ast.walk(code) if isinstance(node, ast.ImportFrom)]
    level = max([*levels, int(file.stem == "__init__")])
    for folder in reversed(folders[max(level - 1, 0) : -1]):
        if _is_imported_from(folder, imported):
            return folder.parent
    if not level and any(_is_neighbour(file, name) for name in imported):
        return file.parent
    return _leave_packages(file, min(level, len(folders) - 1), searched)


def _list_imported(code: ast.Module) -> Iterator[str]:
    """Yield the names in absolute imports: `shop.models.Order` for `from shop.models import Order`."""
    for node in ast.walk(code):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and not node.level:
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def _is_imported_from(folder: Path, imported: Collection[str]) -> bool:
    """Return whether an import begins with this folder, and not with a library that has the same name."""
    inner = [rest.partition(".")[0] for top, _, rest in (n.partition(".") for n in imported) if top == folder.name]
    if not inner or folder.name in sys.stdlib_module_names or _has_module(folder, folder.name):
        return False
    installed = PathFinder.find_spec(folder.name)
    if installed and installed.origin:
        return Path(installed.origin).resolve().parent == folder.resolve()
    return _is_package(folder) or any(_has_module(folder, name) or (folder / name).is_dir() for name in inner if name)


def _is_neighbour(file: Path, name: str) -> bool:
    """Return whether the file imports this as a script does, from its own folder."""
    top = name.partition(".")[0]
    return top != file.stem and top not in sys.stdlib_module_names and _has_module(file.parent, top)


def _leave_packages(file: Path, level: int, searched: Collection[Path]) -> Path:
    """Return the first folder that is in no package, at least `level` above the file's own."""
    folders = file.parents
    if level and not _is_package(folders[level - 1]):  # a namespace package has no file that marks its top
        marked = (n for n, folder in enumerate(folders) if n >= level and _is_marked(folder, searched))
        level = next(marked, level)
    return next((folder for folder in folders[level:] if folder in searched or not _is_package(folder)), folders[-1])


def _is_marked(folder: Path, searched: Collection[Path]) -> bool:
    is_project = folder.name == "src" or any((folder / name).exists() for name in _PROJECT_FILES)
    return is_project or folder in searched or _is_package(folder)


def _is_package(folder: Path) -> bool:
    return (folder / "__init__.py").is_file()


def _has_module(folder: Path, name: str) -> bool:
    return (folder / f"{name}.py").is_file() or _is_package(folder / name)
