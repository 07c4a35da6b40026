"""Evaluate rendered network policies: may one pod open a connection to another?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from tests.long.chart.rendering import Object, of_kind, pods_of

Labels = Mapping[str, str]


def is_allowed(objects: Sequence[Object], source: Labels, target: Labels, port: int) -> bool:
    """Do the policies of both pods let a connection pass? A pod that no policy selects is open."""
    return _admits(objects, "egress", "to", source, target, port) and _admits(
        objects, "ingress", "from", target, source, port
    )


def _admits(objects: Sequence[Object], way: str, side: str, pod: Labels, peer: Labels, port: int) -> bool:
    policies = [
        each["spec"] for each in of_kind(objects, "NetworkPolicy") if _selects(each["spec"]["podSelector"], pod)
    ]
    policies = [policy for policy in policies if way.capitalize() in policy["policyTypes"]]
    rules = [rule for policy in policies for rule in policy.get(way) or ()]
    return not policies or any(_matches(rule, side, peer, port) for rule in rules)


def _matches(rule: Object, side: str, peer: Labels, port: int) -> bool:
    """Peers of other namespaces and address blocks never match: everything evaluated here is in one namespace."""
    is_peer = side not in rule or any(
        "podSelector" in one and "namespaceSelector" not in one and _selects(one["podSelector"], peer)
        for one in rule[side]
    )
    return is_peer and ("ports" not in rule or port in [one["port"] for one in rule["ports"]])


def _selects(selector: Object, labels: Labels) -> bool:
    return selector.get("matchLabels", {}).items() <= labels.items()


def labels_by_role(objects: Sequence[Object]) -> dict[str, Labels]:
    """Return the labels of the pods of each component, Job and test."""
    labels = [pod["metadata"]["labels"] for pod in pods_of(objects).values()]
    return {each["app.kubernetes.io/component"]: each for each in labels}
