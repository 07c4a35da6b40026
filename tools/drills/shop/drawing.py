"""The story of a seed. Seeds take the themes in turn.

A few further traits and mishaps are drawn freely. More of them would let a common fault hide the rare ones.
"""

from __future__ import annotations

from dataclasses import replace
from random import Random
from typing import Any

from tools.drills.shop import stories as s
from tools.drills.shop.themes import FORMS, INTERRUPTIONS, STEPS, THEMES, TROUBLES, Theme

CLEANUPS = ("refund", "recall", "notice")


def draw_story(seed: int) -> s.Story:
    """Return the first story of this seed whose program is correct."""
    drawing = _Drawing(Random(seed), list(THEMES.values())[seed % len(THEMES)])
    while not s.is_correct(story := drawing.draw_story()):
        pass
    for vary in (drawing.vary_for_reruns, drawing.vary_for_cancels):
        if s.is_correct(varied := vary(story)):
            story = varied
    return story


class _Drawing:
    """Keeps its focus for all drafts, so that forms with many rules are as common as the others."""

    def __init__(self, rng: Random, theme: Theme) -> None:
        self._rng = rng
        self._theme = theme
        focus = rng.choice(theme.focuses)
        self._step = focus.split()[0]
        self._traits = {focus, *theme.always} - {self._step}
        if focus in ("refund shielded", "recall shielded"):
            self._traits.add("order hand")
        elif self._step == "notice" and "order hand" not in self._traits:
            self._traits.add(rng.choice(("order except", "order finally")))
        self._items = rng.choice(theme.items)
        self._how = rng.choice(theme.hows)

    def draw_story(self) -> s.Story:
        rng = self._rng
        return s.Story(
            events=tuple(self._draw_events()),
            traits=tuple(sorted(self._draw_traits())),
            workers=rng.choice((1, 1, 2)),
            places=rng.choice(self._theme.places),
            limit=rng.choice(("", "", "", "", "running", "open")),
            reruns=self._theme.is_lasting or rng.random() < 0.5,
            remedy=rng.choice(("resume", "resume", "cancel", "fail")),
            settles=rng.choice(("", "undo", "undo", "named", "single", "hand")),
            is_late=rng.random() < self._theme.days,
        )

    def vary_for_reruns(self, story: s.Story) -> s.Story:
        """Add what hides an old effect from a rerun: a new name for a step, or a second pass."""
        rng = self._rng
        if story.reruns and rng.random() < 0.3:
            deploy = s.Deploy("rename", when=rng.choice(("charge", "ship")), after=rng.choice((5, 60, 200)))
            story = replace(story, events=(*story.events, deploy))
        if story.reruns and story.items <= 12 and rng.random() > 0.75:
            traits = {s.SECOND_PASS, "order split", "order collects", rng.choice(("order saga", "order child"))}
            story = replace(story, traits=tuple(sorted(traits.union(story.traits))))
        return story

    def vary_for_cancels(self, story: s.Story) -> s.Story:
        """Add a cancel that is over before the next one comes, or cleanups in tasks that no cancel reaches."""
        rng = self._rng
        may_spread = story.has("order hand") and story.select(s.Cancel) and 1 < story.items <= 12
        if may_spread and rng.random() < 0.5:
            traits = {s.SPREAD, "order split", "order child"}
            return replace(story, traits=tuple(sorted(traits.union(story.traits))), reruns=False)
        if story.items <= 12 and rng.random() < 0.15:
            trait = rng.choice(("order offers", "order offers", "order surveys", "order polls"))
            return replace(story, traits=tuple(sorted({trait, *story.traits})))
        return story

    def _draw_traits(self) -> set[str]:
        rng = self._rng
        shares = {f"order {trait}": 0.1 for trait in s.ORDER_TRAITS} | {rng.choice(FORMS): 0.3}
        del shares[s.SECOND_PASS]  # it needs three other traits
        for step in (self._step, rng.choice(STEPS)):
            shares |= {f"{step} thread": 0.2, f"{step} {rng.choice(list(s.STEP_TRAITS))}": 0.3}
        shares |= {trait.format(self._step): 0.5 for trait in self._theme.traits}
        return self._traits | {trait for trait, share in shares.items() if rng.random() < share}

    def _draw_events(self) -> list[s.Event]:
        rng, step = self._rng, self._step
        events: list[s.Event] = [s.Order(self._items, rng.choice((0,) * 12 + (60, 600)), self._how)]
        if step in CLEANUPS:  # which only runs after a failure or a cancel
            events.append(self._draw(rng.choice((s.Reject, s.Cancel, s.Cancel)), rng.choice(("ship", "mail"))))
        events.append(self._draw(rng.choice(self._theme.troubles), step))
        if step == "mail" and self._theme.is_lasting:  # the trouble meets a second confirmation
            events[-1:] = replace(events[-1], when="rest"), s.Resend(when="rest", after=5)
        for kind in filter(None, map(rng.choice, self._theme.interruptions)):
            events.append(self._draw(kind, "check" if kind is s.Reject else step))
        for _ in range(rng.choice((0, 0, 0, 1, 1, 2))):
            events.append(self._draw(rng.choice(TROUBLES + INTERRUPTIONS), rng.choice(STEPS)))
        if self._how and rng.random() < 0.6:
            events.append(s.Order(how=self._how, after=rng.choice((5, 60, 250, 250))))
        return events

    def _draw(self, kind: type[s.Event], step: str) -> s.Event:
        """Return an event of this kind that affects the step, or happens during it."""
        rng, is_lasting = self._rng, self._theme.is_lasting
        nth = rng.randint(1, self._items) if step == "ship" else 1
        during: dict[str, Any] = {"when": step, "nth": nth, "after": rng.choice((0,) * 8 + (1, 1, 5, 20, 200))}
        takes_days = rng.random() < self._theme.days
        match kind:
            case s.Refuse:
                return s.Refuse(step)
            case s.Slow:
                return s.Slow(step, rng.choice((100, 400) if is_lasting else (10, 25, 45, 100)), rng.random() < 0.7)
            case s.Down:
                return s.Down(step, 1200 if is_lasting else rng.choice((1, 20, 200, 1200, 1200)), when=step, nth=nth)
            case s.Lose:
                return s.Lose(step, 5 if is_lasting else rng.choice((1, 2, 5, 5)))
            case s.Reject:
                return s.Reject(step, spared=nth - 1)
            case s.Order:
                return s.Order(how=self._how, **during)
            case s.Cancel if takes_days and rng.random() < 0.5:
                return s.Cancel(after=s.DAYS_S)
            case s.Cancel:
                deadlines = (0, s.PATIENT_S) if "order hand" in self._traits else (0, 0, 0, 60)
                return s.Cancel(rng.choice((0, 0, 0, 1)), rng.choice(deadlines), **during)
            case s.Terminate:
                return s.Terminate(rng.choice((0, 0, 1)), **during)
            case s.Crash:
                return s.Crash(
                    rng.choice((0, 0, 1, 2, 3)), s.DAYS_S if takes_days else rng.choice((0, 0, 60, 1200)), **during
                )
            case s.Away:
                return s.Away(rng.choice((5, 60, 1200)), rng.random() < 0.5, **during)
        return s.Deploy(rng.choice(("", "undo", "bug")), **rng.choice((during, during, {})))
