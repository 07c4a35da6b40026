"""docs/internals/invariants.md lists the tests and cases that check each invariant."""

from __future__ import annotations

from tools.generate.invariants import DOCUMENT, list_cited, list_untested, read_citations, update_document


def test_document_lists_the_tests_of_each_invariant() -> None:
    """The document is up to date. `make invariants` updates it."""
    document = DOCUMENT.read_text("utf-8")

    assert update_document(document, read_citations()) == document


def test_every_invariant_has_a_test() -> None:
    """Every invariant is cited by a test or case."""
    assert list_untested(update_document(DOCUMENT.read_text("utf-8"), read_citations())) == []


def test_invariant_without_a_test_is_detected() -> None:
    """An outdated document and an invariant without a test are detected."""
    document = "| I7 | Only legal events. | suite `legality` |"

    stale = update_document(document, {})

    assert list_untested(stale) == ["I7"]
    assert list_cited("I32..I34, I9 and AI5") == {"I32", "I33", "I34", "I9"}


def test_empty_cell_is_filled_and_malformed_row_is_detected() -> None:
    """No row escapes the check by its form."""
    document = "| I7 | Empty cell. | |\n| I8 | No cell. |\n|I9|No spaces.||"
    cited = {number: {"suite `legality`"} for number in ("I7", "I8", "I9")}

    assert list_untested(document) == ["I7", "I8", "I9"]
    assert list_untested(update_document(document, cited)) == ["I8", "I9"]
