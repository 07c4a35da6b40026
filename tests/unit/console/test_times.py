"""Times as the pages show them."""

import pytest

from loom_servicekit.pages.parts import show_time


@pytest.mark.parametrize(
    ("seconds", "text"),
    [(172_799, "in 47h"), (172_800, "in 2d"), (7_199, "in 119m"), (-7_200, "2h ago"), (-61, "1m ago"), (0, "just now")],
)
def test_a_distance_is_not_halved_by_rounding(seconds, text):
    """An approval that expires in two days must not seem to have one."""
    now = 1_800_000_000_000

    assert f">{text}<" in str(show_time(now + seconds * 1_000, now))
