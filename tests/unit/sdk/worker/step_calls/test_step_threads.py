"""The threads for sync steps wake each other, one at a time. No call may be left waiting for that."""

import threading

import pytest

from loom.worker.step_calls.threads import StepThreads

PATIENCE_S = 30


@pytest.mark.parametrize("count", [2, 50])
def test_calls_that_wait_for_each_other_all_get_a_thread(count):
    """In the second round, all threads exist and sleep."""
    threads, barrier = StepThreads(count), threading.Barrier(count)

    for _ in range(3):
        calls = [threads.submit(barrier.wait, PATIENCE_S) for _ in range(count)]

        assert sorted(call.result(PATIENCE_S) for call in calls) == list(range(count))
    threads.shutdown()


def test_calls_beyond_the_limit_run_in_their_order_even_after_the_shutdown():
    """The only thread is busy while the calls arrive."""
    threads, goes_on, order = StepThreads(1), threading.Event(), []
    threads.submit(goes_on.wait, PATIENCE_S)
    calls = [threads.submit(order.append, number) for number in range(5)]

    threads.shutdown()
    goes_on.set()

    calls[-1].result(PATIENCE_S)
    assert order == list(range(5))
