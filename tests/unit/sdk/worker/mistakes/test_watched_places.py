"""A place in the code that was harmless once is still watched. From Python 3.12 on, most others are only seen once."""
# ruff: noqa: D103 - tests and workflows are named by what they do

import asyncio
import io
import json
import logging
import random
import sys
import threading
import time
from types import FunctionType, SimpleNamespace
from unittest.mock import PropertyMock, patch

import pytest

import loom
from loom.client.values.converter import encode_note
from loom.kernel.text.events import why_blocked
from loom.testing import Loom, run_virtually
from loom.worker.mistakes import monitoring
from loom.worker.mistakes.watcher import Watcher
from tests.fixtures.mutants.rewriting import rewrite_in_place


def call(function):
    return function()


def call_attribute(owner):
    return owner.read()


def call_item(functions):
    return functions[0]()


def read_clock():
    return time.time()


PLACES = {
    "parameter": (lambda: call(dict), lambda: call(time.time)),
    "attribute": (
        lambda: call_attribute(SimpleNamespace(read=dict)),
        lambda: call_attribute(SimpleNamespace(read=time.time)),
    ),
    "item": (lambda: call_item([dict]), lambda: call_item([time.time])),
    "the same call": (read_clock, read_clock),
}


def run(action):
    """Return the reason of the block, or None if the workflow has completed."""

    @loom.workflow
    async def main(ctx):
        action()

    async def scenario():
        async with Loom() as env:
            env.work(main)
            await env.client.start(main.options(id="x"))
            return why_blocked((await env.until("x", "completed", "blocked")).waits)

    return run_virtually(scenario)


@pytest.mark.parametrize("place", PLACES)
def test_a_place_that_the_application_has_used_is_still_watched(place):
    first, second = PLACES[place]
    assert run(dict) is None
    first()

    assert "the clock" in run(second)


def test_a_loop_that_first_calls_something_harmless_is_still_watched():
    def action():
        for function in (dict, list, time.time):
            function()

    assert "the clock" in run(action)


def test_another_thread_may_read_the_clock_while_a_workflow_runs():
    asked, answered = threading.Event(), threading.Event()

    def serve():
        asked.wait()
        read_clock()
        answered.set()

    def action():
        asked.set()
        while not answered.is_set():
            pass

    thread = threading.Thread(target=serve)
    thread.start()
    assert run(action) is None
    thread.join()


@pytest.mark.parametrize("is_watched", [False, True])
def test_a_tight_loop_only_reaches_a_profile_function_and_only_in_a_workflow(is_watched):
    def spin():
        for number in range(1_000):
            abs(number)

    async def spin_in_application():
        await asyncio.sleep(0)
        spin()

    run(dict)
    with (
        patch.object(monitoring, "_read_name", wraps=monitoring._read_name) as monitored,
        patch.object(Watcher, "observe", autospec=True, side_effect=Watcher.observe) as observed,
    ):
        run(spin) if is_watched else asyncio.run(spin_in_application())

    assert sum(each.args == (abs,) for each in monitored.call_args_list) <= 1
    profiled = sum(each.args[-1] is abs and each.args[-2] == "c_call" for each in observed.call_args_list)
    assert profiled == (1_000 if is_watched and sys.version_info < (3, 12) else 0)


def test_a_busy_place_of_the_application_is_left_alone():
    def spin(function):
        for _ in range(5 * monitoring.REPORTS_MAX):
            function("a".replace("a", "b"))

    run(dict)
    with patch.object(monitoring, "_read_name", wraps=monitoring._read_name) as monitored:
        spin(len)

    assert sum(each.args[0] in (len, str.replace) for each in monitored.call_args_list) < 3 * monitoring.REPORTS_MAX


def test_a_busy_place_stays_watched_if_it_is_unsafe_or_a_workflow_has_reached_it():
    def apply(function):
        return function()

    run(lambda: apply(dict))
    for _ in range(2 * monitoring.REPORTS_MAX):
        apply(dict)
        read_clock()

    assert "the clock" in run(lambda: apply(time.time))
    assert "the clock" in run(read_clock)


def write_line(file):
    file.write(
        str(len("a line")),
    )


def count_reports(work):
    """Return how often the watcher asks during the work whether a workflow is running."""
    with (
        patch.object(monitoring, "_running", wraps=monitoring._running) as running,
        patch.object(type(running), "watcher", PropertyMock(return_value=None), create=True) as asked,
    ):
        work()
    return asked.call_count


BUSY = {
    "random": lambda: [random.random() for _ in range(2 * monitoring.REPORTS_MAX)],
    "clock": lambda: [time.time() for _ in range(2 * monitoring.REPORTS_MAX)],
    "json": lambda: json.dump([0] * 2 * monitoring.REPORTS_MAX, io.StringIO()),
}


@pytest.mark.parametrize("work", BUSY)
def test_a_busy_unsafe_call_of_the_application_soon_costs_nothing(work):
    run(dict)
    BUSY[work]()
    run(dict)

    assert count_reports(BUSY[work]) < monitoring.REPORTS_MAX / 2


@pytest.mark.parametrize("rounds", [1, 2])
def test_a_workflow_cannot_write_through_a_helper_that_the_application_uses_heavily(tmp_path, rounds):
    write = FunctionType(write_line.__code__.replace(), globals())  # no workflow has reached this copy
    for _ in range(rounds):
        run(dict)
        for _ in range(2 * monitoring.REPORTS_MAX):
            write(io.StringIO())

    with (tmp_path / "ledger").open("w") as ledger:
        first = run(lambda: write(ledger))
        for _ in range(2 * monitoring.REPORTS_MAX):
            write(io.StringIO())
        second = run(lambda: write(ledger))

    assert "a change of a file" in first
    assert "a change of a file" in second
    assert (tmp_path / "ledger").read_text() == ""


