"""Suggested commands do what they say when they are pasted into a shell."""

import io
import logging
import os
import re
import subprocess

import pytest

from loom.kernel import calls as c
from loom.kernel.model import parks as p
from loom.kernel.text.commands import Commands
from loom_cli.commands import load_commands
from loom_cli.frame.parsing import parse_words
from loom_cli.running import run
from tests.fixtures.cli.projects import flow
from tests.fixtures.cli.projects import project as project

URL = "http://[::1]:7400/loom"
ODD = ["-x", "--", "--wait", "-n", "-", "a b", "it's", "$HOME", "*", "~", "#1", "a\nb!", "\x1b[2J'\\", "größe", "a=b"]


@pytest.fixture(autouse=True)
def plain_environment(monkeypatch):
    """Remove Loom's variables, and restore all afterwards."""
    monkeypatch.setattr(os, "environ", {k: v for k, v in os.environ.items() if not k.startswith("LOOM_")})


def paste(line):
    """Return the words that bash passes to `loom` for this line."""
    script = f"loom() {{ printf '%s\\0' \"$@\"; }}\n{line}"
    return subprocess.run(["bash", "-c", script], capture_output=True, check=True).stdout.decode().split("\0")[:-1]


def list_hints(result):
    """Return the suggested commands in a command's output."""
    return re.findall(r"^ *(?:next: )?(loom [a-z]+(?: .*)?)$", result.out + result.err, re.MULTILINE)


@pytest.mark.parametrize("word", ODD)
def test_any_text_reaches_the_command_as_an_argument_or_an_option(word):
    """The line has no character that can't be copied."""
    line = Commands(namespace=word, url=URL).format("send", word, word, "PAYLOAD", key=word)

    verb, *words = paste(line)
    args = parse_words(next(command for command in load_commands() if command.name == verb), words)

    assert line.isprintable()
    assert [args.execution, args.name, args.key, args.namespace] == [word] * 4
    assert (args.payload, args.url) == ("PAYLOAD", URL)


@pytest.mark.parametrize("by_variable", [False, True])
async def test_hints_keep_the_server_and_the_namespace(shell, by_variable):
    """A variable may have been set for one command only. The ID begins with `-`."""
    os.environ.update({"LOOM_URL": URL, "LOOM_NAMESPACE": "shop"} if by_variable else {})
    place = () if by_variable else ("-n", "shop", "--url", URL)
    results = [
        await shell("start", "order", "--id=-17", *place),
        await shell("result", "--timeout", "0", *place, "--", "-17"),
        await shell("resume", *place, "--", "-17"),
        await shell("show", "-18", *place),
        await shell("cancel", *place, "--", "-17"),
        await shell("cancel", *place, "--", "-17"),
    ]
    os.environ.clear()

    pasted = [await shell(*paste(hint)) for result in results for hint in list_hints(result)]

    assert len(pasted) == 6
    assert all("-17" in result.out + result.err and result.exit in (0, 3) for result in pasted)
    assert set(shell.urls) == {URL}


async def test_hints_name_defaults_that_the_environment_overrides(shell):
    """Otherwise the pasted command would go to the server and the namespace of the variables."""
    os.environ.update(LOOM_URL=URL, LOOM_NAMESPACE="shop")

    result = await shell("start", "order", "--id", "o-1", "-n", "default", "--url", "http://127.0.0.1:7300")

    assert paste(list_hints(result)[0]) == ["result", "o-1", "-n", "default", "--url", "http://127.0.0.1:7300"]


async def test_hints_leave_out_a_url_with_a_password_that_the_environment_has(shell):
    """They end up in logs."""
    os.environ.update(LOOM_URL="http://ada:hidden@127.0.0.1:7400")

    assert "hidden" not in (await shell("start", "order")).err


async def test_hints_have_a_placeholder_for_a_given_url_with_a_password(shell):
    """The reader has the URL."""
    result = await shell("start", "order", "--id", "o-1", "--url", "http://ada:hidden@127.0.0.1:7400")

    assert paste(list_hints(result)[0]) == ["result", "o-1", "--url", "URL"]


async def test_an_id_that_begins_with_a_dash_needs_two_dashes_before_it(shell, capsys):
    """The error says so."""
    await shell("start", "order", "--id=-x7")

    assert (await shell("show", "--", "-x7")).exit == 0
    assert (await shell("show", "-x7")).exit == 2
    assert "put the arguments last and after --" in capsys.readouterr().err


