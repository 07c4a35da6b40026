"""The manual and the examples of a release, with the release's own tests that run them.

A record only keeps the statements that those tests need. The others import private modules, which may move.
"""

from __future__ import annotations

import ast
import re
import shutil
from collections import defaultdict
from pathlib import Path

from tests.fixtures.documents import list_pages

CHOSEN = {
    "sdk/**/test_examples.py": "_example_(?!is_tested)|shop_prices",
    "sdk/**/test_documents.py": "",
    "sdk/**/test_recipes.py": "",
    "sdk/**/test_endpoint_recipe.py": "",
    "sdk/**/test_child_names.py": "^(?!test_the_refusal)",  # a message for people may change
    "sdk/**/test_exiting_worker.py": "",
    "sdk/**/test_callers.py": "manuals_example",
    "sdk/**/test_schedules.py": "in_the_manual",
    "sdk/**/test_schedule_bounds.py": "in_the_manual",
    "sdk/**/test_*approvals.py": "in_the_manual",
    "sdk/**/test_testing.py": "block_of_the_page",
    "sdk/**/test_*_document.py": "blocks",
    "sdk/**/test_engines.py": "",
    "engines/test_engines.py": "",
    "sdk/**/test_django.py": "",
    "sdk/**/test_process_hosts.py": "guide_to_jobs",
    "sdk/**/test_hooks_page.py": "",
    "sdk/test_statuses_page.py": "of_its_row",
    "sdk/**/test_slow_queries.py": "of_the_manual",
    "sdk/**/test_sentry.py": "",
    "sdk/**/test_tutorial.py": "whole_tutorial",
    "sdk/**/test_outbox.py": "of_the_manual",
    "sdk/**/test_transactions.py": "of_the_manual",
    "cli/test_backtests.py": "page_on_backtests",
    "cli/test_curl.py": "line_of_curl",
    "cli/test_debugging_guide.py": "",
    "cli/test_recovery.py": "of_the_page",
    "cli/test_replay.py": "page_on_deploys",
    "embedded/test_objects.py": "of_the_manual",
    "embedded/test_processes.py": "of_the_readme",
    "agents/test_manual.py": "^(?!test_a_plain_loop_reports)",  # that test imports its helpers by computed names
}
"""Test files, each with a pattern for the names of its tests that run an example or code of the manual."""


def keep_manual(tree: Path, folder: Path) -> None:
    """Copy manual, examples and the chosen tests from the tree of a release."""
    shutil.copytree(tree / "examples", folder / "examples", ignore=shutil.ignore_patterns("__pycache__"))
    texts = {path: path.read_text("utf-8") for path in (tree / "README.md", *list_pages(tree))}
    excerpts = _Excerpts(tree)
    excerpts.need_import("tests.fixtures.postgres", "running_postgres")  # for the fixtures of running.py
    excerpts.need_import("tests.fixtures.cli.shell", "Shell")
    for files, pattern in CHOSEN.items():
        for path in tree.glob(f"tests/**/{files}"):
            for name in re.findall(r"^(?:async )?def (test_\w+)", path.read_text("utf-8"), re.MULTILINE):
                if re.search(pattern, name):
                    excerpts.need(path, name)
    for path, text in (texts | excerpts.format()).items():
        copy = folder / path.relative_to(tree)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(text, "utf-8")


class _Excerpts:
    """The top-level statements of a tree's tests that are needed so far."""

    def __init__(self, tree: Path) -> None:
        self._roots = (tree, tree / "tests")
        self._statements: dict[Path, list[ast.stmt]] = {}
        self._needed: dict[Path, set[ast.stmt]] = defaultdict(set)

    def need(self, path: Path, name: str | None) -> None:
        """Keep the definition of a name with all that it uses. None stands for the whole module."""
        if path not in self._statements:
            self._statements[path] = _read_statements(path)
        for statement in self._statements[path]:
            is_wanted = name is None or _list_defined(statement) & {name, "annotations", "pytestmark"}
            if (is_wanted or _is_autouse(statement)) and statement not in self._needed[path]:
                self._needed[path].add(statement)
                self._follow(path, statement)

    def format(self) -> dict[Path, str]:
        """Return the code that is left of each file."""
        return {
            path: "".join(f"{ast.unparse(each)}\n" for each in statements if each in self._needed[path])
            for path, statements in self._statements.items()
        }

    def _follow(self, path: Path, statement: ast.stmt) -> None:
        for node in ast.walk(statement):
            match node:
                case ast.Name(id=name):
                    self.need(path, name)
                case ast.arg(arg=name):  # it may name a fixture
                    for source in (path, *path.parent.glob("conftest.py")):
                        self.need(source, name)
                case ast.ImportFrom(module=str(module), names=names):
                    for each in names:
                        self.need_import(module, each.name)
                        self.need_import(f"{module}.{each.name}", None)

    def need_import(self, module: str, name: str | None) -> None:
        """Keep a name of a module, if that module is among the tests."""
        for root in self._roots:
            if (path := root / f"{module.replace('.', '/')}.py").exists():
                self.need(path, name)


def _read_statements(path: Path) -> list[ast.stmt]:
    """Return the top-level statements, with one import for each imported name."""
    statements: list[ast.stmt] = []
    for each in ast.parse(path.read_text("utf-8")).body:
        if isinstance(each, ast.ImportFrom):
            statements += [ast.ImportFrom(each.module, [name], each.level) for name in each.names]
        else:
            statements.append(each)
    return statements


def _is_autouse(statement: ast.stmt) -> bool:
    calls = (each for each in getattr(statement, "decorator_list", ()) if isinstance(each, ast.Call))
    return any(keyword.arg == "autouse" for call in calls for keyword in call.keywords)


def _list_defined(statement: ast.stmt) -> set[str]:
    match statement:
        case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.ClassDef(name=name):
            return {name}
        case ast.Import(names=names) | ast.ImportFrom(names=names):
            return {each.asname or each.name.partition(".")[0] for each in names}
    return {node.id for node in ast.walk(statement) if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}
