"""The help of a command. docs/reference/cli.md is generated from the same texts."""

from __future__ import annotations

import re
import textwrap
from argparse import SUPPRESS, Action, ArgumentParser, HelpFormatter

from loom_cli.frame.command import Act, Command

EXAMPLE_INDENT = "    "


def describe(described: Command | Act) -> str:
    """Return the summary as a sentence, followed by the details."""
    summary, details = described.summary, described.details.strip("\n")
    return f"{summary[0].upper()}{summary[1:]}.\n\n{details}".rstrip()


def format_synopsis(parser: ArgumentParser) -> str:
    """Return the command with its arguments, but without flags: `loom note ID [TEXT]`."""
    forms: dict[int | str | None, str] = {None: "{}", "?": "[{}]", "*": "[{} ...]", "+": "{} ..."}
    arguments = (action for action in list_shown(parser) if not action.option_strings)
    return " ".join([parser.prog, *(forms[action.nargs].format(action.metavar) for action in arguments)])


def list_shown(parser: ArgumentParser) -> list[Action]:
    """Return the arguments and flags that the parser's help lists."""
    return [action for action in parser._actions if action.help != SUPPRESS]


class ParagraphFormatter(HelpFormatter):
    """A formatter that wraps each paragraph and list item of a description, and leaves examples as they are."""

    def _fill_text(self, text: str, width: int, indent: str) -> str:
        return "\n\n".join(_fill(paragraph, width) for paragraph in text.split("\n\n"))


def _fill(paragraph: str, width: int) -> str:
    if paragraph.startswith(EXAMPLE_INDENT):
        return paragraph
    hanging = "  " if paragraph.startswith("- ") else ""
    items = (" ".join(item.split()) for item in re.split(r"\n(?=- )", paragraph))
    return "\n".join(textwrap.fill(item, width, subsequent_indent=hanging, break_on_hyphens=False) for item in items)
