"""A further shard is a further release."""

import pytest

from tests.long.chart.rendering import LOOM, NotRendered, of_kind, render, scenario
from tests.long.chart.traffic import is_allowed, labels_by_role


def test_a_shard_has_its_own_name_and_topics():
    """The first shard's settings stay as they were, and a copy of its values shares no topic with it."""
    found = []
    for name in ("dev", "shard"):
        maps = list(of_kind(render(LOOM, scenario(name), "--set", "kafka.topicPrefix=shop."), "ConfigMap"))
        (settings,) = [each["data"] for each in maps if each["metadata"]["name"] == "loom-event-store"]
        named = sum("LOOM_SHARD" in each["data"] for each in maps)
        found.append((settings.get("LOOM_SHARD"), settings["LOOM_KAFKA_TOPIC_PREFIX"], named))

    assert found == [(None, "shop.", 0), ("b", "shop.b.", 4)]


def test_only_the_event_stores_of_two_shards_reach_each_other():
    """This needs no change to the first release."""
    closed = ("--set-json", "networkPolicy.clients=[]")
    first, second = render(LOOM, scenario("dev"), *closed), render(LOOM, scenario("shard"), *closed, release="loom-b")

    for source, target in ((first, second), (second, first)):
        callers, callee = labels_by_role(source), labels_by_role(target)["event-store"]
        assert [role for role in callers if is_allowed(first + second, callers[role], callee, 7300)] == ["event-store"]


def test_a_shard_makes_no_keys_of_its_own():
    """It would refuse every forwarded call."""
    with pytest.raises(NotRendered, match="all shards need the same keys"):
        render(LOOM, scenario("dev"), "--set", "shard=b")


def test_keda_refuses_a_worker_with_several_namespaces():
    """It reads the load of one."""
    worker = '{"w": {"image": "shop:1", "target": "shop", "namespace": "a,b", "keda": {"enabled": true}}}'

    with pytest.raises(NotRendered, match="one namespace"):
        render(LOOM, scenario("dev"), "--set-json", f"workers={worker}")
