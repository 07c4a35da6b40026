"""The generated sections of docs/reference/cli.md, from the help of the commands."""

from __future__ import annotations

import re
import textwrap
from argparse import Action, ArgumentParser
from collections.abc import Iterator

from loom_cli.commands import load_commands
from loom_cli.exits import Exit
from loom_cli.frame.command import Command
from loom_cli.frame.help import EXAMPLE_INDENT, format_synopsis, list_shown
from loom_cli.frame.parsing import parser_of
from loom_cli.menu import MENU
from tests.fixtures.paths import ROOT
from tools.generate.sections import format_table

PAGE = ROOT / "docs" / "reference" / "cli.md"
EVERYWHERE = {"url", "namespace", "json", "env_file", "help"}  # the page explains these flags once, at the top

_CODE_OR_FLAG = re.compile(r"`[^`]*`|(?<![\w-])(--[a-z][a-z-]*)")


def render_sections() -> dict[str, str]:
    """Return the list of commands, the exit codes, and a section for each command."""
    menu = ((heading, ", ".join(map(_link, commands))) for heading, commands in MENU.items())
    return {
        "menu": format_table(("topic", "commands"), menu),
        "exit-codes": format_table(("code", "meaning"), ((f"{exit:d}", exit.meaning) for exit in Exit)),
        **{f"loom-{command.name}": "\n\n".join(_render_command(command)) for command in load_commands()},
    }


def _link(name: str) -> str:
    return f"[{name}](#loom-{name})"


def _render_command(command: Command) -> Iterator[str]:
    parser = parser_of(command)
    if parser.acts is None:
        yield from _render_parser(parser, format_synopsis(parser))
        return
    yield from _render_description(parser, f"{parser.prog} {'ACT' if command.run is None else '[ACT]'}")
    if parser.acts.default:
        yield f"The default act is `{parser.acts.default}`."
    for act in parser.acts.by_name.values():
        yield f"#### {act.prog}"
        yield from _render_parser(act, format_synopsis(act))


def _render_parser(parser: ArgumentParser, synopsis: str) -> Iterator[str]:
    yield from _render_description(parser, synopsis)
    if rows := [_make_row(action) for action in list_shown(parser) if action.dest not in EVERYWHERE]:
        yield format_table(("argument", "meaning"), rows)


def _render_description(parser: ArgumentParser, synopsis: str) -> Iterator[str]:
    summary, *details = str(parser.description).split("\n\n")
    yield f"`{synopsis}`: {summary}"
    for paragraph in details:
        is_example = paragraph.startswith(EXAMPLE_INDENT)
        yield f"```\n{textwrap.dedent(paragraph)}\n```" if is_example else _mark_flags(paragraph)


def _make_row(action: Action) -> tuple[str, str]:
    value = action.metavar or "|".join(action.choices or [action.dest.upper()])
    forms = [flag if action.nargs == 0 else f"{flag} {value}" for flag in action.option_strings] or [value]
    return ", ".join(f"`{form}`" for form in forms), _mark_flags(str(action.help))


def _mark_flags(text: str) -> str:
    """Return the text with each flag as code. The help leaves them bare."""
    return _CODE_OR_FLAG.sub(lambda found: f"`{found[1]}`" if found[1] else found[0], text)