async def test_the_command_of_why_is_one_line_on_a_narrow_terminal(shell, monkeypatch):
    """Pasting it resumes the execution."""

    class Terminal(io.StringIO):
        def isatty(self):
            return True

    os.environ["COLUMNS"], terminal, id = "40", Terminal(), "-" + "o" * 60
    await shell.start(id)
    await shell.park(await shell.claim(id), p.MessageWait(id="w1", message=p.Message(name="is paid", key="-k")))

    await run(["why", "--", id], shell.connect, terminal, io.StringIO())
    (line,) = re.findall("loom send .*", terminal.getvalue())
    await shell(*paste(line))

    assert (await shell.store.ask(c.ReadHead(namespace="default", execution_id=id))).display_status == "runnable"


async def test_the_hint_of_loom_new_goes_to_loom_dev(shell, project):
    """Even if LOOM_URL names another server."""
    os.environ["LOOM_URL"] = URL

    await shell(*paste(list_hints(await shell("new", "hello"))[1].replace("--wait", "")))

    assert shell.urls == ["http://127.0.0.1:7300"]


async def test_which_one_lists_targets_that_choose_one_workflow(shell, project):
    """Two versions have the same name."""
    (project / "my flows.py").write_text(
        flow("order") + "old = order\n" + flow("order").replace("w\n", "w(version='2')\n")
    )

    result = await shell("run", "my flows.py:order", "--start")

    assert result.err.endswith("choose one of 'my flows.py:order@2', 'my flows.py:order@0'\n")


async def test_env_files_set_what_the_environment_lacks(shell, project):
    """A later file wins. Hints name the files, which may have the API key."""
    os.environ["REGION"] = "eu"
    (project / "a.env").write_text(
        '# shop\r\nexport PORT=7400\r\nREGION=us\r\nLOOM_NAMESPACE=a\r\nPEM="1\r\n2"', "utf-16"
    )
    (project / "b.env").write_text("LOOM_URL=http://127.0.0.1:${PORT} # local\nLOOM_NAMESPACE='shop-${REGION}'\nHOME\n")

    result = await shell("start", "order", "--env-file", "a.env", "--env-file=b.env")

    assert (shell.urls, os.environ["REGION"], os.environ["PEM"]) == (["http://127.0.0.1:7400"], "eu", "1\n2")
    assert "-n shop-eu --url http://127.0.0.1:7400 --env-file a.env --env-file b.env " in result.err


async def test_an_env_file_is_read_and_checked_although_the_project_has_turned_its_library_off(
    shell, project, monkeypatch
):
    """Django's LOGGING disables the loggers that exist, and a deployment may disable `load_dotenv()`."""
    monkeypatch.setattr(logging.getLogger("dotenv.main"), "disabled", True)
    os.environ["PYTHON_DOTENV_DISABLED"] = "1"
    (project / "good.env").write_text("REGION=eu")
    (project / "bad.env").write_text("REGION: eu")

    await shell("list", "--env-file", "good.env")

    assert os.environ["REGION"] == "eu"
    assert os.environ["PYTHON_DOTENV_DISABLED"] == "1"
    assert "invalid line 1" in (await shell("list", "--env-file", "bad.env")).err


@pytest.mark.parametrize("line", ["KEY: hidden", 'KEY="hidden', "set KEY=hidden", "KEY:hidden", "\u200bKEY=hidden"])
async def test_an_invalid_line_of_an_env_file_stops_the_command(shell, project, line):
    """The message has its number, but not its text."""
    (project / ".env").write_text(f"A=1\n\n{line}\n", "utf-8")

    result = await shell("list", "--env-file", ".env")

    assert (result.exit, shell.urls, "A" in os.environ) == (2, [], False)
    assert ".env has an invalid line 3" in result.err
    assert "hidden" not in result.err


@pytest.mark.parametrize(
    "scope", ["read:orders,billing", "read:orders,start:billing", "read:a b", "read: a", "read:a/b"]
)
async def test_a_key_for_a_namespace_that_cannot_exist_is_refused(shell, project, capsys, scope):
    """Such a key would open nothing."""
    result = await shell("key", "create", "shop", "--file", "keys", "--scope", scope)

    assert (result.exit, os.listdir()) == (2, [])
    assert re.search("repeat the option|no namespace can be called", capsys.readouterr().err)
    assert (await shell("key", "create", "shop", "--file", "keys", "--scope", "read,start:eu-*")).exit == 0
