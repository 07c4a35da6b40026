"""Bar charts of the results as SVG. They follow the reader's light or dark colours."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape

from tools.bench.peers.marks import SPANS
from tools.bench.peers.results import GROUPS, Results, Throughput
from tools.bench.peers.tables import NAMES, SHAPES

WIDTH, MARGIN, LABELS, VALUES = 760, 20, 110, 110
BAR, ROW, HEAD = 14, 22, 34

_STYLE = """
  text { font: 13px system-ui, sans-serif; fill: #24292f }
  .title { font-size: 16px; font-weight: 600 }
  .panel { font-weight: 600 }
  .ground { fill: #ffffff }
  .a { fill: #0969da } .b { fill: #8250df } .c { fill: #bf8700 } .d { fill: #8c959f } .pale { fill: #a8cdf5 }
  @media (prefers-color-scheme: dark) {
    text { fill: #e6edf3 }
    .ground { fill: #0d1117 }
    .a { fill: #4493f8 } .b { fill: #ab7df8 } .c { fill: #d29922 } .d { fill: #6e7681 } .pale { fill: #1f4a80 }
  }
"""


@dataclass(frozen=True, slots=True)
class Bar:
    """A labelled bar. `parts` are drawn one after the other, each in the colour of its place."""

    label: str
    parts: Sequence[float]
    value: str


Panels = Mapping[str, Sequence[Bar]]
"""Groups of bars by their title. Each group has its own scale."""


def draw_rates(results: Results) -> str:
    """Draw the workflows per second of each system, with its best number of workers."""
    panels = {
        title: [Bar(NAMES[each.system], [each.rate], f"{each.rate:.0f}") for each in found]
        for title, found in _list_by_shape(results)
    }
    return draw("Workflows per second", {"workflows/s": "a"}, panels)


def draw_costs(results: Results) -> str:
    """Draw the CPU time per workflow at those rates."""
    panels = {title: [_stack_costs(each) for each in found] for title, found in _list_by_shape(results)}
    return draw("CPU milliseconds per workflow", dict(zip(GROUPS, "abcd", strict=True)), panels)


def _list_by_shape(results: Results) -> Iterator[tuple[str, list[Throughput]]]:
    for shape, title in SHAPES.items():
        if found := results.list_best(shape):
            yield title, found


def _stack_costs(each: Throughput) -> Bar:
    parts = [each.cpu_of(group) for group in GROUPS]
    # `sum` rounds differently since Python 3.12, and each Python must draw the same plot.
    return Bar(NAMES[each.system], parts, f"{math.fsum(parts):.1f}")


def draw_latencies(results: Results) -> str:
    """Draw medians and 90th percentiles."""
    panels: dict[str, list[Bar]] = {span: [] for span in SPANS}
    for each in results.latencies:
        median, most = each.percentile(50), each.percentile(90)
        panels[each.span].append(Bar(NAMES[each.system], [median, most - median], f"{median:.1f} / {most:.1f}"))
    return draw("Latencies in milliseconds, one workflow at a time", {"median": "a", "90th percentile": "pale"}, panels)


def draw(title: str, colours: Mapping[str, str], panels: Panels) -> str:
    """Return the chart. `colours`: the class of each part's colour, by its name in the legend."""
    shapes = [f'<text class="title" x="{MARGIN}" y="30">{escape(title)}</text>', *_draw_legend(colours)]
    top = 62
    for name, bars in panels.items():
        shapes.append(f'<text class="panel" x="{MARGIN}" y="{top + 14}">{escape(name)}</text>')
        shapes += _draw_bars(bars, [*colours.values()], top + HEAD - ROW // 2)
        top += HEAD + ROW * len(bars)
    frame = f'xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {top}" role="img" aria-label="{escape(title)}"'
    ground = f'<rect class="ground" width="{WIDTH}" height="{top}" rx="8"/>'
    return "\n".join([f"<svg {frame}>", f"<style>{_STYLE}</style>", ground, *shapes, "</svg>", ""])


def _draw_legend(colours: Mapping[str, str]) -> Iterator[str]:
    if len(colours) == 1:
        return
    left = MARGIN
    for name, colour in colours.items():
        yield f'<rect class="{colour}" x="{left}" y="42" width="12" height="12" rx="2"/>'
        yield f'<text x="{left + 18}" y="53">{escape(name)}</text>'
        left += 36 + 8 * len(name)


def _draw_bars(bars: Sequence[Bar], colours: Sequence[str], top: int) -> Iterator[str]:
    longest = max((math.fsum(bar.parts) for bar in bars), default=1)
    scale = (WIDTH - 2 * MARGIN - LABELS - VALUES) / longest
    for row, bar in enumerate(bars):
        y, left = top + ROW * row, float(MARGIN + LABELS)
        yield f'<text x="{MARGIN}" y="{y + 12}">{escape(bar.label)}</text>'
        for part, colour in zip(bar.parts, colours, strict=True):
            yield f'<rect class="{colour}" x="{left:.1f}" y="{y}" width="{part * scale:.1f}" height="{BAR}"/>'
            left += part * scale
        yield f'<text x="{left + 8:.1f}" y="{y + 12}">{escape(bar.value)}</text>'
