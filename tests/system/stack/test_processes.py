"""The four services as processes, started as in a container."""

from __future__ import annotations

import asyncio
import json
import os
import subprocess
import sys
import time

import pytest

from loom.client.event_store import HttpEventStore
from loom.kernel import calls as c
from tests.fixtures import forking
from tests.fixtures.replicas import ROLES, Replica
from tests.fixtures.stack import Stack

HEALTHY_S = 10.0


def loom(*words: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """Run the CLI with no Loom variables except these."""
    environ = {name: value for name, value in os.environ.items() if not name.startswith("LOOM_")} | variables
    return forking.run(
        [sys.executable, "-m", "loom_cli", *words], env=environ, capture_output=True, text=True, timeout=60, check=False
    )


def healthcheck(replica: Replica, *words: str) -> int:
    """Return the exit code of the check that a container of this replica runs."""
    return loom("healthcheck", replica.role, *words, LOOM_PORT=str(replica.port)).returncode


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("role", ROLES)
@pytest.mark.usefixtures("cold_starts")
def test_a_service_with_invalid_settings_lists_all_of_them_and_exits(role: str) -> None:
    """It exits with 2."""
    result = loom(role, LOOM_PORT="many", LOOM_DEV="perhaps", LOOM_ACCESS_KEYS="keys")

    assert result.returncode == 2
    assert {line.partition(":")[0] for line in result.stderr.splitlines()} == {"LOOM_PORT", "LOOM_DEV"}


@pytest.mark.parametrize("role", ROLES)
def test_services_exit_within_ten_seconds_of_sigterm(stack: Stack, role: str) -> None:
    """They drain, exit with 0 and can be started again."""
    replica = stack[f"{role}-1"]

    began = time.monotonic()
    status = replica.stop()
    took_s = time.monotonic() - began
    replica.start()
    replica.await_ready()

    assert status == 0
    assert took_s < HEALTHY_S
    assert "Traceback" not in replica.read_log()


async def test_the_common_url_works_while_a_replica_is_dead_or_suspended(stack: Stack) -> None:
    """Clients have one URL, as behind a Kubernetes Service."""
    first = stack["event-store-1"]
    async with HttpEventStore(stack.url) as store:
        first.kill()
        epochs = [(await store.ask(c.ReadStore())).epoch for _ in range(4)]
        first.start()
        first.await_ready()
        first.freeze()
        try:
            while first.port in stack.balancers["event-store"].ready:  # noqa: ASYNC110 - a thread can set no asyncio event
                await asyncio.sleep(0.05)
            epochs += [(await store.ask(c.ReadStore())).epoch for _ in range(4)]
        finally:
            first.thaw()

    assert epochs == [1] * 8


def test_healthcheck_exit_code_follows_the_services_readiness(stack: Stack) -> None:
    """It is 0 or 1, since containers know no other result."""
    replica = stack["retention-1"]
    assert (healthcheck(replica), healthcheck(replica, "--live")) == (0, 0)

    replica.stop()
    assert (healthcheck(replica), healthcheck(replica, "--live")) == (1, 1)

    replica.start()
    replica.await_ready()


def test_service_logs_have_one_json_object_per_line(stack: Stack) -> None:
    """Log collectors need this. Libraries or the server might otherwise write lines in another format."""
    for replica in stack.replicas.values():
        lines = [json.loads(line) for line in replica.read_log().splitlines()]

        assert lines
        assert all(line.keys() >= {"time", "level", "logger", "message"} for line in lines)
