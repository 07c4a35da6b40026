"""Log records on their way from a step's process to the worker's handlers. Both ends run in the test."""
# ruff: noqa: D103 - tests are named by what they show

import contextvars
import logging
import pickle
import sys
import threading
import traceback
from collections import defaultdict, namedtuple
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import partial
from types import MappingProxyType, SimpleNamespace

import pytest

from loom.worker.step_processes import logs, program, values
from tests.fixtures.mutants.rewriting import rewrite_in_place

REQUEST = contextvars.ContextVar("request", default="none")
LOCK = threading.Lock()

Point = namedtuple("Point", "x y")


@dataclass
class Card:
    """A value with a pickle."""

    number: str


class Folder:
    """A value whose end has an effect."""

    def __del__(self): ...


class Query:
    """A value that is as lazy as Django's QuerySet."""

    def _fetch_all(self): ...


class Partial:
    """A value whose copy can't be printed."""

    def __init__(self):
        self.name = "whole"

    def __getstate__(self):
        return {"other": 1}

    def __str__(self):
        return self.name


class Secrets(dict):
    """A container without a pickle, whose text hides its members."""

    def __repr__(self):
        return "<secrets>"


class BraceRecord(logging.LogRecord):
    """A record with another style of formats."""

    def getMessage(self):
        return self.msg.format(*self.args)


class Inbox(logging.Handler):
    """A handler of the worker."""

    def __init__(self):
        super().__init__()
        self.records = []

    def emit(self, record):
        self.records.append(record)


@pytest.fixture
def inbox(monkeypatch):
    inbox = Inbox()
    monkeypatch.setattr(logging.getLogger("far"), "handlers", [inbox])
    monkeypatch.setattr(logging.getLogger("far"), "propagate", False)
    return inbox


def pack(msg, *args, kind=logging.LogRecord, **extra):
    record = kind("far", logging.WARNING, "jobs.py", 7, msg, args, None)
    vars(record).update(extra)
    return pickle.loads(pickle.dumps(logs.pack_record(record)))


def send(inbox, msg, *args, **extra):
    logs.handle_record(pack(msg, *args, **extra), {})
    return inbox.records[-1]


@pytest.mark.parametrize(
    "value", [b"a", (1, [2]), {1: {2}}, Decimal("1.50"), date(2026, 3, 10), Card("4111"), Point(1, 2)], ids=repr
)
def test_a_value_keeps_its_type_as_message_argument_and_extra(inbox, value):
    record = send(inbox, value, 0, value, order=value)

    for copy in (record.msg, record.args[1], record.order):
        assert copy == value
        assert type(copy) is type(value)


def test_the_formatter_of_structlog_gets_its_event_and_its_logger(inbox):
    record = send(inbox, {"event": "paid", "cents": 5, "lock": LOCK}, _logger=logging.getLogger("far"))

    assert record.msg == {"event": "paid", "cents": 5, "lock": str(LOCK)}
    assert record._logger is logging.getLogger("far")


@pytest.mark.parametrize("make", [dict, partial(defaultdict, lambda: 0), MappingProxyType])
def test_a_filter_masks_an_argument_beside_one_that_can_not_travel(inbox, make):
    inbox.addFilter(lambda record: record.args.update(password="***") or True)

    record = send(inbox, "%(password)s %(lock)r", make({"password": "secret", "lock": LOCK}))

    assert record.getMessage() == f"*** {LOCK!r}"


def test_a_container_without_a_pickle_keeps_its_members_unless_it_hides_them(inbox):
    record = send(inbox, "%s %s", defaultdict(lambda: 0, user="ada"), Secrets(password="secret", lock=LOCK))

    assert record.args == ({"user": "ada"}, "<secrets>")


def test_a_value_of_a_library_that_the_worker_lacks_fits_its_formats(inbox, tmp_path, monkeypatch):
    (tmp_path / "huge_numbers.py").write_text("class Number(int):\n __str__ = int.__repr__\n __repr__ = lambda _: 'N'")
    monkeypatch.syspath_prepend(tmp_path)
    sent = pack("%s %r %d %.1f %x", *[__import__("huge_numbers").Number(17)] * 5)
    del sys.modules["huge_numbers"]

    logs.handle_record(sent, {})

    assert inbox.records[0].getMessage() == "17 N 17 17.0 11"
    assert "huge_numbers" not in sys.modules


