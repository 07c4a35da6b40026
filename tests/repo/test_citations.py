"""Every citation can be looked up in the repository."""

from __future__ import annotations

from tests.repo.citations import list_citations, list_dangling, list_uncited, read_citing, read_definitions


def test_every_citation_has_a_definition() -> None:
    """A reader of `H24` or `law 1` must find its definition in this repository."""
    texts = read_citing()

    dangling = list_dangling(texts, read_definitions(texts).keys())

    assert not dangling, "\n".join(["defined nowhere:", *dangling])


def test_every_trap_law_and_rule_is_cited() -> None:
    """A trap that no code or test cites can't occur in the current code."""
    texts = read_citing()

    uncited = list_uncited(texts, read_definitions(texts))

    assert not uncited, f"cited nowhere: {', '.join(uncited)}"


def test_undefined_and_uncited_entries_are_detected() -> None:
    """Citations without a definition and definitions without a citation are both detected."""
    texts = {"a.py": 'x = 1\n"""Design 5: a section.\n\n(kafka 3.3) and loop rules 1 and\n2, as H8..H9 say."""\n'}

    dangling = list_dangling(texts, {"H8", "loop rule 1"})

    assert dangling == ["a.py:5: H9", "a.py:4: loop rule 2", "a.py:2: Design 5", "a.py:4: kafka 3.3"]
    assert list_uncited(texts, {"H8": "b.md", "H9": "a.py", "law 7": "b.md"}) == ["H9", "law 7"]


def test_citations_are_found_anywhere_in_a_text() -> None:
    """A citation may begin a sentence, follow another one or continue on the next line."""
    text = '"""Law 4, I5: kafka\nrule 6; ADR 7"""'

    assert sorted(list_citations(text)) == [(1, "I5"), (1, "kafka rule 6"), (1, "law 4"), (2, "adr 7")]
