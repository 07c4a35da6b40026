import re
from argparse import SUPPRESS, Action

import pytest

from loom_cli.__main__ import COMMANDS, parser_of
from loom_cli.exits import Exit
from loom_cli.frame.command import DEFAULT_URL, Command
from tests.fixtures.paths import ROOT

DOCUMENT = ROOT / "docs" / "cli.md"
EVERYWHERE = {"url", "namespace", "json", "env_file", "help"}  # documented once, at the top


def section(title: str) -> str:
    """Return the text under a heading of the document."""
    parts = re.split(r"^#+ (.*)$", DOCUMENT.read_text(encoding="utf-8"), flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2], strict=True)).get(title, "")


def rows_of(text: str) -> list[tuple[str, str]]:
    """Return the rows of a table without its header."""
    rows = [tuple(cell.strip() for cell in line.strip("|").split(" | ")) for line in text.splitlines() if "|" in line]
    return [(first, second) for first, second in rows[2:]]


def row_of(action: Action) -> tuple[str, str]:
    """Return an argument's row in the document: its form and its help text."""
    value = action.metavar or (None if action.nargs == 0 else "|".join(action.choices or [action.dest.upper()]))
    if not action.option_strings:
        return f"`{value}`", str(action.help)
    written = ", ".join(f"`{name} {value}`" if value else f"`{name}`" for name in action.option_strings)
    return written.replace("|", "\\|"), str(action.help or "")


@pytest.mark.parametrize("command", COMMANDS, ids=lambda command: command.name)
def test_cli_md_lists_every_argument_with_its_help_text(command: Command) -> None:
    """The rows equal those of the parser, with none missing or added."""
    actions = [action for action in parser_of(command)._actions if action.dest not in EVERYWHERE]
    text = section(f"loom {command.name}")

    assert command.summary.lower() in " ".join(text.lower().split())
    assert rows_of(text) == [row_of(action) for action in actions if action.help is not SUPPRESS]


def test_cli_md_lists_only_existing_commands() -> None:
    """Negative control for the documented arguments."""
    text = re.findall(r"^### loom (.*)$", DOCUMENT.read_text(encoding="utf-8"), flags=re.MULTILINE)

    assert text == [command.name for command in COMMANDS]
    assert section("loom evaporate") == ""


def test_cli_md_lists_the_exit_codes() -> None:
    """The table in docs/cli.md equals the one in the code."""
    assert rows_of(section("Exit codes")) == [(f"{exit:d}", exit.meaning) for exit in Exit]


def test_cli_md_names_the_default_url() -> None:
    """`loom dev` serves at the URL that all other commands use."""
    assert DEFAULT_URL in section("Choose a server")
