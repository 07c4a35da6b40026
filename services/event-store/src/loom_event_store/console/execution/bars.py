"""A timeline as bars on a time axis. They are SVG, because the security policy forbids styles in attributes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from urllib.parse import urlencode

from htpy import Element, Node, a, div, li, line, ol, p, rect, span, svg, text, title

from loom.ids import Instant
from loom.kernel.explain.timeline.layout import OTHERS, RowGroup, name_group
from loom.kernel.explain.timeline.rows import OPEN, TROUBLED, Row, format_lasted, format_remarks, format_task
from loom.kernel.text.times import show_duration, show_instant
from loom_event_store.console.execution.axis import LABEL_WIDTH, Axis
from loom_event_store.console.folded_logs import Reading
from loom_event_store.console.links import EXECUTIONS, address_of
from loom_servicekit.pages.icons import show_icon

BAR_MIN = 0.5  # percent of the axis, so that the shortest step is visible
TRACK_PX = 26
TONES = {
    "running": "going",
    "waiting": "waiting",
    "retrying": "wanted",
    "blocked": "wanted",
    "completed": "good",
    "failed": "bad",
    "timed-out": "wanted",
}
_WORK = ("step", "child", "send")
_SPANS = {"failed": "bar tone-bad", "pause": "thread tone-stopped", "turn": "thread tone-waiting"}


def show_timeline(lines: Iterable[Row | RowGroup], reading: Reading, scope: Sequence[Row] | None = None) -> Element:
    """Return the lines below an axis. That spans the whole execution, or only the rows in `scope`."""
    if scope:
        axis = Axis(scope, scope[0].began_at, max(row.ended_at or reading.until for row in scope))
    else:
        axis = Axis(reading.rows, reading.head.created_at, reading.until)
    items, task = [], ""
    for each in lines:
        if isinstance(each, RowGroup):
            items += [_group(each, axis, reading), *(_row(row, axis, reading, "member") for row in each.notable)]
        else:
            place = "" if each.branch == "0" else "in-task" if each.branch == task else "in-task first"
            items.append(_row(each, axis, reading, place))
        task = each.branch if isinstance(each, Row) else ""
    return div(".timeline")[_scale(axis), ol[items]]


def _scale(axis: Axis) -> Element:
    ticks, cuts = list(axis.list_ticks()), [piece for piece in axis.pieces if piece.is_cut]
    return svg(".scale", aria_hidden="true")[
        [rect(".cut", x=_percent(cut.left), width=_percent(cut.width), height="100%") for cut in cuts],
        [line(x1=_percent(place), x2=_percent(place), y1="8", y2="100%") for place, _ in ticks],
        [text(x=_percent(place), dx="5", y="20")[label] for place, label in ticks],
        [
            text(".skipped", x=_percent(cut.left + cut.width / 2), y="20")[show_duration(cut.ended_at - cut.began_at)]
            for cut in cuts
            if cut.width >= LABEL_WIDTH
        ],
    ]


def _row(row: Row, axis: Axis, reading: Reading, place: str) -> Element:
    tone, remarks = choose_tone(row), format_remarks(row, reading.story.why.now)
    is_error = row.state in (*TROUBLED, "retrying") and row.text
    name = [row.name, row.label and [" ", span(".label")[row.label]]]
    address = address_of_row(row, reading)
    return li(class_=f"tone-{tone} {place}".strip(), id=f"row-{row.seq}" if row.seq else None)[
        div(".name")[
            show_icon("waiting" if row.kind not in (*_WORK, "event") and tone == "stopped" else tone),
            row.kind not in ("step", "event", "worker", "block") and span(".tag")[row.kind],
            a(href=address, title=row.title)[name] if address else span(".title")[name],
            span(".unseen")[f" {row.state} "],
            span(".remark")[remarks] if remarks else not is_error and span(".result")[row.text],
            place != "in-task" and row.branch != "0" and span(".task")[format_task(row.branch)],
        ],
        svg(".track", aria_hidden="true")[title[show_instant(Instant(row.began_at))], list(_draw(row, axis))],
        span(".lasted")[format_lasted(row, reading.until)],
        is_error and p(".error")[row.text],
    ]


def choose_tone(row: Row) -> str:
    """Return the tone of a row. Waits and events that are over are grey, so that work stands out."""
    is_plain = row.state == "completed" and row.kind not in _WORK and row.name != "completed"
    return "stopped" if is_plain else TONES.get(row.state, "stopped")


def address_of_row(row: Row, reading: Reading) -> str | None:
    """Return the address of the child, or of the row's own page. None if the log has no event of it."""
    if row.child:
        return f"{EXECUTIONS}/{reading.head.namespace}/{row.child}"
    return f"{address_of(reading.head)}/steps/{row.seq}" if row.seq else None


