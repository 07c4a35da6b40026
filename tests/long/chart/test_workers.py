"""The workers that the chart runs from a user's image."""

from __future__ import annotations

import json
from argparse import ArgumentParser

import pytest

from loom.worker.step_calls.threads import choose_hung_threads
from loom_cli.commands import load_commands
from tests.long.chart.rendering import (
    LEAST,
    LOOM,
    NotRendered,
    environ_of,
    list_mounted_secrets,
    of_kind,
    pods_of,
    render,
    scenario,
    with_worker,
)
from tests.long.chart.traffic import is_allowed, labels_by_role


def worker_of(objects):
    """Return the pod of that worker."""
    return pods_of(objects)["Deployment/loom-worker-orders"]


def test_a_worker_runs_its_target_and_has_time_to_drain():
    """docs/workflows/production.md: the process ends within the drain limit plus 8 seconds."""
    pod = worker_of(with_worker(queue="gpu", concurrency=3, drainSeconds=3_600_000, leaseSeconds=90))
    (container,) = pod["spec"]["containers"]
    parser = ArgumentParser()
    next(command for command in load_commands() if command.name == "run").declare(parser)

    args = parser.parse_args(container["args"][1:])

    assert (container["image"], container["command"], container["args"][0]) == ("shop:1", ["loom"], "run")
    assert (args.target, args.queue, args.concurrency, args.lease) == ("shop.orders", "gpu", 3, 90_000)
    assert args.drain == 3_600_000_000
    assert pod["spec"]["terminationGracePeriodSeconds"] > 3_600_000 + 8


@pytest.mark.parametrize(
    ("values", "hung_threads"),
    [({}, 100), ({"concurrency": 10}, 0), ({"hungThreads": 0}, 0), ({"concurrency": 1, "hungThreads": 5}, 5)],
)
def test_only_a_chosen_concurrency_is_exact(values, hung_threads):
    """The chart's default counts as not set."""
    (container,) = worker_of(with_worker(**values))["spec"]["containers"]
    parser = ArgumentParser()
    next(command for command in load_commands() if command.name == "run").declare(parser)

    args = parser.parse_args(container["args"][1:])

    assert choose_hung_threads(args.concurrency, args.hung_threads) == hung_threads


@pytest.mark.parametrize(("values", "processes"), [({}, None), ({"processes": 0}, 0), ({"processes": 4}, 4)])
def test_the_number_of_processes_reaches_the_worker(values, processes):
    """Without a value, the worker counts its cores."""
    (container,) = worker_of(with_worker(**values))["spec"]["containers"]
    parser = ArgumentParser()
    next(command for command in load_commands() if command.name == "run").declare(parser)

    assert parser.parse_args(container["args"][1:]).processes == processes


def test_a_worker_gets_the_server_its_own_key_and_the_collector():
    """It gets neither the database nor the services' key. Its probe asks the port that it opens."""
    objects = with_worker(namespace="2024")
    pod = worker_of(objects)
    (container,) = pod["spec"]["containers"]

    assert environ_of(pod, objects) == {
        "LOOM_URL": "http://loom-event-store:7300",
        "LOOM_NAMESPACE": "2024",
        "LOOM_API_KEY_FILE": "/etc/loom/secrets/api-key",
        "LOOM_METRICS_HOST": "0.0.0.0",
        "LOOM_METRICS_PORT": "9464",
        "LOOM_TRACING_RATIO": "1",
        "OTEL_EXPORTER_OTLP_ENDPOINT": "http://dev-jaeger:4318",
        "XDG_STATE_HOME": "/tmp/state",
    }
    assert list(list_mounted_secrets(pod)) == [("loom-keys", "api-key")]
    assert "worker-key" in json.dumps(pod["spec"]["volumes"])
    assert container["ports"] == [{"name": container["readinessProbe"]["tcpSocket"]["port"], "containerPort": 9464}]


def test_own_values_of_a_worker_replace_the_defaults():
    """This includes zero and false. No variable is listed twice, which a server-side apply rejects."""
    extra = [{"name": "LOOM_TRACING_RATIO", "value": "0"}]
    objects = with_worker(replicas=0, readOnlyRootFilesystem=False, extraEnv=extra, key={"existingSecret": "own"})
    (deployment,) = (each for each in of_kind(objects, "Deployment") if "worker" in each["metadata"]["name"])
    (container,) = worker_of(objects)["spec"]["containers"]

    assert deployment["spec"]["replicas"] == 0
    assert container["securityContext"]["readOnlyRootFilesystem"] is False
    assert [each for each in container["env"] if each["name"] == "LOOM_TRACING_RATIO"] == extra
    assert list(list_mounted_secrets(worker_of(objects))) == [("own", "api-key")]


def test_workers_reach_the_event_store_and_whatever_their_steps_call():
    """This holds even if no other client is allowed. Only scrapers reach a worker."""
    objects = with_worker("--set-json", "networkPolicy.clients=[]")
    labels = labels_by_role(objects)

    assert is_allowed(objects, labels["worker-orders"], labels["event-store"], 7300)
    assert is_allowed(objects, labels["worker-orders"], {"app": "payments"}, 8443)
    assert not is_allowed(objects, {"app": "payments"}, labels["worker-orders"], 9464)


@pytest.mark.parametrize(
    ("workers", "message"),
    [
        ({"orders": {"target": "a"}}, "workers.orders.image is required"),
        ({"orders": {"image": "a"}}, "workers.orders.target is required"),
        ({"orders": LEAST | {"drain": 5}}, "'drain' not allowed"),
        ({"My_Orders": LEAST}, "My_Orders"),
    ],
)
def test_invalid_workers_are_refused(workers, message):
    """Kubernetes would refuse them later, or ignore the value."""
    with pytest.raises(NotRendered, match=message):
        render(LOOM, scenario("minimal"), "--set-json", f"workers={json.dumps(workers)}")
