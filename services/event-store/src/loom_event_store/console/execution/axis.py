"""The time axis of a timeline. A wait that would squeeze all work into a corner is cut short."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate, pairwise

from loom.kernel.explain.timeline.rows import Row
from loom.kernel.text.times import show_duration

CUT_MIN_MS = 5_000
CUT_FACTOR = 3  # a wait is cut if it is this many times as long as all that isn't cut
CUTS_MAX = 40
CUT_WIDTH, CUTS_WIDTH = 11.0, 44.0  # percent of the axis, for one cut and for all
LABEL_WIDTH = 9.0  # percent

_ROUND_MS = (
    *(digit * 10**power for power in range(4) for digit in (1, 2, 5)),
    *(seconds * 1_000 for seconds in (10, 15, 30, 60, 120, 300, 600, 900, 1_800)),
    *(hours * 3_600_000 for hours in (1, 2, 3, 6, 12, 24, 48, 120, 240, 720, 2_400, 8_760)),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Piece:
    """A part of the axis with one scale. `left` and `width` are in percent."""

    began_at: int
    ended_at: int
    left: float
    width: float
    is_cut: bool

    def position(self, at: int) -> float:
        return self.left + self.width * min(1, max(0, at - self.began_at) / max(1, self.ended_at - self.began_at))


class Axis:
    """The axis for these rows, from `began_at` or the first of them up to `until` or the last."""

    def __init__(self, rows: Sequence[Row], began_at: int, until: int) -> None:
        changes = _count_changes(rows, began_at, until)
        times = sorted(changes)
        running = accumulate(changes[at] for at in times)
        idle = [gap for gap, steps in zip(pairwise(times), running, strict=False) if not steps]
        self.pieces = _lay_out(times[0], times[-1], _choose_cuts(idle, times[-1] - times[0]))
        self.until = until
        self._beginnings = [piece.began_at for piece in self.pieces]

    def position(self, at: int | None) -> float:
        """Return the position of a time in percent. None is the present."""
        at = self.until if at is None else min(at, self.pieces[-1].ended_at)
        return self.pieces[max(0, bisect_right(self._beginnings, at) - 1)].position(at)

    def list_ticks(self) -> Iterator[tuple[float, str]]:
        """Yield positions with their labels. After a cut, they count from the end of that cut."""
        for piece in self.pieces:
            length = piece.ended_at - piece.began_at
            if piece.is_cut or not length:
                continue
            step = min((ms for ms in _ROUND_MS if ms / length * piece.width >= 1.4 * LABEL_WIDTH), default=length)
            is_first = piece is self.pieces[0]
            for ms in range(0 if is_first else step, length, step):
                if (position := piece.position(piece.began_at + ms)) + LABEL_WIDTH <= piece.left + piece.width:
                    yield position, ("" if is_first else "+") + (_show_round(ms) if ms else "0")


def _count_changes(rows: Sequence[Row], began_at: int, until: int) -> Counter[int]:
    """Return each time at which something happens, with the change in the number of running attempts."""
    changes = Counter({began_at: 0, until: 0})
    for row in rows:
        ended_at = until if row.ended_at is None else row.ended_at
        is_run = row.kind == "step" and row.state not in ("retrying", "blocked", "waiting", "unfinished")
        parts = [(span.began_at, min(span.ended_at, ended_at), span.kind == "failed") for span in row.spans]
        for first, last, runs in (*parts, (min(row.attempt_began_at, ended_at), ended_at, is_run)):
            changes[first] += runs
            changes[last] -= runs
    return changes


def _choose_cuts(idle: list[tuple[int, int]], length: int) -> list[tuple[int, int]]:
    """Return the gaps to cut: from the shortest one that dwarfs the work and all shorter gaps together."""
    gaps = sorted(idle, key=lambda gap: gap[1] - gap[0])
    kept = length - sum(last - first for first, last in gaps)
    for position, (first, last) in enumerate(gaps):
        if last - first >= max(CUT_MIN_MS, CUT_FACTOR * kept) and len(gaps) - position <= CUTS_MAX:
            return sorted(gaps[position:]) if kept else []
        kept += last - first
    return []


def _lay_out(began_at: int, ended_at: int, cuts: list[tuple[int, int]]) -> list[Piece]:
    cut_width = min(CUT_WIDTH, CUTS_WIDTH / max(1, len(cuts)))
    kept = ended_at - began_at - sum(last - first for first, last in cuts)
    scale = (100 - cut_width * len(cuts)) / max(1, kept)
    pieces, left = [], 0.0
    for position, (first, last) in enumerate(pairwise([began_at, *(at for cut in cuts for at in cut), ended_at])):
        width = cut_width if position % 2 else (last - first) * scale
        pieces.append(Piece(began_at=first, ended_at=last, left=left, width=width, is_cut=bool(position % 2)))
        left += width
    return pieces


def _show_round(ms: int) -> str:
    text = show_duration(ms)
    return text[:-3] if text[-3:] in ("00s", "00m", "00h") else text
