"""Workers that KEDA scales by the load of their queue."""

from __future__ import annotations

from urllib.parse import urlsplit

import pytest
import yaml

from loom.kernel import calls as c
from loom.wire.codec import url_of
from loom.wire.members import fields_of
from loom.wire.paths import PATHS
from tests.fixtures.kubernetes_schemas import MINORS
from tests.long.chart.rendering import NotRendered, conform, of_kind, with_worker

ON = {"enabled": True}


def of_worker(objects):
    """Return the objects of the worker, by kind."""
    labels = ((each, each["metadata"]["labels"]["app.kubernetes.io/component"]) for each in objects)
    return {each["kind"]: each for each, role in labels if role == "worker-orders"}


def test_keda_asks_the_route_of_the_queue_with_the_key_of_the_worker():
    """KEDA runs in another namespace, so the host has that of the release."""
    values = {"queue": "gpu/a b&é", "namespace": "shop", "concurrency": 3, "key": {"existingSecret": "own"}}
    own = of_worker(with_worker("--namespace", "prod", keda=ON | {"minReplicas": 0}, **values))
    spec, login = own["ScaledObject"]["spec"], own["TriggerAuthentication"]
    (trigger,) = spec["triggers"]
    url = urlsplit(trigger["metadata"]["url"])
    (path,) = (each for each in PATHS if each.call is c.ReadLoad)

    assert url.netloc == "loom-event-store.prod.svc:7300"
    assert f"{url.path}?{url.query}" == url_of(path, c.ReadLoad(namespace="shop", queue="gpu/a b&é"))
    assert trigger["metadata"]["valueLocation"] in fields_of(c.Load)
    assert (trigger["metadata"]["targetValue"], trigger["metadata"]["authMode"]) == ("3", "bearer")
    assert trigger["authenticationRef"] == {"name": login["metadata"]["name"]}
    assert login["spec"]["secretTargetRef"] == [{"parameter": "token", "name": "own", "key": "worker-key"}]
    assert (spec["scaleTargetRef"]["name"], spec["minReplicaCount"]) == (own["Deployment"]["metadata"]["name"], 0)


def test_the_objects_fit_the_schemas_of_keda():
    """A misspelt field doesn't, so the schema is really read."""
    text = yaml.safe_dump_all(of_kind(with_worker(keda=ON), "ScaledObject", "TriggerAuthentication"))

    assert conform(text, MINORS[0]) == (0, "")
    assert conform(text.replace("minReplicaCount", "minReplicas"), MINORS[0])[0] == 1
    assert conform(text.replace("secretTargetRef", "secretRef"), MINORS[0])[0] == 1


def test_keda_alone_decides_the_number_of_pods():
    """KEDA rejects a Deployment that has another autoscaler, and each upgrade would reset `replicas`."""
    own = of_worker(with_worker(keda=ON, autoscaling=ON))

    assert "replicas" not in own["Deployment"]["spec"]
    assert not own.keys() & {"HorizontalPodAutoscaler", "PodDisruptionBudget"}
    assert "PodDisruptionBudget" in of_worker(with_worker(keda=ON | {"minReplicas": 2}))
    assert "ScaledObject" not in of_worker(with_worker())


def test_only_the_event_store_admits_keda():
    """It admits nobody more while no worker uses KEDA."""

    def list_admitting(objects):
        return [each["metadata"]["name"] for each in of_kind(objects, "NetworkPolicy") if "'scalers'" in str(each)]

    assert list_admitting(with_worker(keda=ON | {"namespace": "scalers"})) == ["loom-event-store"]
    assert list_admitting(with_worker(keda={"namespace": "scalers"})) == []


def test_a_long_name_leaves_room_for_the_prefix_of_keda():
    """KEDA rejects it otherwise."""
    own = of_worker(with_worker("--set", f"fullnameOverride={'n' * 45}", keda=ON))

    assert len(f"keda-hpa-{own['ScaledObject']['metadata']['name']}") <= 63
    assert own["ScaledObject"]["spec"]["scaleTargetRef"]["name"] == own["Deployment"]["metadata"]["name"]


def test_settings_that_keda_would_reject_are_refused():
    """The defaults are missing after an upgrade with --reuse-values, which must still work without KEDA."""
    with pytest.raises(NotRendered, match="raise maxReplicas"):
        with_worker(keda=ON | {"minReplicas": 11})
    with pytest.raises(NotRendered, match="--reset-then-reuse-values"):
        with_worker("--set", "workerDefaults.keda=null", keda=ON)
    assert of_worker(with_worker("--set", "workerDefaults.keda=null")) == of_worker(with_worker())
