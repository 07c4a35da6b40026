import pytest

from loom.ids import Instant
from loom.kernel.text.times import show_duration, show_instant
from loom_cli.frame.arguments import read_duration


@pytest.mark.parametrize(
    ("text", "ms"),
    [
        ("0", 0),
        ("30", 30_000),
        ("500ms", 500),
        ("1.5s", 1_500),
        ("5m", 300_000),
        ("2h", 7_200_000),
        ("1d", 86_400_000),
        ("1h30m", 5_400_000),
        ("1h 30m", 5_400_000),
        ("2w", 1_209_600_000),
        ("5min", 300_000),
        ("1 hour 30 seconds", 3_630_000),
        ("PT5M", 300_000),
        ("P1DT0.5S", 86_400_500),
    ],
)
def test_durations_are_parsed_to_milliseconds(text: str, ms: int) -> None:
    """The API knows no other unit."""
    assert read_duration(text) == ms


@pytest.mark.parametrize(
    "text", ["", "-1", "1y", "1M", "1mo", "P1M", "P1Y", "P", "PT", "P1DT", "1h 30", "s", "1e3", "١s", "NaN", "inf"]
)
def test_invalid_durations_are_refused(text: str) -> None:
    """Negative control for parsed durations: a missing or unknown unit is not guessed."""
    with pytest.raises(ValueError, match="is not a valid duration"):
        read_duration(text)


@pytest.mark.parametrize(
    ("ms", "text"),
    [(0, "0ms"), (999, "999ms"), (1_250, "1.2s"), (184_000, "3m04s"), (7_500_000, "2h05m"), (356_400_000, "4d03h")],
)
def test_durations_are_printed_in_at_most_two_units(ms: int, text: str) -> None:
    """That is easy to compare. `--json` has the exact value."""
    assert show_duration(ms) == text


def test_timestamps_are_printed_in_utc() -> None:
    """A value that is no valid date, from a wrong clock for example, is printed as a number."""
    assert show_instant(Instant(1_700_000_000_007)) == "2023-11-14 22:13:20.007Z"
    assert show_instant(None) == "-"
    assert show_instant(Instant(10**18)) == f"{10**18}ms"