def test_a_helper_that_a_workflow_has_reached_stays_watched_in_its_other_lines(tmp_path):
    def export(file, is_header):
        if is_header:
            file.write("header")
        else:
            file.write("row")

    def keep_busy():
        for number in range(4 * monitoring.REPORTS_MAX):
            export(io.StringIO(), number % 2)

    run(dict)
    keep_busy()
    assert run(lambda: export(io.StringIO(), True)) is None
    keep_busy()

    with (tmp_path / "ledger").open("w") as ledger:
        assert "a change of a file" in run(lambda: export(ledger, False))


def test_a_busy_function_of_one_line_still_counts():
    clock = type("Clock", (), {"now": property(lambda self: time.time())})()
    run(dict)
    assert all(clock.now for _ in range(2 * monitoring.REPORTS_MAX))

    assert "the clock" in run(lambda: clock.now)


def test_a_busy_call_stays_watched_if_no_tool_is_free_for_a_tripwire():
    def now():
        return time.time()

    run(dict)
    with patch.object(monitoring, "_begin_tripwires", lambda: None):
        assert all(now() for _ in range(2 * monitoring.REPORTS_MAX))

    assert "the clock" in run(now)


def test_a_library_that_the_application_uses_heavily_still_counts_in_a_workflow():
    run(dict)
    for _ in range(2 * monitoring.REPORTS_MAX):
        random.randint(1, 6)

    assert "a random value" in run(lambda: random.randint(1, 6))


def test_an_unsafe_function_that_the_application_uses_heavily_costs_nothing_and_still_counts():
    now = FunctionType(call.__code__.replace(co_name="now"), {"__name__": "pendulum"})

    def keep_busy():
        for _ in range(2 * monitoring.REPORTS_MAX):
            now(dict)

    run(dict)
    keep_busy()

    assert count_reports(keep_busy) < monitoring.REPORTS_MAX / 2
    assert "the clock" in run(lambda: now(dict))
    assert "the clock" in run(lambda: now(dict))


def test_a_timing_decorator_passes():
    def timed():
        began = time.perf_counter()
        logging.getLogger(__name__).debug("took %s", time.perf_counter() - began)

    assert run(timed) is None


@pytest.mark.parametrize(("name", "passes"), [("_log", True), ("catch_wrapper", False)])
def test_a_log_line_of_loguru_may_read_the_clock_but_its_decorator_hides_nothing(name, passes):
    of_loguru = FunctionType(call.__code__.replace(co_name=name), {"__name__": "loguru._logger"})

    assert (run(lambda: of_loguru(read_clock)) is None) is passes


def test_mutant_that_forgets_each_harmless_place_misses_a_later_call():
    def action():
        for function in (dict, time.time):
            function()

    with rewrite_in_place(monitoring._may_call_another, "return is_of_packages", "return False and is_of_packages"):
        assert (run(action) is None) is (sys.version_info >= (3, 12))


def test_the_event_loop_reads_the_clock_unwatched():
    async def spin():
        for _ in range(100):
            asyncio.get_running_loop().time()

    run(dict)
    with patch.object(monitoring, "_reports_left", {}) as watched:
        asyncio.run(spin())

    assert id(asyncio.BaseEventLoop.time.__code__) not in {code for code, _ in watched}


def test_mutant_that_takes_the_user_for_a_library_misses_the_clock():
    with rewrite_in_place(monitoring._is_for_itself, "or is_of_packages(frame.f_globals, _packages)", ""):
        assert (run(lambda: time.time()) is None) is (sys.version_info >= (3, 12))


def list_watched_calls_of_note():
    """Return the places that stay watched in a function of Loom that calls `str.replace`."""
    run(dict)
    copy = FunctionType(encode_note.__code__.replace(), encode_note.__globals__)  # Python hasn't reported its places
    with patch.object(monitoring, "_reports_left", {}) as watched:
        copy({"names": {"parameters": "id"}})
    return [offset for code, offset in watched if code == id(copy.__code__)]


def test_harmless_calls_of_loom_are_not_watched():
    assert list_watched_calls_of_note() == []


def test_mutant_that_takes_loom_for_a_library_watches_its_harmless_calls():
    with rewrite_in_place(monitoring.is_of_loom, "return ", "return False and "):
        assert bool(list_watched_calls_of_note()) is (sys.version_info >= (3, 12))


def test_a_write_without_a_buffer_works_in_the_application_and_blocks_a_workflow(tmp_path):
    """Binding such a method can crash Python 3.12, so the drill `versions` also writes without a buffer there."""
    run(dict)
    with (tmp_path / "ledger").open("wb", buffering=0) as ledger:
        ledger.write(b"application")
        reason = run(lambda: ledger.write(b"workflow"))

    assert "a change of a file" in reason
    assert (tmp_path / "ledger").read_bytes() == b"application"


@pytest.mark.parametrize("call", ["str.replace()", "str.replace(None, 'a', 'b')", "str.replace(*[])"])
def test_a_wrong_call_of_a_method_keeps_its_error(call):
    run(dict)

    with pytest.raises(TypeError, match=r"needs an argument|doesn't apply to a 'NoneType' object"):
        eval(call)  # new code, which Python reports


def test_mutant_that_binds_each_method_changes_the_error():
    with rewrite_in_place(monitoring._bind_built_in, "not issubclass(type(first), called.__objclass__)", "False"):
        run(dict)
        with pytest.raises(TypeError) as raised:
            eval("str.replace()")

    assert ("needs an argument" in str(raised.value)) is (sys.version_info < (3, 12))
