"""The story of a seed. One step is its *focus*: it is written in some form, has trouble, and is interrupted.

A few further traits and mishaps are drawn freely. More of them would let a common fault hide the rare ones.
"""

from __future__ import annotations

from dataclasses import replace
from random import Random
from typing import Any

from tools.drills.shop import stories as s

FOCUSES = {"charge": 5, "ship": 8, "refund": 4, "recall": 1, "mail": 2, "notice": 3, "check": 1}
CLEANUPS = ("refund", "recall", "notice")
WAITS = ("task", "shielded", "early", "beside", "grouped", "limited", "raced")
FORMS = {
    "charge": (*WAITS, "dropped", "child", "child"),
    "ship": (*WAITS, *("unawaited", "child", "children", "batch") * 2),
    "mail": ("task", "shielded", "limited", "unawaited", "optional"),
    "notice": ("shielded", "unawaited", "optional"),
    "refund": ("shielded",),
    "recall": ("shielded",),
}
SHARES = {"patient": 0.4, "split": 0.25, "hand": 0.15, "child": 0.15}  # of programs with a trait, by default a tenth
TROUBLES = {s.Slow: 4, s.Down: 4, s.Lose: 3, s.Reject: 1}
INTERRUPTIONS = {s.Cancel: 14, s.Order: 4, s.Crash: 3, s.Deploy: 4, s.Away: 2, s.Terminate: 1}


def draw_story(seed: int) -> s.Story:
    """Return the first story of this seed whose program is correct."""
    drawing = _Drawing(Random(seed))
    while not s.is_correct(story := drawing.draw_story()):
        pass
    return story


class _Drawing:
    """Keeps its focus for all drafts, so that forms with many rules are as common as the others."""

    def __init__(self, rng: Random) -> None:
        self._rng = rng
        self._focus = self._choose(FOCUSES)
        self._traits = self._draw_form(self._focus, share=0.65)
        if self._focus in CLEANUPS and rng.random() < 0.5:
            self._traits.add("order hand")
        elif self._focus == "notice":
            self._traits.add(rng.choice(("order except", "order finally")))
        self._items = self._choose({1: 160, 2: 110, 3: 90, 12: 32, 60: 7, 1000: 1})
        self._how = rng.choice(("", "", "again", "again", "replace", "debounce"))

    def draw_story(self) -> s.Story:
        rng = self._rng
        return s.Story(
            events=tuple(self._draw_events()),
            traits=tuple(sorted(self._draw_traits())),
            workers=rng.choice((1, 1, 2)),
            places=rng.choice((10, 10, 2, 1)),
            limit=rng.choice(("", "", "", "", "running", "open")),
            reruns=rng.random() < 0.5,
            remedy=rng.choice(("resume", "resume", "resume", "cancel", "fail")),
        )

    def _draw_traits(self) -> set[str]:
        rng, other = self._rng, self._choose(FOCUSES)
        traits = {f"order {trait}" for trait in s.ORDER_TRAITS if rng.random() < SHARES.get(trait, 0.1)}
        traits |= {f"{step} thread" for step in (self._focus, other) if rng.random() < 0.3}
        traits |= {f"{step} {rng.choice(list(s.STEP_TRAITS))}" for step in (self._focus, other) if rng.random() < 0.3}
        return self._traits | traits | self._draw_form(other, share=0.3)

    def _draw_form(self, step: str, share: float) -> set[str]:
        return {f"{step} {self._rng.choice(FORMS[step])}"} if step in FORMS and self._rng.random() < share else set()

    def _draw_events(self) -> list[s.Event]:
        rng, focus = self._rng, self._focus
        events: list[s.Event] = [s.Order(self._items, rng.choice((0,) * 12 + (60, 600)), self._how)]
        if focus in CLEANUPS:  # which only runs after a failure or a cancel
            events.append(self._draw(rng.choice((s.Reject, s.Cancel)), rng.choice(("ship", "mail"))))
        events.append(self._draw(self._choose(TROUBLES), focus))
        if focus == "mail" and rng.random() < 0.4:  # the trouble meets a second confirmation
            events[-1:] = replace(events[-1], when="rest"), s.Resend(when="rest", after=5)
        events += [self._draw(self._choose(INTERRUPTIONS), focus) for _ in range(rng.choice((0, 1, 1, 1, 1, 2)))]
        for _ in range(rng.choice((0, 0, 1, 1, 2))):
            events.append(self._draw(self._choose(TROUBLES | INTERRUPTIONS), self._choose(FOCUSES)))
        if self._how and rng.random() < 0.5:
            events.append(s.Order(how=self._how, after=rng.choice((5, 60, 250))))
        return events

    def _draw(self, kind: type[s.Event], step: str) -> s.Event:
        """Return an event of this kind that affects the step, or happens during it."""
        rng = self._rng
        nth = rng.randint(1, self._items) if step in ("ship", "mail") and rng.random() < 0.5 else 1
        during: dict[str, Any] = {"when": step, "nth": nth, "after": rng.choice((0, 0, 0, 0, 1, 1, 5, 20, 200))}
        match kind:
            case s.Slow:
                return s.Slow(step, rng.choice((10, 10, 25, 45, 100, 400)), arrival=rng.random() < 0.6)
            case s.Down:
                return s.Down(step, rng.choice((1, 20, 200, 1200, 1200)), when=step, nth=nth)
            case s.Lose:
                return s.Lose(step, rng.choice((1, 2, 5, 5)))
            case s.Reject:
                return s.Reject(step, spared=nth - 1)
            case s.Order:
                return s.Order(how=self._how, **during)
            case s.Cancel:
                return s.Cancel(rng.choice((0, 0, 0, 1)), rng.choice((0, 0, 0, 60)), **during)
            case s.Terminate:
                return s.Terminate(rng.choice((0, 0, 1)), **during)
            case s.Crash:
                return s.Crash(rng.choice((0, 0, 1, 2, 3)), rng.choice((0, 0, 60, 1200)), **during)
            case s.Away:
                return s.Away(rng.choice((5, 60, 1200)), rng.random() < 0.5, **during)
        return s.Deploy(rng.choice(("", "", "undo", "bug")), **rng.choice((during, during, {})))

    def _choose(self, weights: dict[Any, int]) -> Any:
        return self._rng.choices(list(weights), list(weights.values()))[0]
