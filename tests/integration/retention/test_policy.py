from dataclasses import replace

import pytest

from loom.ids import Instant
from loom.retention.policies import ENDINGS, RetentionPolicy
from loom_retention.policy import Policies, Target
from loom_retention.settings import RetentionSettings
from loom_servicekit.settings import SettingsError, read_settings


def test_each_final_status_has_its_own_retention_time() -> None:
    """None means forever, and so does a time that reaches back before 1970."""
    policies = Policies(settings=RetentionPolicy(completed=10, failed=200, cancelled=0, continued=None))

    assert [policies.rule_of(Target(), ending).ended_before(Instant(100)) for ending in ENDINGS] == [90, 0, 100, 0]


def test_the_narrowest_policy_with_a_time_applies() -> None:
    """Workflow, namespace, default, settings. A workflow's policy counts only in its namespace."""
    invoice = Target("shop", "invoice")
    own = {
        Target(): {"completed": 1, "failed": 1, "cancelled": 1},
        Target("shop"): {"completed": 2, "failed": 2},
        invoice: {"completed": None},
    }
    policies = Policies(settings=RetentionPolicy(continued=9), own=own)

    assert policies.of(invoice) == RetentionPolicy(completed=None, failed=2, cancelled=1, continued=9)
    assert policies.of(Target("other", "invoice")) == RetentionPolicy(completed=1, failed=1, cancelled=1, continued=9)


def test_a_negative_retention_time_is_refused() -> None:
    """It would mean executions that have not ended yet."""
    with pytest.raises(SettingsError, match="can't be negative"):
        read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_KEEP_COMPLETED": "-1"})


def test_retention_settings_have_a_time_for_each_final_status() -> None:
    """Unset ones keep their defaults."""
    settings = read_settings(RetentionSettings, {"LOOM_DEV": "1", "LOOM_KEEP_COMPLETED": "5ms", "LOOM_DATA": "d"})

    assert settings.keep == replace(RetentionPolicy(), completed=5)
    assert settings.archive is None
