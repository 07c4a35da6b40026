"""Icons, each one line on a grid of 16 by 16. They have the colour of the text beside them."""

from __future__ import annotations

from htpy import Element, path, svg

_RING = "M8 1.75a6.25 6.25 0 1 0 0 12.5a6.25 6.25 0 0 0 0-12.5z"
_STROKES = {
    "Loom": "M5 2v12M11 2v12M2 5.5h12M2 10.5h12",
    "Home": "M2.5 7 8 2.25 13.5 7v6.5H10V9.5H6v4H2.5z",
    "Executions": "M2.5 3.5h7M5.5 8h8M4 12.5h6",
    "Workflows": "M2 2.5h4.5V7H2zM9.5 9H14v4.5H9.5zM4.25 7v4.25H9.5",
    "Queues": "M8 2.25 14 5.25 8 8.25 2 5.25zM2 8.25l6 3 6-3M2 11l6 3 6-3",
    "Workers": "M2.5 2.5h11V7h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",
    "Schedules": "M2.5 3.5h11v10h-11zM2.5 6.75h11M5.5 2v2.5M10.5 2v2.5",
    "Approvals": "M8 1.75 13 3.5V8c0 3-2 5-5 6.25C5 13 3 11 3 8V3.5zM5.9 7.9l1.5 1.5 2.8-3",
    "API": "M5 4.5 1.75 8 5 11.5M11 4.5 14.25 8 11 11.5M9 3 7 13",
    "search": "M7 2.5a4.5 4.5 0 1 0 0 9a4.5 4.5 0 0 0 0-9zM10.5 10.5 14 14",
    "copy": "M5.5 5.5h8v8h-8zM10.5 3v-.5h-8v8H3",
    "person": "M8 2.5a2.6 2.6 0 1 0 0 5.2a2.6 2.6 0 0 0 0-5.2zM3 13.5c.5-2.3 2.4-3.5 5-3.5s4.5 1.2 5 3.5",
    "model": "M8 2c.5 3.6 2.4 5.5 6 6c-3.6.5-5.5 2.4-6 6c-.5-3.6-2.4-5.5-6-6c3.6-.5 5.5-2.4 6-6z",
    "tool": "M2 3h12v10H2zM4.75 6.25 6.75 8l-2 1.75M8.5 10h2.75",
    "handoff": "M2 8h9M8 4.75 11.25 8 8 11.25M14 3v10",
    "good": _RING + "M5.4 8.2l1.8 1.8 3.4-3.8",
    "bad": _RING + "M5.9 5.9l4.2 4.2M10.1 5.9l-4.2 4.2",
    "going": _RING + "M6.75 5.75v4.5L10.25 8z",
    "waiting": _RING + "M8 4.75V8l2 1.5",
    "wanted": "M8 2 14.5 13.5h-13zM8 6.5v3M8 11.5v.01",
    "again": "M13.25 9A5.4 5.4 0 1 1 12.5 5M13 2v3.5H9.5",
    "stopped": _RING + "M5.5 8h5",
}


def show_icon(name: str) -> Element:
    """Return the icon. Screen readers skip it, so put a word beside it."""
    return svg(".icon", viewBox="0 0 16 16", aria_hidden="true")[path(d=_STROKES[name])]
