"""Acts, such as `set` in `loom schedule set`, have their own help, and their flags may stand anywhere."""

import os
import re
from functools import cache

import pytest

from loom.errors import Invalid
from loom_cli.commands import load_commands
from loom_cli.frame import parsing
from loom_cli.frame.parsing import parse_words
from tests.fixtures.cli.spellings import EVERYWHERE, FORMS, spell, split_flags

BY_NAME = {command.name: command for command in load_commands()}
each_form = pytest.mark.parametrize("form", FORMS, ids=lambda form: f"{form.command} {form.act}".strip())


@pytest.fixture(autouse=True)
def plain_environment(monkeypatch):
    """Remove Loom's variables, from which some defaults come."""
    monkeypatch.setattr(os, "environ", {k: v for k, v in os.environ.items() if not k.startswith("LOOM_")})


@pytest.fixture
def one_parser(monkeypatch):
    """Build a command's parser only once, for hundreds of spellings."""
    monkeypatch.setattr(parsing, "parser_of", cache(parsing.parser_of))


def list_flags(*forms):
    """Return the flags of these forms by their names."""
    flags = split_flags(EVERYWHERE, *(text for form in forms for text in (form.flags, form.required)))
    return {flag.split()[0]: flag for flag in flags}


def list_forms(command):
    """Return the forms of one command."""
    return [form for form in FORMS if form.command == command]


@pytest.mark.exhaustive(every=5)
@each_form
def test_every_spelling_means_the_same(form, one_parser):
    """A flag may stand anywhere and have `=`, the default act may be missing, and `--` may come before the act."""
    command = BY_NAME[form.command]
    run = next((act.run for act in command.acts if act.name == form.act), command.run)

    for arguments in form.arguments:
        for flag in ("", *split_flags(form.flags, EVERYWHERE)):
            usual, *others = (parse_words(command, words) for words in spell(form, arguments, flag))
            assert (usual.act, command.choose_run(usual)) == (form.act or None, run)
            assert others == [usual] * len(others), flag


@each_form
def test_flags_of_other_acts_that_were_refused_are_still_refused(form, one_parser):
    """The message names the act that has the flag."""
    own, every = list_flags(form), list_flags(*list_forms(form.command))

    for name in every.keys() - own.keys():
        with pytest.raises(Invalid, match=f"doesn't take {name}, which is for `loom {form.command} "):
            parse_words(BY_NAME[form.command], next(spell(form, form.arguments[0], every[name])))


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("schedule set nightly --every 1h", "write `loom schedule set NAME WORKFLOW [ARG ...]`"),
        ("schedule show nightly report", "doesn't take WORKFLOW, which is for `loom schedule set`"),
        ("queues list default", "doesn't take QUEUE, which is for `loom queues pause`"),
        ("key remove --file keys", "write `loom key remove ID`"),
        ("policy list --workflow order --default", "pass one of them"),
        ("policy remove --workflow order --default", "pass one of them"),
    ],
)
async def test_arguments_that_do_not_fit_the_act_exit_with_2(shell, line, message):
    """The message names the fix."""
    result = await shell(*line.split())

    assert (result.exit, result.out) == (2, "")
    assert message in result.err


@pytest.mark.parametrize("line", ["schedule show --help", "schedule -h show", "schedule -n set --json show x -h"])
async def test_the_help_of_an_act_has_only_its_own_flags(shell, capsys, line):
    """It has neither those of other acts, nor --codec, which it ignores."""
    result = await shell(*line.split())

    text = capsys.readouterr().out
    assert (result.exit, text.split()[:4]) == (0, ["usage:", "loom", "schedule", "show"])
    assert set(re.findall("--[a-z-]+", text)) == {"--help", "--last", "--url", "--namespace", "--env-file", "--json"}


@pytest.mark.parametrize("command", [each for each in load_commands() if each.acts], ids=lambda command: command.name)
async def test_the_help_of_a_command_lists_its_acts_and_each_has_a_help(shell, capsys, command):
    """Required flags aren't needed for it."""
    assert (await shell(command.name, "--help")).exit == 0
    overview = " ".join(capsys.readouterr().out.split())

    for act in command.acts:
        assert f"{act.name} {act.summary}" in overview
        assert (await shell(command.name, act.name, "--help")).exit == 0
        assert capsys.readouterr().out.startswith(f"usage: loom {command.name} {act.name} ")


async def test_a_usage_error_prints_the_usage_of_the_act(shell, capsys):
    """The flags of the other acts would hide the few that apply."""
    result = await shell("schedule", "show", "nightly", "--last", "all")

    usage = capsys.readouterr().err
    assert (result.exit, usage.startswith("usage: loom schedule show "), "--cron" in usage) == (2, True, False)
