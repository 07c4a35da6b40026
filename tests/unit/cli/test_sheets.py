from loom.kernel.text.events import shorten
from loom_cli.frame.output import FieldsBlock, TableBlock, lay_out, visible


def test_plain_tables_have_no_colours_and_no_cut_cells() -> None:
    """They are meant for pipes."""
    sheet = TableBlock(("key", "what"), (("a", "x" * 300), ("long-key", "y")), "children")

    assert list(lay_out(sheet)) == ["children", "KEY       WHAT", "a         " + "x" * 300, "long-key  y"]
    assert list(lay_out(FieldsBlock((("status", "running"), ("token", "1.3"))))) == ["status  running", "token   1.3"]


def test_empty_tables_still_have_a_header() -> None:
    """Scripts can then find the columns."""
    assert list(lay_out(TableBlock(("execution", "status"), ()))) == ["EXECUTION  STATUS"]
    assert list(lay_out(FieldsBlock(()))) == []


def test_control_characters_in_data_are_escaped() -> None:
    """Kinds, names and payloads come from other people and must not control the terminal."""
    assert visible("a\x1b[2Jb\nc\x9bd\ud800é→") == "a\\x1b[2Jb\\nc\\x9bd\\ud800é→"
    assert list(lay_out(TableBlock(("a",), (("\x1b]0;x\x07",),)))) == ["A", "\\x1b]0;x\\x07"]


def test_shortened_texts_end_with_an_ellipsis() -> None:
    """Negative control: a text that fits is not marked."""
    assert shorten("abc", 3) == "abc"
    assert shorten("abcd", 3) == "ab…"