def _draw(row: Row, axis: Axis) -> Iterator[Element]:
    end = axis.place(row.ended_at)
    for part in row.spans:
        left, right = axis.place(part.began_at), min(end, axis.place(part.ended_at))
        if part.kind == "failed" or right - left >= BAR_MIN:
            yield _rect(_SPANS[part.kind], left, right)
    left = min(end, axis.place(row.attempt_began_at))
    if row.state in ("retrying", "blocked", "waiting") and row.kind == "step":
        yield _rect("thread", left, end)
    elif row.kind not in _WORK and row.ended_at == row.began_at:
        yield _rect("moment", left, left)
    else:
        is_wait = row.kind not in _WORK or row.state == "unfinished"
        yield _rect("wait" if is_wait else "bar child" if row.kind == "child" else "bar", left, end)


def _group(group: RowGroup, axis: Axis, reading: Reading) -> Element:
    first = group.rows[0]
    query = {} if group.kind == OTHERS else {"type": group.kind, "group": name_group(first)}
    tone = choose_tone(first) if first.state in TROUBLED | OPEN or group.kind != OTHERS else "stopped"
    return li(class_=f"tone-{tone} group")[
        div(".name")[
            show_icon(tone),
            group.kind not in ("step", OTHERS) and span(".tag")[group.kind],
            a(href=f"{address_of(reading.head)}/steps?{urlencode(query, errors='replace')}")[
                group.name, " ", span(".count")[f"× {len(group.rows):,}"]
            ],
            span(".remark", title=group.summary)[group.summary],
        ],
        svg(".track", aria_hidden="true")[_draw_many(group.rows, axis)],
        span(".lasted")[show_duration(max(0, (group.ended_at or reading.until) - group.began_at))],
    ]


def _draw_many(rows: Sequence[Row], axis: Axis) -> Node:
    """Return the bars of each tone, with those that touch as one. Failures are on top."""
    merged: dict[str, list[list[float]]] = {
        tone: [] for tone in ("stopped", "good", "waiting", "going", "wanted", "bad")
    }
    for row in sorted(rows, key=lambda row: row.began_at):
        bars, left, right = merged[choose_tone(row)], axis.place(row.began_at), axis.place(row.ended_at)
        if bars and left <= max(bars[-1][1], bars[-1][0] + BAR_MIN) + BAR_MIN / 2:
            bars[-1][1] = max(bars[-1][1], right)
        else:
            bars.append([left, right])
    return [_rect(f"bar tone-{tone} of-many", left, right) for tone, bars in merged.items() for left, right in bars]


def _rect(classes: str, left: float, right: float) -> Element:
    width = max(BAR_MIN, right - left)
    height = 2 if classes.startswith("thread") else 20 if classes.endswith("bad of-many") else 12
    top = (TRACK_PX - height) // 2
    return rect(class_=classes, x=_percent(min(left, 100 - width)), width=_percent(width), y=top, height=height, rx="3")


def _percent(place: float) -> str:
    return f"{place:.2f}%"
