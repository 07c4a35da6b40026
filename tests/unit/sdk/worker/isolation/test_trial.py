"""The socket between a worker and the process in which it runs a quarantined execution."""

import socket
from typing import Any, cast

from pydantic import TypeAdapter

from loom.worker.isolation.trial import BYTES_MAX, END, Trial, TrialStatus


def test_status_reports_stay_whole_if_the_socket_is_full() -> None:
    """A monitor that reads rarely may miss reports, but never reads half of one."""
    own, monitor = socket.socketpair()
    own.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1)  # the smallest that the system allows
    own.setblocking(False)
    trial = Trial(own, cast(Any, None))
    steps = tuple(f"step {number}" for number in range(1_000))
    received = b""

    with own, monitor:
        for _ in range(50):
            for _ in range(20):
                trial.report_steps(steps)
            received += monitor.recv(BYTES_MAX)

    *reports, _ = received.split(END)
    assert 0 < len(reports) < 50 * 20
    assert {TypeAdapter(TrialStatus).validate_json(report) for report in reports} == {TrialStatus(steps=steps)}
