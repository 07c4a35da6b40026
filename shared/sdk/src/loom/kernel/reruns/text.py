"""The preview of a rerun in words, for `loom rerun` and the console."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from loom.kernel import calls as c
from loom.kernel.reruns.entries import name_in

SHOWN_MAX = 20  # effects of each group
EFFECT_COLUMNS = ("rerun", "what", "old run", "new run")
SUMMARY_COLUMNS = ("starts at", "kept", "again", "behind the cut")


def format_start(result: c.RerunResult) -> str:
    """Return the place at which the new run starts."""
    return f"{result.start_at or 'the end'} (cut at event {result.cut} of {result.last_seq})"


def format_counts(preview: c.RerunPreview) -> str:
    """Return the number of effects in each group."""
    return f"{len(preview.kept)} kept, {len(preview.again)} again, {len(preview.behind)} behind the cut"


def summarize_rerun(result: c.RerunResult, preview: c.RerunPreview) -> tuple[str, ...]:
    """Return the SUMMARY_COLUMNS of one rerun among many."""
    counts = Counter(name_in(effect.id) for effect in preview.behind)
    behind = ", ".join(name if count == 1 else f"{count:,} of {name}" for name, count in counts.items())
    return result.start_at or "the end", str(len(preview.kept)), str(len(preview.again)), behind or "-"


def list_effects(preview: c.RerunPreview, *, keeps_children: bool = False) -> Iterator[tuple[str, ...]]:
    """Yield the EFFECT_COLUMNS of the first effects in each group."""
    for group, effects in (("kept", preview.kept), ("again", preview.again), ("behind", preview.behind)):
        yield from _list_group(group, effects, keeps_children)


def _list_group(group: str, effects: Sequence[c.PastEffect], keeps_children: bool) -> Iterator[tuple[str, ...]]:
    for effect in effects[:SHOWN_MAX]:
        yield group, f"{effect.type} {effect.id}", effect.status, _format_future(group, effect, keeps_children)
    if len(effects) > SHOWN_MAX:
        yield group, f"{len(effects) - SHOWN_MAX:,} more", "", ""


def _format_future(group: str, effect: c.PastEffect, keeps_children: bool) -> str:
    if group == "kept" and effect.type == "child" and effect.status in ("failed", "cancelled") and keeps_children:
        return "isn't started anew"
    if group == "kept":
        return "doesn't happen again"
    if effect.type == "message":
        return "is unread again"
    if group == "behind":
        return "isn't undone, and happens again if the workflow gets there"
    if effect.type == "child":
        return "starts anew"
    return f"runs again, with {'its old' if effect.keeps_key else 'a new'} idempotency key"
