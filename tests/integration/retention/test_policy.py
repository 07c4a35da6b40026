from dataclasses import replace

import pytest

from loom.ids import Instant
from loom.retention.policies import ENDINGS, RetentionPolicy
from loom_retention.policy import Policies, ended_before
from loom_retention.settings import RetentionSettings
from loom_servicekit.settings import SettingsError, read_settings


def test_each_final_status_has_its_own_retention_time() -> None:
    """None means forever. The event store's clock counts."""
    keep = RetentionPolicy(completed=10, failed=20, cancelled=0, continued=None)

    assert {ending.value: ended_before(keep, ending, Instant(100)) for ending in ENDINGS} == {
        "completed": 90,
        "failed": 80,
        "cancelled": 100,
        "continued": None,
    }


def test_a_namespace_without_a_policy_uses_the_default() -> None:
    """The default comes from the settings."""
    policies = Policies(default=RetentionPolicy(), by_namespace={"shop": RetentionPolicy(completed=1)})

    assert policies.of("shop").completed == 1
    assert policies.of("other") == RetentionPolicy()


def test_a_negative_retention_time_is_refused() -> None:
    """It would mean executions that have not ended yet."""
    with pytest.raises(SettingsError, match="can't be negative"):
        read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_KEEP_COMPLETED": "-1"})


def test_retention_settings_have_a_time_for_each_final_status() -> None:
    """Unset ones keep their defaults."""
    settings = read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_KEEP_COMPLETED": "5", "LOOM_DATA": "d"})

    assert settings.keep == replace(RetentionPolicy(), completed=5)
    assert settings.archive is None
