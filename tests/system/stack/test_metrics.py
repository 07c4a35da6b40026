"""Every metric of the catalogue, scraped from real processes that have done some work."""

from __future__ import annotations

import asyncio
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from loom import metrics
from loom.client.executions import Client
from loom.client.workflow_ref import workflow_ref
from loom.instruments import Gauge, Metric
from loom.metrics import CATALOGUE
from tests.fixtures import forking
from tests.fixtures.ports import keepable_ports
from tests.fixtures.scrapes import Scrape
from tests.fixtures.stack import Stack

PATIENCE_S = 90
ID, NAMESPACE = "order-5f1c", "shop-5f1c"

WORKFLOWS = """
import loom

@loom.step
async def charge() -> str:
    return "paid-5f1c"

@loom.workflow
async def order(ctx: loom.Context) -> str:
    await ctx.sleep(1)
    return await charge()
"""

MOVED = (
    metrics.APPEND,
    metrics.HTTP_REQUESTS,
    metrics.TIMER_LAG,
    metrics.RESUME_LATENCY,
    metrics.CLAIMS,
    metrics.WORKER_STEPS,
    metrics.WORKER_PLACES,
    metrics.CONSUMER,
    metrics.CONSUMER_REBALANCES,
    metrics.DB_WAIT,
    metrics.DB_CONNECTIONS,
    metrics.LOOP_LAG,
    metrics.SCHEMA_VERSION,
    metrics.SCHEMA_REQUIRED,
    metrics.FEATURE_ENABLED,
    metrics.FENCE_CANARY_OK,
)
"""Metrics that are not 0 after a workflow with a sleep and a step."""


@contextmanager
def worker(folder: Path, url: str) -> Iterator[int]:
    """Run `loom run` as a process and yield the port of its metrics."""
    (folder / "orders.py").write_text(WORKFLOWS)
    (port,) = keepable_ports(1)
    environ = {name: value for name, value in os.environ.items() if not name.startswith("LOOM_")}
    words = ["run", "orders.py", "--url", url, "--namespace", NAMESPACE, "--metrics-port", str(port)]
    with forking.Popen([sys.executable, "-m", "loom_cli", *words], cwd=folder, env=environ) as process:
        try:
            yield port
        finally:
            process.terminate()


async def scrape_complete(ports: list[int]) -> Scrape:
    """Scrape until no metric is missing, at most for PATIENCE_S."""
    deadline = asyncio.get_running_loop().time() + PATIENCE_S
    while True:
        scrape = await asyncio.to_thread(Scrape.of, ports)
        if not scrape.missing(CATALOGUE) or asyncio.get_running_loop().time() > deadline:
            return scrape
        await asyncio.sleep(0.5)


@pytest.fixture(scope="module")
def scrapes(stack: Stack, tmp_path_factory: pytest.TempPathFactory) -> tuple[Scrape, Scrape]:
    """Run one execution, then scrape all processes, and the services alone."""

    async def work() -> tuple[Scrape, Scrape]:
        services = [replica.metrics_port for replica in stack.replicas.values()]
        with worker(tmp_path_factory.mktemp("orders"), stack.url) as port:
            async with Client(stack.url, namespace=NAMESPACE) as client:
                execution = await client.start(workflow_ref("order").options(id=ID, queue="default"))
                assert await execution.result(timeout=PATIENCE_S) == "paid-5f1c"
            return await scrape_complete([*services, port]), Scrape.of(services)

    return asyncio.run(work())


def test_running_processes_export_every_metric_of_the_catalogue(scrapes: tuple[Scrape, Scrape]) -> None:
    """An alert on a metric that no process exports never fires."""
    assert scrapes[0].missing(CATALOGUE) == set()


def test_a_metric_that_no_process_exports_is_reported(scrapes: tuple[Scrape, Scrape]) -> None:
    """Negative control for exported metrics: one more gauge in the catalogue, and workers that are not scraped."""
    unfed = Gauge("loom_unfed", "For this test", fed_by=("event-store",))
    of_workers = {metric.name for metric in CATALOGUE if metric.fed_by == ("worker",)}

    assert scrapes[0].missing([*CATALOGUE, unfed]) == {"loom_unfed"}
    assert scrapes[1].missing(CATALOGUE) == of_workers != set()


@pytest.mark.parametrize("metric", MOVED, ids=lambda metric: metric.name)
def test_metrics_change_when_work_is_done(scrapes: tuple[Scrape, Scrape], metric: Metric) -> None:
    """A series that always stays 0 measures nothing."""
    assert any(sample.value > 0 for sample in scrapes[0].series(metric))


def test_only_one_replica_exports_gauges_of_the_database(scrapes: tuple[Scrape, Scrape]) -> None:
    """Dashboards would add up the values of two event stores."""
    assert len(scrapes[0].series(metrics.OUTBOX_OLDEST)) == 1


def test_metrics_contain_no_execution_ids_and_no_namespaces(scrapes: tuple[Scrape, Scrape]) -> None:
    """Labels are kept for long, shown to many, and cost a series for each value."""
    assert metrics.HTTP_REQUESTS.name in scrapes[0].text
    assert ID not in scrapes[0].text
    assert NAMESPACE not in scrapes[0].text


def test_service_logs_contain_no_payloads(scrapes: tuple[Scrape, Scrape], stack: Stack) -> None:
    """People who read logs must not see the data of workflows."""
    logs = "".join(replica.read_log() for replica in stack.replicas.values())

    assert "metrics on http" in logs
    assert "paid-5f1c" not in logs
