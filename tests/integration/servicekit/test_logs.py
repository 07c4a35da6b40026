"""Log lines: their fields, and the data that they must not contain."""

from __future__ import annotations

import json
import logging
import os
import pty
import sys
from typing import Any

import pytest

from loom.errors import ResumeContended
from loom.ids import Credential, ExecutionId, GrantSecret, Incarnation, Namespace, Token
from loom_servicekit.observing.logs import JsonFormatter, TextFormatter
from tests.fixtures import forking

GRANT_SECRET = "5ec2e7" * 6
OWN = Credential(
    namespace=Namespace("shop"),
    execution_id=ExecutionId("order-17"),
    incarnation=Incarnation(1),
    token=Token(2),
    grant_secret=GrantSecret(GRANT_SECRET),
)
PROGRAM = "import logging; from loom_servicekit.observing.logs import *; log_to_stderr(); logging.info('hello')"


def line_of(message: str, *args: Any, error: BaseException | None = None) -> dict[str, Any]:
    """Format a line of the JSON log."""
    info = (type(error), error, error.__traceback__) if error else None
    record = logging.LogRecord("loom.timers", logging.WARNING, __file__, 1, message, args, info)
    line: dict[str, Any] = json.loads(JsonFormatter().format(record))
    return line


def raise_and_catch(error: Exception, cause: Exception | None = None) -> Exception:
    """Raise the error and return it with its traceback and cause."""
    try:
        raise error from cause
    except Exception as caught:
        return caught


def test_a_log_line_of_a_step_names_its_execution_step_and_attempt() -> None:
    """The worker has put them on the record."""
    record = logging.makeLogRecord({"msg": "paid", "loom_execution_id": "o-17", "loom_step": "pay", "loom_attempt": 2})
    line = json.loads(JsonFormatter().format(record))

    assert (line["execution_id"], line["step"], line["attempt"]) == ("o-17", "pay", 2)
    assert TextFormatter().format(record).endswith("paid execution_id=o-17 step=pay attempt=2")


def test_a_json_log_line_has_time_level_logger_and_message() -> None:
    """A message of several lines stays one record."""
    line = line_of("two\nlines of %d", 3)

    assert line.pop("time").endswith("+00:00")
    assert line == {"level": "warning", "logger": "loom.timers", "message": "two\nlines of 3"}


@pytest.mark.parametrize("about", [OWN, OWN.execution, ResumeContended("later", execution_id="order-17")], ids=repr)
def test_a_json_log_line_has_the_id_of_its_execution(about: object) -> None:
    """Operators search the log for an execution."""
    assert line_of("%s goes on", about)["execution_id"] == "order-17"
    assert "execution_id" not in line_of("%s goes on", "order-17")


def test_logs_contain_no_grant_secrets_and_no_quoted_data() -> None:
    """Databases quote the whole refused row, validators the input, below the first line of an exception."""
    quoting = raise_and_catch(ValueError("the row is invalid\nDETAIL: Failing row contains (4111 1111)"))
    outer = raise_and_catch(RuntimeError("the call failed\ninput_value='4111 1111'"), quoting)

    lines = json.dumps(line_of("%s failed: %s, %r", OWN, outer, outer, error=outer))
    record = logging.LogRecord("loom", logging.ERROR, __file__, 1, "%s: %r", (OWN, outer), (None, outer, None))  # type: ignore[arg-type]
    text = TextFormatter().format(record)

    for output in (lines, text):
        assert "the call failed" in output
        assert "the row is invalid" in output
        assert "Traceback" in output
        assert "4111" not in output
        assert GRANT_SECRET not in output


def test_logs_are_text_on_a_terminal_and_json_elsewhere() -> None:
    """A terminal means that a person reads them."""
    piped = forking.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, check=True)
    ours, theirs = pty.openpty()
    forking.run([sys.executable, "-c", PROGRAM], stderr=theirs, check=True)
    shown = os.read(ours, 1000).decode()
    os.close(ours)
    os.close(theirs)

    assert json.loads(piped.stderr)["message"] == "hello"
    assert shown.endswith("INFO root hello\r\n")
