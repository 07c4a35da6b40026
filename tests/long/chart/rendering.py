"""Render a chart with the real Helm."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from tests.fixtures.go_programs import binary
from tests.fixtures.kubernetes_schemas import LOCATIONS, schemas
from tools.generate.chart_docs import CHARTS

LOOM, LOOM_DEV = CHARTS / "loom", CHARTS / "loom-dev"
SCENARIOS = tuple((chart, values) for chart in (LOOM, LOOM_DEV) for values in sorted(chart.glob("ci/*.yaml")))

Object = Mapping[str, Any]
LEAST = {"image": "shop:1", "target": "shop.orders"}


class NotRendered(Exception):
    """Helm refused; the message is what it printed."""


def scenario(name: str) -> Path:
    """Return the values file of the production chart that is called so."""
    return LOOM / "ci" / f"{name}.yaml"


def helm(*words: str | Path) -> str:
    """Run Helm and return its output. Raises NotRendered."""
    done = subprocess.run([binary("helm"), *map(str, words)], capture_output=True, text=True, check=False)
    if done.returncode:
        raise NotRendered(done.stderr + done.stdout)
    return done.stdout


@cache
def template(chart: Path, values: Path, *options: str, release: str = "loom") -> str:
    """Render a chart as text."""
    return helm("template", release, chart, "--values", values, *options)


def without_new_keys(text: str) -> str:
    """Leave out what `auth.create` makes differently each time."""
    return re.sub(r'(?m)^  (keys|key|service-key|worker-key): ".+"$', "", text)


def render(chart: Path, values: Path, *options: str, release: str = "loom") -> tuple[Object, ...]:
    """Render a chart as objects."""
    return tuple(
        document for document in yaml.safe_load_all(template(chart, values, *options, release=release)) if document
    )


def of_kind(objects: Sequence[Object], *kinds: str) -> Iterator[Object]:
    """Select the objects of these kinds."""
    return (each for each in objects if each["kind"] in kinds)


def pod_of(each: Object) -> Object | None:
    """Return the pod that an object is or makes: `metadata` and `spec`."""
    if each["kind"] == "Pod":
        return each
    found: Object | None = each.get("spec", {}).get("template")
    return found


def pods_of(objects: Sequence[Object]) -> dict[str, Object]:
    """Return every pod by the name of the object that makes it."""
    found = {f"{each['kind']}/{each['metadata']['name']}": pod_of(each) for each in objects}
    return {name: pod for name, pod in found.items() if pod is not None}


def containers_of(pod: Object) -> list[Object]:
    """List a pod's containers, those that initialise it included."""
    return [*pod["spec"].get("initContainers", ()), *pod["spec"]["containers"]]


def conform(manifest: str, minor: str) -> tuple[int, str]:
    """Run kubeconform, for which an unknown kind and an unknown field are errors."""
    words = ["-strict", "-kubernetes-version", f"{minor}.0"]
    words += [word for location in LOCATIONS for word in ("-schema-location", f"{schemas()}/{location}")]
    done = subprocess.run(
        [binary("kubeconform"), *words, "-"], input=manifest, capture_output=True, text=True, check=False
    )
    return done.returncode, done.stdout + done.stderr


def environ_of(pod: Object, objects: tuple[Object, ...]) -> dict[str, str]:
    """Return the environment of a pod's container, its ConfigMaps' included."""
    (container,) = pod["spec"]["containers"]
    maps = {each["metadata"]["name"]: each["data"] for each in of_kind(objects, "ConfigMap")}
    environ: dict[str, str] = {}
    for source in container.get("envFrom", ()):
        environ |= maps[source["configMapRef"]["name"]] if "configMapRef" in source else {}
    return environ | {each["name"]: each["value"] for each in container.get("env", ()) if "value" in each}


def list_mounted_secrets(pod: Object) -> Iterator[tuple[str, str]]:
    """List the Secrets that a pod mounts, with the file that each becomes."""
    for volume in pod["spec"].get("volumes", ()):
        for source in volume.get("projected", {}).get("sources", ()):
            yield from ((source["secret"]["name"], item["path"]) for item in source["secret"]["items"])


def with_worker(*options, **values):
    """Render a release with the worker `orders`."""
    return render(LOOM, scenario("dev"), "--set-json", f"workers.orders={json.dumps(LEAST | values)}", *options)
