"""The log of a process on stderr: readable text on a terminal, one JSON object a line elsewhere."""

from __future__ import annotations

import json
import logging
import sys
import traceback
from collections.abc import Iterator, Mapping
from copy import copy
from dataclasses import dataclass
from datetime import UTC, datetime
from types import TracebackType
from typing import Any, Literal

from opentelemetry import trace

from loom.errors import LoomError
from loom_servicekit.settings import read_settings

LogFormat = Literal["json", "text"]

CAUSES_MAX = 10  # of one exception, because a chain of causes may be a loop

_ExcInfo = tuple[type[BaseException], BaseException, TracebackType | None] | tuple[None, None, None]


@dataclass(frozen=True, slots=True, kw_only=True)
class LogSettings:
    """`log`: None is text on a terminal and JSON elsewhere."""

    log: LogFormat | None = None


def log_settings(environ: Mapping[str, str]) -> LogSettings:
    """Read the settings of a process that has no others. Raises SettingsError."""
    return read_settings(LogSettings, environ)


def log_to_stderr(format: LogFormat | None = None, level: int = logging.INFO) -> None:
    """Configure logging for this process. The chatty Kafka client is limited to warnings."""
    is_text = sys.stderr.isatty() if format is None else format == "text"
    handler = logging.StreamHandler()
    handler.setFormatter(TextFormatter() if is_text else JsonFormatter())
    logging.basicConfig(level=level, handlers=[handler])
    logging.getLogger("aiokafka").setLevel(logging.WARNING)


class BriefFormatter(logging.Formatter):
    """A formatter that cuts the text of exceptions after one line: below it, databases and validators quote data."""

    def format(self, record: logging.LogRecord) -> str:
        if isinstance(record.args, tuple) and any(isinstance(arg, BaseException) for arg in record.args):
            record = copy(record)
            record.args = tuple(_Brief(arg) if isinstance(arg, BaseException) else arg for arg in record.args or ())
        return super().format(record)

    def formatException(self, ei: _ExcInfo) -> str:  # noqa: N802 - the library calls it so
        causes = list(_causes_of(ei[1]))
        return "\nwhich led to:\n".join(map(_trace_of, reversed(causes)))


class TextFormatter(BriefFormatter):
    """A formatter for text. Each line ends with the running execution and step, and the current trace and span."""

    def __init__(self, format: str = "%(asctime)s %(levelname)s %(name)s %(message)s") -> None:
        super().__init__(format)

    def format(self, record: logging.LogRecord) -> str:
        ids = _origin_of(record) | _span_of()
        return " ".join((super().format(record), *(f"{name}={value}" for name, value in ids.items())))


class JsonFormatter(BriefFormatter):
    """A formatter for JSON objects: time, level, logger, message, and the known ids of execution, trace and span."""

    def format(self, record: logging.LogRecord) -> str:
        line: dict[str, object] = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "message": super().format(_without_exception(record)),
            **_origin_of(record),
            **_span_of(),
        }
        if execution_id := _execution_of(record):
            line["execution_id"] = execution_id
        if record.exc_info:
            line["exception"] = self.formatException(record.exc_info)
        return json.dumps(line)


class _Brief:
    """An exception that formats to the first line of its text."""

    def __init__(self, error: BaseException) -> None:
        self._error = error

    def __str__(self) -> str:
        return str(self._error).partition("\n")[0]

    def __repr__(self) -> str:
        return f"{type(self._error).__name__}({str(self)!r})"


def _causes_of(error: BaseException | None) -> Iterator[BaseException]:
    for _ in range(CAUSES_MAX):
        if error is None:
            return
        yield error
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)


def _trace_of(error: BaseException) -> str:
    frames = "".join(traceback.format_tb(error.__traceback__))
    return f"Traceback (most recent call last):\n{frames}{type(error).__qualname__}: {_Brief(error)}"


def _without_exception(record: logging.LogRecord) -> logging.LogRecord:
    """Return a copy that formats to the message alone."""
    bare = copy(record)
    bare.exc_info = bare.exc_text = bare.stack_info = None
    return bare


def _origin_of(record: logging.LogRecord) -> dict[str, object]:
    """Return the execution, step and attempt that wrote the record. A worker's `log_records.py` adds them."""
    found = {name: getattr(record, f"loom_{name}", None) for name in ("execution_id", "step", "attempt")}
    return {name: value for name, value in found.items() if value is not None}


def _span_of() -> dict[str, str]:
    at = trace.get_current_span().get_span_context()
    return {"trace_id": f"{at.trace_id:032x}", "span_id": f"{at.span_id:016x}"} if at.is_valid else {}


def _execution_of(record: logging.LogRecord) -> str | None:
    """Find the execution that a line is about: among its arguments, or in the span that it was written in."""
    args = record.args if isinstance(record.args, tuple) else ()
    attributes = getattr(trace.get_current_span(), "attributes", None) or {}
    found = (*map(_id_in, args), attributes.get("loom.execution.id"))
    return next((str(id) for id in found if id is not None), None)


def _id_in(arg: Any) -> str | None:
    if isinstance(arg, LoomError):
        return arg.extensions.get("execution_id")
    return getattr(getattr(arg, "execution", arg), "execution_id", None)
