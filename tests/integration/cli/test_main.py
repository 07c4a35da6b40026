import json
import subprocess
from pathlib import Path
from pkgutil import iter_modules

import pytest

from loom_cli import commands
from loom_cli.commands import load_commands, services
from loom_cli.exits import Exit
from loom_cli.frame.parsing import parser_of
from loom_cli.menu import SUMMARIES
from tests.fixtures import forking
from tests.fixtures.cli.processes import LOOM, loom
from tests.fixtures.cli.shell import Shell


async def test_help_lists_every_command_and_exit_code(shell: Shell) -> None:
    """The exit codes are printed where a user looks for them."""
    result = await shell("--help")

    assert result.exit == 0
    for command in load_commands():
        assert f"  {command.name} " in result.out
        assert command.summary in result.out
    for exit in Exit:
        assert f"  {exit:d}  {exit.meaning}" in result.out
    assert (await shell("help")).out == result.out


async def test_help_lists_the_commands_under_headings_with_the_everyday_ones_first(shell: Shell) -> None:
    """Each command is under one heading."""
    _, _, *sections, _ = (await shell("--help")).out.split("\n\n")
    names = [[line.split()[0] for line in section.splitlines()[1:]] for section in sections]

    assert sections[0].startswith("Everyday commands:\n")
    assert {"new", "dev", "start", "list", "why"} <= set(names[0])
    assert sorted(name for section in names for name in section) == sorted(
        {command.name for command in load_commands()}
    )


def test_each_command_is_in_the_module_of_its_name() -> None:
    """A newcomer can guess the file, and no module is missing from the help."""
    modules = {module.name for module in iter_modules(commands.__path__)} - {"services"}

    assert modules == {command.name.replace("-", "_") for command in load_commands()} - {
        name.replace("-", "_") for name in services.COMMANDS
    }
    assert [command.name for command in load_commands()] == list(SUMMARIES)


async def test_an_unknown_command_exits_with_2_and_a_suggestion(shell: Shell) -> None:
    """For example `strat` suggests `start`."""
    result = await shell("strat", "order")

    assert (result.exit, result.out) == (2, "")
    assert "did you mean start?" in result.err


@pytest.mark.parametrize(
    "words",
    [
        ["start"],
        ["start", "order", "--input", "{"],
        ["start", "order", "--input", "NaN"],
        ["start", "order", "--id", ""],
        ["send", "o-1", "paid", "--id", ""],
        ["start", "order", "--delay", "soon"],
        ["start", "order", "--if-exists", "perhaps"],
        ["list", "--status", "lost"],
        ["list", "--url", "127.0.0.1:7300"],
        ["list", "--url", "http://[::1"],
        ["terminate", "o-1", "--incarnation", "99999999999999999999"],
        ["show"],
        ["show", "o-1", "--jso"],
    ],
)
async def test_invalid_arguments_exit_with_2_before_any_request(
    shell: Shell, words: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    """Abbreviated options are not accepted."""
    result = await shell(*words)

    assert (result.exit, result.out, shell.urls) == (2, "", [])
    assert "usage: loom" in capsys.readouterr().err


@pytest.mark.parametrize(("command", "required"), [("start", "WORKFLOW"), ("run", "TARGET")])
async def test_a_usage_error_lists_only_required_arguments(
    shell: Shell, command: str, required: str, capsys: pytest.CaptureFixture[str]
) -> None:
    """A workflow may have no arguments."""
    await shell(command)

    assert capsys.readouterr().err.endswith(f"the following arguments are required: {required}\n")


@pytest.mark.parametrize(
    ("words", "option"),
    [
        (["start", "order", "1", "--input", "[2]"], "--input"),
        (["send", "o-1", "paid", "5", "--arg", "3"], "--arg"),
    ],
)
async def test_arguments_that_would_have_no_effect_are_refused(shell: Shell, words: list[str], option: str) -> None:
    """The workflow would run without them."""
    result = await shell(*words)

    assert (result.exit, result.out, shell.urls) == (2, "", [])
    assert f"loom: invalid: {option}" in result.err


async def test_a_request_refused_as_invalid_exits_with_2(shell: Shell) -> None:
    """It makes no difference whether the command or the server finds the mistake."""
    result = await shell("start", "order", "--id", "not/an/id")

    assert result.exit == 2
    assert "loom: invalid:" in result.err


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("command", load_commands(), ids=lambda command: command.name)
def test_every_command_offers_json(command: object) -> None:
    """Scripts can rely on `--json` everywhere."""
    parser = parser_of(command)  # type: ignore[arg-type]

    assert "--json" in parser.format_help()


def test_an_unreachable_server_exits_with_7_and_advice(tmp_path: Path) -> None:
    """The message has the URL and suggests `loom dev`, without a traceback."""
    result = loom("list", "--url", "http://127.0.0.1:9", cwd=tmp_path)
    json_result = loom("list", "--json", cwd=tmp_path, LOOM_URL="http://127.0.0.1:9")

    assert (result.returncode, result.stdout) == (7, "")
    assert "http://127.0.0.1:9" in result.stderr
    assert "loom dev" in result.stderr
    assert "Traceback" not in result.stderr
    assert json_result.returncode == 7
    assert json.loads(json_result.stderr)["code"] == "unavailable"


def test_closing_the_pipe_of_a_command_is_not_an_error(tmp_path: Path) -> None:
    """`loom list | head -1` prints no error."""
    with forking.Popen(
        [*LOOM, "--help"],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        cwd=tmp_path,
    ) as process:
        assert process.stdout is not None
        process.stdout.close()
        assert process.stderr is not None
        assert process.stderr.read() == ""


@pytest.mark.exhaustive
def test_an_env_file_may_have_any_text_in_an_ascii_locale(tmp_path: Path) -> None:
    """The variables get the file's UTF-8."""
    (tmp_path / ".env").write_text("LOOM_ACCESS_KEYS=nøkler", "utf-8")
    ascii_only = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}

    result = loom("key", "create", "shop", "--env-file", ".env", cwd=tmp_path, **ascii_only)

    assert (result.returncode, (tmp_path / "nøkler").exists()) == (0, True)


@pytest.mark.parametrize("url", ["postgresql://ada:hid den#\\/hidden@db/loom", "postgresql://db/loom?password=hidden"])
@pytest.mark.parametrize("line", ["doctor URL", "dev --port URL", "doctor --database=URL", "features URL"])
async def test_a_usage_error_does_not_print_the_password_of_a_url(
    shell: Shell, line: str, url: str, capsys: pytest.CaptureFixture[str]
) -> None:
    """A database's URL may be given to the wrong option, and the error ends up in a log."""
    result = await shell(*(word.replace("URL", url) for word in line.split()))

    message = capsys.readouterr().err
    assert result.exit == 2
    assert "postgresql://…" in message
    assert "hid" not in message
    assert "begins with -" not in message


def test_a_malformed_url_of_an_embedded_loom_is_not_printed(tmp_path: Path) -> None:
    """The error says how to encode the password."""
    result = loom("list", "--url", "postgresql://ada:hid den#/hidden@db/loom", cwd=tmp_path)

    assert (result.returncode, "percent-encode" in result.stderr, "hid" in result.stderr) == (2, True, False)
