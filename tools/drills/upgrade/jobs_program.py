"""A job for `loom run`, and a web process that enqueues it until SIGTERM. Both releases run this file.

UPGRADE_NAME names the process. The ledgers are in the current folder.
"""

import os
import signal
import threading
import time
from itertools import count
from pathlib import Path

import loom

ACCEPTED, DONE, CALLED = "accepted.txt", "done.txt", "called.txt"
RATE = 5  # calls a second; a single web process enqueues more, so that these jobs wait
EVERY_S = 0.05


def _note(ledger: str, line: str) -> None:
    with Path(ledger).open("a") as file:
        file.write(f"{line}\n")


@loom.job
def mail(web: str, number: int) -> None:
    """Note who has enqueued this job, and who runs it."""
    _note(DONE, f"{web} {number} {os.environ['UPGRADE_NAME']}")


@loom.job(rate=loom.Rate("vendor", RATE))
def call_vendor(web: str, number: int) -> None:
    """Also note the time."""
    _note(CALLED, f"{time.monotonic()} {os.environ['UPGRADE_NAME']}")
    _note(DONE, f"{web} {number} {os.environ['UPGRADE_NAME']}")


def enqueue_until_stopped(name: str) -> None:
    """Every tenth job has a delay, so that it needs the timers of the leader. Every third has a rate."""
    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    for number in count(time.time_ns()):  # a process that starts again must not repeat a number
        job = mail if number % 3 else call_vendor
        job.options(delay=None if number % 10 else 1).enqueue(name, number)
        _note(ACCEPTED, f"{name} {number}")
        if stopped.wait(EVERY_S):
            return


if __name__ == "__main__":
    enqueue_until_stopped(os.environ["UPGRADE_NAME"])
