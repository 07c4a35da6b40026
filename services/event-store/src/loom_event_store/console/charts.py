"""Charts of the stats, as SVG. Each has its total as text, and its peak in a description for screen readers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import accumulate

from htpy import Element, Node, div, g, h2, h3, p, rect, section, span, strong, svg, title

from loom.ids import Instant
from loom.kernel.text.times import show_duration, show_second
from loom_event_store.console.visit import Visit
from loom_event_store.storage.stats import BACKLOG_MAX, DAY, HOUR, WAITING, WAITING_NOW, Span, Tally
from loom_servicekit.pages.parts import show_tabs

HEIGHT, STEP, GAP = 100, 10, 2  # in the units of the SVG, which is stretched to its card
LEAST_HEIGHT = 3  # so that one failure shows beside thousands


@dataclass(frozen=True, slots=True)
class Chart:
    """A kind of chart. It adds up the tallies with these `measures`."""

    name: str
    tone: str
    measures: tuple[str, ...]


STARTS = Chart("Started", "going", ("started",))
ENDS = Chart("Ended", "good", ("completed", "failed", "cancelled"))
FAILURES = Chart("Failed", "bad", ("failed",))
BACKLOG = Chart("Backlog", "waiting", (WAITING,))


def choose_span(visit: Visit) -> Span:
    """Return the span that the reader has chosen."""
    return DAY if visit.query.get("span") == "day" else HOUR


def show_activity(visit: Visit, *cards: Node) -> Element:
    """Return the cards of charts under a heading, with links to both spans."""
    tabs = {
        name: f"{visit.address.partition('?')[0]}?{visit.request.url.include_query_params(span=word).query}#activity"
        for name, word in (("Last hour", "hour"), ("Last day", "day"))
    }
    current = "Last day" if choose_span(visit) == DAY else "Last hour"
    return section("#activity")[
        div(".section-header")[h2["Activity"], show_tabs("Time span", tabs, current)], div(".charts")[cards]
    ]


def show_chart(chart: Chart, tallies: Sequence[Tally], over: Span, now: Instant) -> Element:
    """Return a card with a bar for each interval."""
    numbers: Counter[int] = Counter()
    for tally in tallies:
        if tally.measure in chart.measures:
            numbers[tally.at] += tally.number
    bars = [(_format_interval(at, over), numbers[at]) for at in over.list_bars(now)]
    when, peak = max(bars, key=lambda bar: bar[1])
    each = "per minute" if over == HOUR else "per half hour"
    total, remark = f"{sum(number for _, number in bars):,}", f"peak {peak:,} {each}"
    if chart is BACKLOG:
        waiting = sum(tally.number for tally in tallies if tally.measure == WAITING_NOW)
        total, remark = _format_backlog(waiting), f"peak {_format_backlog(peak)}"
    about = f"{chart.name}: {remark}, {when}" if peak else f"{chart.name}: none"
    return _show_card(chart, total, remark if peak else "", _show_bars(bars, about), _AXES[over])


def show_durations(tallies: Iterable[Tally]) -> Element:
    """Return a card with the median and the distribution of the durations of completed executions."""
    spread = read_durations(tallies)
    numbers = Counter({_position_of(least_ms): number for least_ms, (number, _) in spread.items()})
    first = max(min(numbers, default=18) - 5, 0)
    positions = range(first, max(max(numbers, default=0) + 5, first + 18))
    bars = [(f"from {show_duration(_least_ms_of(position))}", numbers[position]) for position in positions]
    median, slow = format_percentile(spread, 0.5), format_percentile(spread, 0.95)
    remark = f"95th percentile {slow}" if spread else ""
    axis = (show_duration(_least_ms_of(positions[0])), show_duration(_least_ms_of(positions.stop)))
    drawing = _show_bars(bars, f"Durations: median {median}, {remark}" if spread else "Durations: none")
    return _show_card(Chart("Median duration", "waiting", ()), median, remark, drawing, axis)


def read_durations(tallies: Iterable[Tally]) -> dict[int, tuple[int, int]]:
    """Return the number and the total duration of completed executions by `least_ms`, the shortest first."""
    spread: dict[int, tuple[int, int]] = {}
    for tally in sorted(tallies, key=lambda tally: tally.least_ms):
        if tally.measure == "completed":
            number, total_ms = spread.get(tally.least_ms, (0, 0))
            spread[tally.least_ms] = number + tally.number, total_ms + tally.total_ms
    return spread


def format_percentile(spread: dict[int, tuple[int, int]], share: float) -> str:
    """Estimate a percentile by the mean of the durations that begin with the same digit. A hyphen if there are none."""
    reached = list(accumulate(number for number, _ in spread.values()))
    enough = (each for each, count in zip(spread.values(), reached, strict=True) if count >= share * reached[-1])
    return next((show_duration(total_ms // number) for number, total_ms in enough), "-")


_AXES = {HOUR: ("1h ago", "now"), DAY: ("24h ago", "now")}


def _show_card(chart: Chart, total: str, remark: str, drawing: Element, axis: tuple[str, str]) -> Element:
    return div(class_=f"card chart is-{chart.tone}")[
        h3[chart.name],
        p[strong[total], span(".quiet")[remark]],
        drawing,
        div(".axis.quiet", aria_hidden="true")[span[axis[0]], span[axis[1]]],
    ]


def _show_bars(bars: Sequence[tuple[str, int]], about: str) -> Element:
    peak = max(number for _, number in bars)
    box = f"0 0 {len(bars) * STEP - GAP} {HEIGHT}"
    return svg(viewBox=box, preserveAspectRatio="none", role="img", aria_label=about)[
        [_show_bar(position, label, number, peak) for position, (label, number) in enumerate(bars) if number]
    ]


def _show_bar(position: int, label: str, number: int, peak: int) -> Element:
    """Return the bar, in front of a column that shows its tooltip."""
    height, at = max(round(HEIGHT * number / peak), LEAST_HEIGHT), {"x": position * STEP, "width": STEP - GAP}
    return g[title[f"{number:,} {label}"], rect(at, height=HEIGHT), rect(".bar", at, y=HEIGHT - height, height=height)]


def _format_interval(at: int, over: Span) -> str:
    begins, ends = (show_second(Instant(each))[11:16] for each in (at, at + over.width_ms))
    return f"at {begins} UTC" if over == HOUR else f"from {begins} to {ends} UTC"


def _format_backlog(number: int) -> str:
    return f"{number:,}{'+' if number >= BACKLOG_MAX else ''}"


def _position_of(least_ms: int) -> int:
    """Return the number of a duration in the series 0, 1, 2 … 9, 10, 20 … 90, 100."""
    return 9 * (len(str(least_ms)) - 1) + int(str(least_ms)[0])


def _least_ms_of(position: int) -> int:
    zeros, digit = divmod(position - 1, 9)
    return int((digit + 1) * 10**zeros) if position else 0
