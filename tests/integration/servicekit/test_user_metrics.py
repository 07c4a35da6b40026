"""A worker's port also serves the metrics of `prometheus_client`, and none of them spoils Loom's own."""

import threading
from collections import Counter

import prometheus_client
import pytest
from prometheus_client.core import GaugeMetricFamily

from loom.metrics import WORKER_STEPS
from loom_servicekit.observing import user_metrics
from loom_servicekit.observing.user_metrics import UserMetrics
from tests.fixtures.cli.processes import loom, loom_dev, run_worker
from tests.fixtures.documents import list_blocks
from tests.fixtures.ports import keepable_ports
from tests.fixtures.scrapes import Scrape

IN_A_PROCESS = """
@loom.job(process=True)
def send_many() -> None:
    MAILS.inc(10)
"""


@pytest.mark.exhaustive
@pytest.mark.parametrize(("has_folder", "mails"), [(False, 1), (True, 11)])
def test_the_port_of_a_worker_serves_the_counter_of_the_manual(tmp_path, has_folder, mails):
    """Only the folder has the count of a process. Prometheus would reject a scrape with a repeated series."""
    (block,) = list_blocks("docs/operate/metrics.md", "Your own metrics")
    (tmp_path / "jobs.py").write_text(f"import loom, prometheus_client\n{block}{IN_A_PROCESS}")
    (tmp_path / "counts").mkdir()
    variables = {"PROMETHEUS_MULTIPROC_DIR": str(tmp_path / "counts")} if has_folder else {}
    (port,) = keepable_ports(1)

    with loom_dev(tmp_path) as (_, started):
        server = {"LOOM_URL": started["url"]}
        with run_worker(tmp_path, "jobs.py", "--metrics-port", str(port), **server, **variables):
            assert loom("start", "send_mail", "ada", "--wait", cwd=tmp_path, **server).returncode == 0
            assert loom("start", "send_many", "--wait", cwd=tmp_path, **server).returncode == 0
            scrape = Scrape.of([port])

    assert [sample.value for sample in scrape.samples if sample.name == "mails_total"] == [mails]
    assert sum(sample.value for sample in scrape.series(WORKER_STEPS)) == 2
    assert "loom_event_loop_lag_seconds" not in "".join(file.read_text("latin-1") for file in tmp_path.glob("counts/*"))
    assert max(Counter((sample.name, str(sample.labels)) for sample in scrape.samples).values()) == 1


KILLED = """
import os, signal, loom, prometheus_client

BUSY = prometheus_client.Gauge("busy", "", multiprocess_mode="livesum")
BUSY.set(0)

@loom.job(process=True, retry=loom.Retry(1))
def crash() -> None:
    BUSY.inc()
    os.kill(os.getpid(), signal.SIGKILL)
"""


@pytest.mark.exhaustive
def test_a_live_gauge_forgets_a_killed_process(tmp_path):
    """The job has had no chance to count itself out."""
    (tmp_path / "jobs.py").write_text(KILLED)
    (tmp_path / "counts").mkdir()
    (port,) = keepable_ports(1)

    with loom_dev(tmp_path) as (_, started):
        variables = {"LOOM_URL": started["url"], "PROMETHEUS_MULTIPROC_DIR": str(tmp_path / "counts")}
        with run_worker(tmp_path, "jobs.py", "--metrics-port", str(port), **variables):
            assert "SIGKILL" in loom("start", "crash", "--wait", cwd=tmp_path, LOOM_URL=started["url"]).stderr
            scrape = Scrape.of([port])

    assert [sample.value for sample in scrape.samples if sample.name == "busy"] == [0]


@pytest.fixture
def registry(monkeypatch):
    """Replace the default registry."""
    registry = prometheus_client.CollectorRegistry()
    monkeypatch.setattr(user_metrics, "REGISTRY", registry)
    return registry


class Own:
    """A user's collector."""

    def __init__(self, collect):
        self.collect = collect


def list_names(metrics):
    """Return the names of the metrics in a scrape."""
    return [metric.name for metric in metrics.collect()]


@pytest.mark.parametrize(
    "collect",
    [lambda: 1 / 0, lambda: [GaugeMetricFamily("depth", "", value="deep")], lambda: ["depth"]],
    ids=["an error", "no number", "no metric"],
)
def test_a_broken_collector_is_omitted_with_one_warning(registry, collect, caplog):
    """The user's later metrics stay, too."""
    registry.register(Own(collect))
    prometheus_client.Counter("mails", "", registry=registry)
    metrics = UserMetrics([])

    assert list_names(metrics) == list_names(metrics) == ["mails"]
    assert caplog.text.count("the metrics port omits") == 1


def test_a_name_of_loom_or_of_the_process_is_not_repeated(registry):
    """The default registry has the metrics of the process, as Loom's has."""
    prometheus_client.Counter(WORKER_STEPS.name, "", registry=registry)
    prometheus_client.Counter("loom_mails", "", registry=registry)

    assert list_names(UserMetrics(prometheus_client.ProcessCollector(registry=registry).collect())) == ["loom_mails"]


def test_a_missing_folder_is_named(registry, tmp_path, monkeypatch, caplog):
    """The library refuses it."""
    monkeypatch.setenv("PROMETHEUS_MULTIPROC_DIR", str(tmp_path / "missing"))

    assert list_names(UserMetrics([])) == []
    assert "omits PROMETHEUS_MULTIPROC_DIR" in caplog.text


def test_a_collector_that_hangs_delays_no_scrape_for_long_and_takes_one_thread(registry, monkeypatch):
    """Its metrics come back when it returns."""
    calls, released = [], threading.Event()

    def hang():
        calls.append("collect")
        released.wait()
        return [GaugeMetricFamily("depth", "", value=1)]

    registry.register(Own(hang))
    metrics = UserMetrics([])
    with monkeypatch.context() as patch:
        patch.setattr(user_metrics, "COLLECT_S", 0.01)
        while_hung = list_names(metrics) + list_names(metrics)
    calls_while_hung = len(calls)
    released.set()

    assert while_hung == []
    assert calls_while_hung <= 1
    assert list_names(metrics) == ["depth"]
