import io
import json

import pytest

from loom.client.http.transport import Unreachable
from loom.errors import ERRORS, NotFound, Stale, StoreUnavailable
from loom.ids import Token
from loom.wire.scopes import Scope
from loom_cli.frame.advice import advise
from loom_cli.frame.output import FieldsBlock, Output, TableBlock
from loom_servicekit.access.judge import Allowance, Caller, judge


class Terminal(io.StringIO):
    """A stream that claims to be a terminal."""

    def isatty(self) -> bool:
        return True


def an_output(
    stream: type[io.StringIO] = io.StringIO, *, json: bool = False
) -> tuple[Output, io.StringIO, io.StringIO]:
    """Return an output over two streams of this type, and the streams."""
    stdout, stderr = stream(), stream()
    return Output(json=json, stdout=stdout, stderr=stderr), stdout, stderr


def test_only_results_go_to_stdout() -> None:
    """Scripts can read stdout without filtering. Hints and progress go to stderr."""
    output, stdout, stderr = an_output()

    output.result({"a": 1}, FieldsBlock((("a", "1"),)), TableBlock(("b",), (("2",),)))
    output.say("noted")
    output.hint("loom list", "to see it")
    output.problem(NotFound("no execution x", execution_id="x"))

    assert stdout.getvalue() == "a  1\n\nB\n2\n"
    assert stderr.getvalue().splitlines() == [
        "noted",
        "next: loom list   # to see it",
        "loom: not-found: no execution x",
        "  execution_id  x",
        "  next: loom list",
    ]


def test_with_json_results_and_errors_are_one_document_each() -> None:
    """There are no hints on stdout, and stderr has the error's code."""
    output, stdout, stderr = an_output(json=True)

    output.result({"token": Token((1 << 32) | 3)}, FieldsBlock((("a", "1"),)))
    output.hint("loom list")
    output.problem(Stale("too late", current_token=Token(7), execution_id="x"))

    assert json.loads(stdout.getvalue()) == {"token": str((1 << 32) | 3)}
    assert json.loads(stderr.getvalue()) == {
        "code": "stale",
        "detail": "too late",
        "exit": 1,
        "next": "loom ownership x   # shows the execution's current owner",
        "current_token": "7",
        "execution_id": "x",
    }


def test_only_a_terminal_shows_the_label_of_a_value() -> None:
    """A script gets the bare value."""
    piped, piped_stdout, _ = an_output()
    shown, shown_stdout, _ = an_output(Terminal)

    for output in (piped, shown):
        output.value({}, "m-1", label="message ID")

    assert (piped_stdout.getvalue(), shown_stdout.getvalue()) == ("m-1\n", "message ID: m-1\n")


def test_output_to_a_pipe_has_no_escape_sequences() -> None:
    """Negative control: output to a terminal has colours."""
    plain, plain_stdout, _ = an_output()
    drawn, drawn_stdout, _ = an_output(Terminal)
    sheet = TableBlock(("status", "what"), (("failed", "[bold]not markup[/bold] :smile:"),))

    plain.result(None, sheet)
    drawn.result(None, sheet)

    assert "\x1b" not in plain_stdout.getvalue()
    assert "[bold]not markup[/bold] :smile:" in drawn_stdout.getvalue()


def test_long_cells_are_wrapped_on_a_terminal_and_not_cut(monkeypatch: pytest.MonkeyPatch) -> None:
    """An id that is cut off would be useless."""
    monkeypatch.setenv("COLUMNS", "40")
    output, stdout, _ = an_output(Terminal)

    output.result(None, TableBlock(("id",), (("x" * 100,),)))

    assert stdout.getvalue().count("x") == 100


def test_progress_without_a_terminal_is_one_line_per_change() -> None:
    """A log file must not get a line for each check."""
    output, stdout, stderr = an_output()

    with output.progress() as say:
        for text in ("pending", "pending", "running"):
            say(text)

    assert stderr.getvalue() == "pending\nrunning\n"
    assert stdout.getvalue() == ""


def test_progress_on_a_terminal_is_updated_in_place() -> None:
    """Negative control for progress without a terminal. The line disappears when the waiting is over."""
    output, stdout, _ = an_output(Terminal)

    with output.progress() as say:
        say("pending")

    assert stdout.getvalue() == ""


def test_the_error_for_an_unreachable_server_has_its_url_and_advice() -> None:
    """It suggests `loom dev`."""
    output, _, stderr = an_output()
    error = StoreUnavailable("nobody listens there")
    error.__cause__ = Unreachable()

    output.problem(error, "http://127.0.0.1:7420")

    assert "http://127.0.0.1:7420" in stderr.getvalue()
    assert "loom dev" in stderr.getvalue()


@pytest.mark.parametrize("code", ERRORS)
def test_advice_contains_only_existing_commands(code: str) -> None:
    """Users copy it."""
    from loom_cli.commands import load_commands

    advice = advise(ERRORS[code]("no", execution_id="x"), "http://localhost") or ""

    if advice.startswith("loom "):
        assert advice.split()[1] in {command.name for command in load_commands()}


def test_advice_for_a_forbidden_namespace_is_to_set_loom_namespace() -> None:
    """Listing its executions would be refused as well."""
    orders = Caller("shop", (Allowance.parse("read:orders"),))

    with pytest.raises(NotFound) as refused:
        judge(orders, Scope.READ, "payments")

    assert "LOOM_NAMESPACE" in (advise(refused.value) or "")
