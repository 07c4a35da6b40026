"""No command drops a value in silence."""

import pytest

from loom_cli.commands import load_command
from loom_cli.frame.parsing import parse_words
from tests.fixtures.cli.shell import Shell


def list_warnings(name, *words):
    """Return the warnings of a command's parser."""
    warnings = []
    parse_words(load_command(name), words, warnings.append)
    return warnings


@pytest.mark.parametrize(
    ("words", "option"),
    [
        ("run jobs.py --queue a --queue b", "--queue"),
        ("run --queue=a jobs.py --queue b", "--queue"),
        ("list -n a --namespace b", "--namespace"),
        ("schedule set daily report --cron @daily --cron @hourly", "--cron"),
        ("migrate --database postgresql://a:hunter2@db/a --database postgresql://b:hunter2@db/b", "--database"),
    ],
)
def test_a_dropped_value_gets_one_warning_without_the_value(words, option):
    """It may have a password."""
    assert list_warnings(*words.split()) == [f"{option} takes one value, so only the last one counts"]


@pytest.mark.parametrize(
    "words", ["run jobs.py --queue a", "run jobs.py --queue a --queue a", "list --tag a --tag b --json --json"]
)
def test_no_warning_comes_if_nothing_is_dropped(words):
    """Some options are repeatable, and some have the same value twice."""
    assert list_warnings(*words.split()) == []


async def test_the_command_still_runs_with_the_last_value():
    """Scripts may rely on that."""
    shell = Shell()
    await shell.start("order-1")

    listed = await shell("list", "-n", "other", "-n", "default")

    assert listed.exit == 0
    assert "order-1" in listed.out
    assert "warning: --namespace takes one value" in listed.err
