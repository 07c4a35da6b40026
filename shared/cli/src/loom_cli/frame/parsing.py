"""Parses the words of a command. All words after `--` are arguments, even if they begin with `-`."""

from __future__ import annotations

import os
from argparse import Action, ArgumentParser, Namespace, _StoreAction
from collections.abc import Callable, Sequence
from typing import Any, NoReturn

from loom.client.environment import check_schema
from loom.errors import Invalid
from loom_cli.frame.acts import ActParsers
from loom_cli.frame.command import Command
from loom_cli.frame.help import ParagraphFormatter, describe
from loom_cli.writing import writing_output

_MASK = "\0"
"""Hides a leading `-` from argparse, whose own handling of `--` differs between versions. No real word contains it."""


class Parser(ArgumentParser):
    """The parser of a command. With `acts`, it prints the help and the usage of the act in `words`."""

    advice = ""
    words: Sequence[str] = ()
    acts: ActParsers | None = None

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.given: dict[str, set[tuple[str, ...]]] = {}  # the values of each option that only keeps its last one

    def _get_values(self, action: Action, arg_strings: list[str]) -> Any:
        if action.option_strings and isinstance(action, _StoreAction):
            self.given.setdefault(action.option_strings[-1], set()).add(tuple(arg_strings))
        return super()._get_values(action, arg_strings)

    def format_help(self) -> str:
        return self.acts.choose_help(self, self.words).format_help() if self.acts else super().format_help()

    def print_help(self, file: Any = None) -> None:
        """Print the help. argparse's own method ignores a failed write."""
        with writing_output():
            print(self.format_help(), end="", file=file, flush=True)

    def format_usage(self) -> str:
        return self.acts.choose_help(self, self.words).format_usage() if self.acts else super().format_usage()

    def error(self, message: str) -> NoReturn:
        super().error(_hide_passwords(message, self.words).replace(_MASK, "") + self.advice)


def _hide_passwords(message: str, words: Sequence[str]) -> str:
    """Return the message without what follows the scheme in URLs with a password. argparse quotes misplaced words."""
    rests = {word.partition("://")[2] for word in words}
    for rest in sorted((rest for rest in rests if "@" in rest or "password=" in rest), key=len, reverse=True):
        for spelling in (rest, repr(rest)[1:-1]):
            message = message.replace(spelling, "…")
    return message


def parser_of(command: Command) -> Parser:
    """Return the argument parser of one command. It accepts the arguments of all the command's acts."""
    shared = ArgumentParser(add_help=False)
    command.declare(shared)
    _declare_env_file(shared)
    shared.add_argument("--json", action="store_true", help="print one JSON document on stdout")
    parser = Parser(
        prog=f"loom {command.name}",
        description=describe(command),
        parents=[shared],
        formatter_class=ParagraphFormatter,
        allow_abbrev=False,
    )
    if command.acts:
        parser.acts = ActParsers(command, shared)
        parser.acts.declare_all(parser)
    return parser


def parse_words(command: Command, words: Sequence[str], warn: Callable[[str], None] | None = None) -> Namespace:
    """Return the command's arguments. Raises SystemExit after printing the help or a mistake.

    Raises Invalid for arguments that don't fit the act. `warn` gets a message for each option that loses a value.
    """
    parser, masked = parser_of(command), _mask(words)
    parser.words = words
    if command.takes_options_as_words:
        own = parser._option_string_actions
        masked = [
            _MASK + word if word.startswith("-") and word.partition("=")[0] not in own else word for word in masked
        ]
    short = (word for word in masked if word.startswith("-") and not word.startswith("--"))  # not a mistyped option
    if any(word.partition("=")[0] not in parser._option_string_actions for word in short):
        parser.advice = "\nif a value begins with -, write --option=VALUE, or put the arguments last and after --"
    parsed = parser.parse_intermixed_args(masked)
    if parser.acts:
        parser.acts.check(parsed)
    for option, values in parser.given.items():
        # Scripts may override an earlier value on purpose, so this is no error. A value may have a password.
        if warn is not None and len(values) > 1:
            warn(f"{option} takes one value, so only the last one counts")
    if "namespace" in parsed and "--namespace" not in parser.given and not os.environ.get("LOOM_NAMESPACE"):
        try:
            check_schema(getattr(parsed, "url", None) or "")
        except ValueError as error:
            raise Invalid(str(error)) from None
    return Namespace(**{name: _unmask(value) for name, value in vars(parsed).items()})


def has_option(command: Command, words: Sequence[str], option: str) -> bool:
    """Return whether the command has this option, in the act that the words choose."""
    parser = parser_of(command)
    own = parser.acts.choose_help(parser, words) if parser.acts else parser
    return option in own._option_string_actions


def list_env_files(command: Command, words: Sequence[str]) -> list[str]:
    """Return the values of --env-file. They are needed first, because defaults of other options come from them."""
    parser = ArgumentParser(prog=f"loom {command.name}", add_help=False, allow_abbrev=False)
    _declare_env_file(parser)
    files: list[str] | None = parser.parse_known_args(_mask(words))[0].env_file
    return files or []


def _declare_env_file(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--env-file", action="append", metavar="FILE", help="read environment variables from this file; repeatable"
    )


def _mask(words: Sequence[str]) -> list[str]:
    end = words.index("--") if "--" in words else len(words)
    options = [word.replace("=", f"={_MASK}") if _is_dashes(word) else word for word in words[:end]]
    return options + [_MASK + word if word.startswith("-") else word for word in words[end + 1 :]]


def _is_dashes(word: str) -> bool:
    """Return whether this is an option with the value `--`, which argparse would drop."""
    return word.startswith("--") and word.partition("=")[2] == "--"


def _unmask(value: Any) -> Any:
    if isinstance(value, list):
        return [_unmask(item) for item in value]
    return value.removeprefix(_MASK) if type(value) is str else value
