"""A value that is no duration gets a message with the fix."""
# ruff: noqa: D103 - the names say what the tests check

from datetime import UTC, date, datetime

import pytest

import loom
from loom.stores.memory import MemoryEventStore


@pytest.mark.parametrize(
    ("option", "value", "words"),
    [
        (
            "timeout",
            datetime(2030, 1, 1, tzinfo=UTC),
            r"a time, and not a duration: .* `when - datetime.now\(UTC\)`",
        ),
        ("timeout", date(2030, 1, 1), "is a time, and not a duration"),
        ("timeout", [5], "is not a duration: pass a number of seconds or a timedelta"),
        ("delay", [5], "is not a duration: pass a number of seconds or a timedelta"),
    ],
)
async def test_a_start_names_the_fix_for_a_value_that_is_no_duration(option, value, words):
    with pytest.raises(TypeError, match=words):
        await loom.Client(MemoryEventStore()).start(loom.workflow_ref("order").options(**{option: value}))


def test_a_step_names_the_fix_for_a_time_as_its_timeout():
    with pytest.raises(TypeError, match="is a time, and not a duration"):
        loom.step(timeout=datetime(2030, 1, 1, tzinfo=UTC))(print)
