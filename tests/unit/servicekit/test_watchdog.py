from dataclasses import replace

import pytest

from loom_servicekit.bus.kafka.watchdog import (
    POLL_STALE_S,
    REBUILDS_MAX,
    REBUILDS_WITHIN_S,
    ConsumerHealth,
    Rebuilds,
    is_long_unassigned,
    why_rebuild,
)

SESSION_S = 20.0
REBALANCE_S = 30.0
WELL = ConsumerHealth(now=1_000.0, polled_at=999.9)


def why_rebuild_by_default(health: ConsumerHealth) -> str | None:
    """Return why the consumer has to be rebuilt, with default settings."""
    return why_rebuild(health, session_s=SESSION_S, rebalance_s=REBALANCE_S)


@pytest.mark.parametrize(
    ("health", "named"),
    [
        (replace(WELL, coordination_ended=True), "coordination"),
        (replace(WELL, polled_at=WELL.now - POLL_STALE_S - 1), "no poll"),
        (replace(WELL, unassigned_since=WELL.now - 3 * SESSION_S - 1, starved=True), "without partitions"),
        (replace(WELL, rebalancing_since=WELL.now - 3 * SESSION_S - REBALANCE_S - 1), "rebalance"),
    ],
)
def test_an_unhealthy_consumer_is_rebuilt(health: ConsumerHealth, named: str) -> None:
    """Kafka rule 3: it may have left its group without any error."""
    reason = why_rebuild_by_default(health)

    assert reason is not None
    assert named in reason


@pytest.mark.parametrize(
    "health",
    [
        WELL,
        replace(WELL, polled_at=WELL.now - POLL_STALE_S + 1),
        replace(WELL, unassigned_since=WELL.now - 1_000, starved=False),
        replace(WELL, unassigned_since=WELL.now - SESSION_S, starved=True),
        replace(WELL, rebalancing_since=WELL.now - REBALANCE_S, polled_at=WELL.now - REBALANCE_S),
    ],
    ids=["well", "slow", "surplus", "just without", "draining"],
)
def test_a_consumer_that_may_recover_is_not_rebuilt(health: ConsumerHealth) -> None:
    """A surplus member is healthy, and during a drain no poll is answered."""
    assert why_rebuild_by_default(health) is None


def test_free_partitions_are_counted_only_after_three_sessions_without_any() -> None:
    """This needs a request to the coordinator, so it does not happen at every check."""
    assert not is_long_unassigned(replace(WELL, unassigned_since=WELL.now - 2 * SESSION_S), session_s=SESSION_S)
    assert is_long_unassigned(replace(WELL, unassigned_since=WELL.now - 4 * SESSION_S), session_s=SESSION_S)


def test_four_rebuilds_within_ten_minutes_are_too_many() -> None:
    """Restarting the process may help then. Rebuilds that are further apart may continue forever."""
    often, seldom = Rebuilds(), Rebuilds()

    assert [often.is_one_too_many(float(number)) for number in range(REBUILDS_MAX + 1)] == [False] * 3 + [True]
    assert not any(seldom.is_one_too_many(number * REBUILDS_WITHIN_S / 2.5) for number in range(50))
