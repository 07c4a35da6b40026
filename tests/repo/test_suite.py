import ast
import re
from collections.abc import Iterator

from tests.repo.tree import read_texts

# Joined from pieces, so that this file doesn't contain the words.
EVASIONS = {"sk" + "ip", "sk" + "ipif", "x" + "fail", "importor" + "sk" + "ip", "sk" + "ipTest", "Sk" + "ipTest"}


def list_evasions(source: str) -> list[int]:
    """Return the lines that disable a test or expect it to fail."""
    return [line for name, line in _list_names(ast.parse(source)) if name in EVASIONS]


def _list_names(tree: ast.AST) -> Iterator[tuple[str, int]]:
    for node in ast.walk(tree):
        match node:
            case ast.Attribute(attr=name, lineno=line) | ast.Name(id=name, lineno=line):
                yield name, line
            case ast.ImportFrom(names=aliases, lineno=line):
                yield from ((alias.name, line) for alias in aliases)


def list_imported_tests(source: str) -> list[int]:
    """Return the lines that import a test file, or something from one."""
    imports = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Import | ast.ImportFrom)]
    return [node.lineno for node in imports if re.search(r"(\btests\b|^from \.).*\btest_", ast.unparse(node))]


def test_only_mutants_import_test_files() -> None:
    """Move what tests share to `tests/fixtures`. A file of mutants imports the tests that must fail."""
    files = [(path, text) for path, text in read_texts(".py") if not re.search(r"/test_\w*mutants\.py$", path)]

    assert {path: lines for path, text in files if "test_" in text and (lines := list_imported_tests(text))} == {}


def test_import_of_a_test_file_is_detected() -> None:
    """Every form of an import is detected, but no module of a library."""
    for line in (
        "import tests.test_a",
        "from tests.test_a import b",
        "from tests import b, test_a",
        "from . import test_a",
    ):
        assert list_imported_tests(line) == [1]
    assert list_imported_tests("from aiohttp.test_utils import TestServer") == []


def test_until_is_defined_once() -> None:
    """Import `until` instead of writing another one."""
    defining = [path for path, text in read_texts(".py") if re.search(r"def until\((?!self|cls)", text)]

    assert [path for path in defining if path.startswith("tests/")] == ["tests/fixtures/waiting.py"]


def test_no_test_is_disabled() -> None:
    """Every test runs and must pass. Fix or remove a failing one."""
    tests = [(path, text) for path, text in read_texts(".py") if path.startswith(("tests/", "tools/"))]

    assert tests
    assert {path: lines for path, text in tests if (lines := list_evasions(text))} == {}


def test_disabled_test_is_detected() -> None:
    """Every way to disable a test is detected."""
    for name in EVASIONS:
        assert list_evasions(f"import pytest\n@pytest.mark.{name}\ndef test_it(): ...") == [2]
        assert list_evasions(f"from pytest import {name}") == [1]
    assert list_evasions("cases.discard(1)") == []
