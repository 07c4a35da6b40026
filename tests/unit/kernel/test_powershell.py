"""Suggested commands for PowerShell."""

import shlex

import pytest

from loom.kernel.text.commands import Commands, quote_for_any_shell

COMMANDS = Commands(is_for_powershell=True)


@pytest.mark.parametrize(
    ("word", "written"),
    [
        ("order-1", "order-1"),
        (r"C:\app\shop.py", r"C:\app\shop.py"),
        ("it's", "'it''s'"),
        ("it’s", "'it’’s'"),
        ("@ada", "'@ada'"),
        ("a,b", "'a,b'"),
        ("$HOME", "'$HOME'"),
        ('{"paid": true}', """'{"paid": true}'"""),
        ("", "''"),
        ("$a\nb", '"`$a`u{a}b"'),
    ],
)
def test_an_argument_is_quoted_if_powershell_would_change_it(word, written):
    """Other shells would take `@ada` and `a,b` as they are."""
    assert COMMANDS.format("show", word) == f"loom show {written}"


def test_a_quoted_program_gets_the_call_operator():
    """PowerShell would take it for a text."""
    commands = Commands(program=(r"C:\Program Files\python.exe", "-m", "loom"), is_for_powershell=True)

    assert commands.format("list", queue="-a.b") == r"& 'C:\Program Files\python.exe' -m loom list '--queue=-a.b'"


def test_each_shell_sets_a_variable_in_its_own_way():
    """PowerShell has no `export`."""
    assert COMMANDS.format_setting("LOOM_URL", "http://a:1") == "$env:LOOM_URL = 'http://a:1'"
    assert Commands().format_setting("LOOM_URL", "http://a:1") == "export LOOM_URL=http://a:1"


@pytest.mark.parametrize(
    ("name", "written"),
    [
        ("ship", "ship"),
        ("undo ship", "'undo ship'"),
        ("@ada", "'@ada'"),
        ("a,b", "'a,b'"),
        ("it's", '"it\'s"'),
        ("it’s", '"it’s"'),
        ("it's $5", shlex.quote("it's $5")),
    ],
)
def test_a_stored_message_quotes_a_name_for_both_shells(name, written):
    """A worker on Linux may write the message that somebody reads on Windows."""
    assert quote_for_any_shell(name) == written
    assert shlex.split(written) == [name]
