import ast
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
