"""The acts of a command, such as `set` in `loom schedule set`.

Each act has a parser for its help. But flags may come before the act, and the act may be left out, which argparse's
subcommands don't allow. So one parser accepts the arguments of all acts, and `check` then refuses those of other acts.
"""

from __future__ import annotations

from argparse import Action, ArgumentParser, Namespace
from collections.abc import Sequence
from copy import copy

from loom.errors import Invalid
from loom_cli.frame.command import Command
from loom_cli.frame.help import ParagraphFormatter, describe, format_synopsis


class ActParsers:
    """The parsers of a command's acts, by name, and the `overview` that lists them. `shared`: the flags of all acts."""

    def __init__(self, command: Command, shared: ArgumentParser) -> None:
        self._command = command
        self.default = next((act.name for act in command.acts if act.run is command.run), None)
        self.overview = ArgumentParser(
            prog=f"loom {command.name}",
            description=describe(command),
            epilog=f"`loom {command.name} ACT --help` lists the arguments of an act.",
            parents=[shared],
            formatter_class=ParagraphFormatter,
        )
        acts = self.overview.add_subparsers(title="acts", metavar="ACT", prog=self.overview.prog)
        own = {act.declare: ArgumentParser(add_help=False) for act in command.acts}
        for declare, parser in own.items():  # each only once, because a default may be read from a pipe
            declare(parser)
        self._own = {act.name: own[act.declare]._actions for act in command.acts}
        self.by_name = {
            act.name: acts.add_parser(
                act.name,
                help=act.summary + (" (default)" if act.name == self.default else ""),
                description=describe(act),
                parents=[own[act.declare], shared],
                formatter_class=ParagraphFormatter,
            )
            for act in command.acts
        }

    def declare_all(self, parser: ArgumentParser) -> None:
        """Add ACT and the arguments of all acts. Acts that have the same argument must parse it in the same way."""
        needs_act = self._command.run is None
        nargs = None if needs_act else "?"
        parser.add_argument("act", metavar="ACT", nargs=nargs, default=self.default, choices=tuple(self.by_name))
        for dest, (_, action) in self._list_arguments().items():
            all_need_it = all(any(each.dest == dest and each.required for each in own) for own in self._own.values())
            parser._add_action(copy(action) if needs_act and all_need_it else _make_optional(action))

    def choose_help(self, parser: ArgumentParser, words: Sequence[str]) -> ArgumentParser:
        """Return the parser of the act in these words, or else the overview. `parser` has the flags of all acts."""
        remaining = iter(words)
        for word in remaining:
            if not word.startswith("-"):
                return self.by_name.get(word, self.overview)
            if (flag := parser._option_string_actions.get(word)) and flag.nargs != 0:
                next(remaining, None)  # its value
        return self.overview

    def check(self, args: Namespace) -> None:
        """Raise Invalid if the act lacks one of its arguments, or got one of another act."""
        act = next((act for act in self._command.acts if act.name == args.act), None)
        if act is None:
            return
        parser, own = self.by_name[act.name], {action.dest: action for action in self._own[act.name]}
        for action in own.values():
            if action.required and getattr(args, action.dest) is None:
                synopsis = format_synopsis(parser)
                raise Invalid(f"`{parser.prog}` needs {_name(action)} ({action.help}): write `{synopsis}`")
        for dest, (other, action) in self._list_arguments().items():
            is_given = getattr(args, dest, action.default) != action.default
            if is_given and dest not in own and _name(action) not in act.ignores:
                other_prog = self.by_name[other].prog
                raise Invalid(f"`{parser.prog}` doesn't take {_name(action)}, which is for `{other_prog}`")

    def _list_arguments(self) -> dict[str, tuple[str, Action]]:
        """Return the arguments and flags of all acts by their attribute, each with the first act that has it."""
        found: dict[str, tuple[str, Action]] = {}
        for name, actions in self._own.items():
            for action in actions:
                found.setdefault(action.dest, (name, action))
        return found


def _make_optional(action: Action) -> Action:
    optional = copy(action)
    optional.required = False
    if not action.option_strings and action.nargs is None:
        optional.nargs = "?"
    return optional


def _name(action: Action) -> str:
    return action.option_strings[-1] if action.option_strings else str(action.metavar)
