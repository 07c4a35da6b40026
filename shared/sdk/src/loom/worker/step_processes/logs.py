"""Log records of a step's process. They go to the worker, which may have got its handlers after the import."""

from __future__ import annotations

import logging
import sys
import traceback
from collections import defaultdict
from collections.abc import Callable, Mapping
from contextvars import ContextVar, copy_context
from dataclasses import dataclass
from typing import Any

from loom.worker.step_processes.errors import SentError, pack_error, unpack_error
from loom.worker.step_processes.values import pack_mapping, pack_value, unpack_value

_call_handlers = logging.Logger.callHandlers  # Python's own, before the user's modules let Sentry wrap it

_imported_handlers: defaultdict[logging.Logger, list[logging.Handler]] = defaultdict(list)
"""The handlers that the imports have added in a step's process."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SentRecord:
    """A log record in parts."""

    kind: object
    """The packed class, which may have a `getMessage` for another style of formats."""
    fields: dict[str, object]
    """The packed attributes."""
    handled: SentError | None
    """The exception of the `except` clause that has logged the record."""


# In the worker.


def read_levels() -> dict[str, int]:
    """Return the level of each logger that has one. The root's name is empty."""
    return {name: logger.level for name, logger in _list_loggers().items() if logger.level or not name}


def handle_record(sent: SentRecord, variables: Mapping[ContextVar[Any], object]) -> None:
    """Pass a record to the handlers, with these values of context variables.

    Call this in the attempt's context, from which the record gets its execution.
    """
    record = logging.makeLogRecord({name: unpack_value(value) for name, value in sent.fields.items()})
    if isinstance(kind := unpack_value(sent.kind), type) and not isinstance(record, kind):
        record.__class__ = kind
    context = copy_context()  # a variable that the step resets must not reach its later records
    for variable, value in variables.items():
        context.run(variable.set, value)
    try:
        context.run(_handle_during, record, sent.handled)
    except Exception as error:
        # A filter has failed, so the message may still have its secrets.
        frames = "".join(traceback.format_exception(error, chain=False))
        sys.stderr.write(f"can't log the record from {record.pathname}:{record.lineno}:\n{frames}")


def _handle_during(record: logging.LogRecord, handled: SentError | None) -> None:
    logger = logging.getLogger(record.name)
    if handled is None:
        logger.handle(record)
        return
    error = unpack_error(handled)
    frames = error.__traceback__
    try:
        raise error
    except BaseException:
        # A formatter may ask `sys.exc_info()` for the traceback, as that of structlog does.
        BaseException.__setattr__(error, "__traceback__", frames)
        logger.handle(record)


# In the step's process.


def forward_records(levels: dict[str, int], send: Callable[[SentRecord], object]) -> None:
    """Send all records to the worker from now on. A handler that a step adds later gets them, too."""
    for logger in _list_loggers().values():
        # The worker has run the same imports, so each record would appear twice.
        _imported_handlers[logger] += [each for each in logger.handlers if type(each) is not logging.NullHandler]
        logger.handlers = []
    for name, level in levels.items():
        logging.getLogger(name).setLevel(level)
    logging.root.addHandler(logging.NullHandler())

    def call_handlers(logger: logging.Logger, record: logging.LogRecord) -> None:
        try:
            send(pack_record(record))
        except Exception:
            # The record comes from a fork, or from a thread that has outlived its attempt.
            _handle_here(logger, record)
        if logger.hasHandlers():
            _call_handlers(logger, record)

    logging.Logger.callHandlers = call_handlers  # type: ignore[assignment]


def pack_record(record: logging.LogRecord) -> SentRecord:
    """Return the record as data. Its message stays unformatted, because a handler's filter may mask an argument."""
    fields = {name: pack_value(value) for name, value in vars(record).items() if name != "args"}
    fields["args"] = pack_mapping(record.args) if isinstance(record.args, Mapping) else pack_value(record.args)
    handled = sys.exception()
    return SentRecord(
        kind=pack_value(type(record)), fields=fields, handled=None if handled is None else pack_error(handled)
    )


def _handle_here(logger: logging.Logger, record: logging.LogRecord) -> None:
    """Pass a record to the handlers of the imports, whose filters may hide secrets. Without any, print the record."""
    handlers = list(_imported_handlers[logger])
    while logger.propagate and logger.parent is not None:
        logger = logger.parent
        handlers += _imported_handlers[logger]
    for handler in handlers or [logging.StreamHandler(sys.stderr)]:
        if record.levelno >= handler.level:
            handler.handle(record)


def _list_loggers() -> dict[str, logging.Logger]:
    named = {"": logging.root, **logging.root.manager.loggerDict}
    return {name: logger for name, logger in named.items() if isinstance(logger, logging.Logger)}
