"""Every citation can be looked up in the repository."""

from __future__ import annotations

from tests.repo.citations import list_citations, list_dangling, read_citing, read_definitions


def test_every_citation_has_a_definition() -> None:
    """A reader of `H24` or `law 1` must find its definition in this repository."""
    texts = read_citing()

    dangling = list_dangling(texts, read_definitions(texts).keys())

    assert not dangling, "\n".join(["defined nowhere:", *dangling])


def test_undefined_citation_is_detected() -> None:
    """Citations without a definition are detected, also within a range or a list."""
    texts = {"a.py": 'x = 1\n"""As loop rules 1 and\n2 and H8..H9 say."""\n'}

    assert list_dangling(texts, {"H8", "loop rule 1"}) == ["a.py:3: H9", "a.py:2: loop rule 2"]


def test_citations_are_found_anywhere_in_a_text() -> None:
    """A citation may begin a sentence, follow another one or continue on the next line."""
    text = '"""Law 4, I5: kafka\nrule 6; ADR 7"""'

    assert sorted(list_citations(text)) == [(1, "I5"), (1, "kafka rule 6"), (1, "law 4"), (2, "adr 7")]
