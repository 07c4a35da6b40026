"""Sentences about a search of inputs."""

from __future__ import annotations

from loom.ids import Incarnation
from loom.kernel import calls as c
from loom.kernel.text.times import show_second


def format_search(search: c.InputSearch) -> str:
    """Say how far a search has looked: `searched 2,000 executions, back to 2026-03-10 14:00:00`."""
    executions = _count(search.searched, "execution")
    if search.cursor is None:
        sentence = f"searched {executions}, and no older one is left"
    elif search.oldest_at is None:
        sentence = "the filters have matched no execution so far"
    else:
        sentence = f"searched {executions}, back to {show_second(search.oldest_at)}"
    skipped = []
    if search.large:
        skipped.append(_count(search.large, "large input"))
    if search.coded:
        skipped.append(_count(search.coded, "coded input"))
    if skipped:
        sentence += f"; skipped {' and '.join(skipped)}"
    return sentence


def index_matches(search: c.InputSearch) -> dict[Incarnation, str]:
    """Return the match of each item."""
    return {head.incarnation: match for head, match in zip(search.items, search.matches, strict=True)}


def _count(number: int, noun: str) -> str:
    return f"1 {noun}" if number == 1 else f"{number:,} {noun}s"
