"""Jobs and workflows in an app's `tasks.py` or `jobs.py` that `loomworker` doesn't find.

This module only reads source files. An import of `tasks.py` may need packages that aren't installed. A worker that
imported the file would also fire the schedules of jobs that nobody has given it.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator, Mapping
from contextlib import suppress
from importlib.util import resolve_name
from pathlib import Path
from typing import NamedTuple

USUAL_MODULES = ("tasks", "jobs")
DECORATORS = ("job", "workflow")


class IgnoredJob(NamedTuple):
    """A job or a workflow, and where it is defined."""

    app: str
    module: str
    name: str


class _Source(NamedTuple):
    module: str
    package: str
    """The base of relative imports."""
    text: bytes

    def parse(self) -> ast.Module:
        """Return the tree. It is empty for invalid code, whose own import has a better message than a check."""
        with suppress(SyntaxError, ValueError):
            return ast.parse(self.text)
        return ast.Module(body=[], type_ignores=[])


def list_ignored_jobs(folders: Mapping[str, Path]) -> list[IgnoredJob]:
    """Return the jobs that no module `workflows` imports. `folders` has the folder of each app, by the app's name."""
    jobs = [job for app, folder in folders.items() for job in _list_jobs(app, folder)]
    if not jobs:
        return []
    sources = (source for app, folder in folders.items() for source in _read_sources(app, folder, "workflows"))
    imports = {each for source in sources for each in _list_imports(source)}
    return [job for job in jobs if not any(_is_imported(job, module, name) for module, name in imports)]


def _is_imported(job: IgnoredJob, module: str, name: str) -> bool:
    if name == "*":
        return f"{job.module}.".startswith(f"{module}.")
    # Any module counts, because a package may pass the job on.
    return name == job.name


def _list_jobs(app: str, folder: Path) -> Iterator[IgnoredJob]:
    for usual in USUAL_MODULES:
        for source in _read_sources(app, folder, usual):
            if b"loom" in source.text:  # each command runs the checks, and most apps know nothing of Loom
                yield from (IgnoredJob(app, source.module, name) for name in _list_job_names(source.parse()))


def _list_job_names(tree: ast.Module) -> Iterator[str]:
    """Yield the global names that the module gives to jobs and workflows."""
    spellings = set(_list_spellings(tree))
    for node in tree.body:
        match node:
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                if any(_name_callee(each) in spellings for each in node.decorator_list):
                    yield node.name
            case ast.Assign(targets=[ast.Name(id=name)], value=ast.Call(args=[_]) as call):  # `loom.job(function)`
                if _name_callee(call) in spellings:
                    yield name


def _list_spellings(tree: ast.Module) -> Iterator[str]:
    """Yield the expressions that mean one of Loom's decorators in this module."""
    yield from (f"loom.{decorator}" for decorator in DECORATORS)
    for node in ast.walk(tree):
        match node:
            case ast.Import():
                aliases = [each.asname for each in node.names if each.name == "loom" and each.asname]
                yield from (f"{alias}.{decorator}" for alias in aliases for decorator in DECORATORS)
            case ast.ImportFrom(module="loom", level=0):
                yield from (each.asname or each.name for each in node.names if each.name in DECORATORS)


def _name_callee(node: ast.expr) -> str:
    while isinstance(node, ast.Call):
        node = node.func
    return ast.unparse(node)


def _list_imports(source: _Source) -> Iterator[tuple[str, str]]:
    """Yield the module and the name of each object that the source takes from another module."""
    for node in ast.walk(source.parse()):
        match node:
            case ast.ImportFrom():
                with suppress(ImportError):  # it has too many dots
                    module = resolve_name("." * node.level + (node.module or ""), source.package)
                    yield from ((module, each.name) for each in node.names)
            case ast.Assign(value=ast.Attribute() as value):  # `send = tasks.send`
                yield ast.unparse(value.value), value.attr


def _read_sources(app: str, folder: Path, name: str) -> Iterator[_Source]:
    """Yield the app's module with this name, or all modules of such a package."""
    for file in (folder / f"{name}.py", *sorted((folder / name).rglob("*.py"))):
        with suppress(OSError):  # most apps lack the file
            parts = [app, *file.relative_to(folder).with_suffix("").parts]
            yield _Source(".".join(parts).removesuffix(".__init__"), ".".join(parts[:-1]), file.read_bytes())