def test_a_value_whose_copy_would_do_harm_becomes_a_text(inbox):
    harmful = [SimpleNamespace(folder=Folder()), Query(), Partial(), Card("1" * values.PICKLE_BYTES_MAX)]

    record = send(inbox, "", harmful=harmful)

    assert [type(each) for each in record.harmful] == [values.Text] * 4


def test_a_container_may_contain_itself(inbox):
    ring = [1]
    ring.append(ring)

    assert send(inbox, "%s", ring).args == ([1, "[1, [...]]"],)


def test_a_record_keeps_its_class(inbox):
    assert send(inbox, "paid {}", 5, kind=BraceRecord).getMessage() == "paid 5"


def test_exceptions_keep_their_frames_wherever_a_formatter_looks(inbox):
    inbox.addFilter(lambda record: vars(record).update(current=sys.exception()) or True)
    try:
        {}["price"]
    except KeyError as error:
        sent = pack({"error": error}, exc_info=sys.exc_info())

    logs.handle_record(sent, {})

    (record,) = inbox.records
    assert record.current is not None
    for frames in (record.exc_info[2], record.msg["error"].__traceback__, record.current.__traceback__):
        assert [frame.line for frame in traceback.extract_tb(frames)] == ['{}["price"]']


def test_a_filter_that_fails_shows_no_secret(inbox, capsys):
    inbox.addFilter(lambda record: record.args["token"])

    logs.handle_record(pack("%(password)s", {"password": "hunter2"}), {})

    printed = capsys.readouterr().err
    assert "can't log the record from jobs.py:7" in printed
    assert "KeyError: 'token'" in printed
    assert "hunter2" not in printed


def test_a_variable_only_reaches_the_record_that_it_came_with(inbox):
    inbox.addFilter(lambda record: vars(record).update(request=REQUEST.get()) or True)

    logs.handle_record(pack("first"), {REQUEST: "r-1"})
    logs.handle_record(pack("second"), {})

    assert [record.request for record in inbox.records] == ["r-1", "none"]


def test_the_worker_keeps_its_own_value_of_a_variable_that_can_not_come_back(inbox):
    def unpack(module, *, is_workers):
        name = program.Name(module, "REQUEST")
        return program.unpack_variables([program.SentVariable(name, values.pack_value(LOCK), is_workers)])

    assert unpack(__name__, is_workers=False) == {REQUEST: str(LOCK)}
    assert unpack(__name__, is_workers=True) == {}
    assert unpack("only_in_the_process", is_workers=False) == {}


def test_a_record_that_can_not_reach_the_worker_passes_the_handlers_of_the_imports(inbox, monkeypatch):
    monkeypatch.setattr(logs, "_imported_handlers", defaultdict(list, {logging.getLogger("far"): [inbox]}))
    record = logging.makeLogRecord({"levelno": logging.INFO})

    logs._handle_here(logging.getLogger("far.fork"), record)

    assert inbox.records == [record]


HARM = test_a_value_whose_copy_would_do_harm_becomes_a_text
MEMBERS = test_a_container_without_a_pickle_keeps_its_members_unless_it_hides_them
FRAMES = test_exceptions_keep_their_frames_wherever_a_formatter_looks
VARIABLES = test_the_worker_keeps_its_own_value_of_a_variable_that_can_not_come_back
MUTANTS = (
    (values._HarmlessPickler.reducer_override, '"__del__"', '"other"', HARM),
    (values._HarmlessPickler.reducer_override, '"_fetch_all"', '"other"', HARM),
    (values._pack_object, "_SmallFile()", "io.BytesIO()", HARM),
    (values.unpack_value, "str(copy)", "pass", HARM),
    (values.pack_value, "_has_plain_text(type(value))", "True", MEMBERS),
    (values.pack_value, "in _CONTAINERS:\n        if", "in ():\n        if", MEMBERS),
    (logs._handle_during, "handled is None", "True", FRAMES),
    (logs._handle_during, '"__traceback__"', '"other"', FRAMES),
    (program.unpack_variables, "each.is_workers and", "False and", VARIABLES),
    (program.unpack_variables, "not isinstance(variable, contextvars.ContextVar)", "False", VARIABLES),
)


@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(inbox, function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test(inbox)
