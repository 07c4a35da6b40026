"""The restricted Pod Security profile, as far as pods of Linux can break it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tests.long.chart.rendering import Object, containers_of

VOLUMES = {"configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret"}


def list_violations(pod: Object) -> list[str]:
    """List what a namespace that enforces the profile would reject."""
    spec = pod["spec"]
    shared = [f"shares {name} with the node" for name in ("hostNetwork", "hostPID", "hostIPC") if spec.get(name)]
    volumes = [
        f"volume {volume['name']}" for volume in spec.get("volumes", ()) if not volume.keys() - {"name"} <= VOLUMES
    ]
    return [*shared, *volumes, *(fault for container in containers_of(pod) for fault in _list_faults(container, spec))]


def _list_faults(container: Object, spec: Object) -> Iterator[str]:
    name, own = container["name"], container.get("securityContext", {})
    context: dict[str, Any] = {**spec.get("securityContext", {}), **own}
    capabilities = own.get("capabilities", {})
    if own.get("privileged") or own.get("allowPrivilegeEscalation") is not False:
        yield f"{name} may gain privileges"
    if "ALL" not in capabilities.get("drop", ()) or set(capabilities.get("add", ())) - {"NET_BIND_SERVICE"}:
        yield f"{name} keeps capabilities"
    if context.get("runAsNonRoot") is not True or context.get("runAsUser") == 0:
        yield f"{name} may run as root"
    if context.get("seccompProfile", {}).get("type") not in ("RuntimeDefault", "Localhost"):
        yield f"{name} has no seccomp profile"
    if any("hostPort" in port for port in container.get("ports", ())):
        yield f"{name} takes a port of the node"
