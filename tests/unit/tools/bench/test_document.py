import pytest

from tools.bench.document import write_sections


def test_a_run_replaces_only_its_own_sections(tmp_path) -> None:
    """A result without a section is an error, because the page would keep its old figures unnoticed."""
    page = tmp_path / "page.md"
    page.write_text("prose\n<!-- generated: a -->\nold\n<!-- end -->\n<!-- generated: b -->\nkept\n<!-- end -->\n")

    write_sections({"a": "new"}, page)

    assert [line for line in page.read_text().splitlines() if line.isalpha()] == ["prose", "new", "kept"]
    with pytest.raises(ValueError, match="generated: c"):
        write_sections({"c": "new"}, page)
