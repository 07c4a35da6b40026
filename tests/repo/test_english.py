"""STYLE.md's rules for names, docstrings and documents, as far as a program can check them."""

from __future__ import annotations

from pathlib import PurePosixPath

from tests.repo.english import list_clauses, list_participles, list_replaced
from tests.repo.tree import read_texts

TEXTS = {".json", ".md", ".yaml"}


def test_no_docstring_opens_with_a_clause() -> None:
    """A docstring opens with a verb or a noun: "Return the head", not "What is left of it"."""
    sources = ((path, text) for path, text in read_texts() if path.endswith(".py"))
    assert {path: found for path, text in sources if (found := [*list_clauses(text)])} == {}


def test_no_function_is_named_by_a_participle() -> None:
    """A function's name says what it does: `merge_changes`, not `joined`."""
    sources = ((path, text) for path, text in read_texts() if path.endswith(".py"))
    assert {path: found for path, text in sources if (found := [*list_participles(text)])} == {}


def test_no_document_uses_a_replaced_word() -> None:
    """Documents and the OpenAPI document, which holds every public name, use one word for one thing."""
    texts = ((path, text) for path, text in read_texts() if PurePosixPath(path).suffix in TEXTS)
    assert {path: found for path, text in texts if (found := [*list_replaced(text)])} == {}


def test_violations_are_detected() -> None:
    """Each rule finds a violation, and leaves correct text alone."""
    source = '''
def joined(changes):
    """What all of them write."""


@property
def ended(self):
    """Whether it has ended."""
'''
    assert [*list_clauses(source)] == ["What all of them write."]
    assert [*list_participles(source)] == ["joined"]
    assert [*list_replaced("a Nonce in an e-mail, announced")] == ["Nonce: write grant secret", "mail: write messages"]
