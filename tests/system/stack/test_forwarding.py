"""Retention behind the event store's address, with two replicas."""

from tests.fixtures.cli.processes import loom
from tests.fixtures.stack import running_stack


def test_a_sweep_reaches_the_replica_that_leads(tmp_path):
    """The load balancer sends every other request to the replica that refuses it."""
    with running_stack(replicas={"event-store": 1, "retention": 2}, with_kafka=False) as stack:
        sweeps = [loom("policy", "sweep", "--url", stack.url, cwd=tmp_path) for _ in range(2)]

    assert [(sweep.returncode, sweep.stdout) for sweep in sweeps] == [(0, "no execution has expired\n")] * 2
