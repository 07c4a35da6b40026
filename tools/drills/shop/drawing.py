"""The story of a seed. Each has only a few traits and mishaps, so that a common fault doesn't hide the rare ones."""

from __future__ import annotations

from random import Random

from tools.drills.shop import stories as s

STEPS = ("charge",) * 4 + ("ship",) * 4 + ("refund", "refund", "recall", "mail", "notice", "check")
CALLS = {
    "charge": ("task", "shielded", "early", "beside", "grouped", "limited", "dropped", "raced"),
    "ship": ("task", "shielded", "early", "beside", "grouped", "limited", "raced", "child"),
    "mail": ("task", "shielded", "limited", "unawaited"),
    "notice": ("shielded", "unawaited"),
}
MISHAPS = {
    s.Cancel: 6,
    s.Reject: 6,
    s.Slow: 6,
    s.Down: 4,
    s.Lose: 2,
    s.Crash: 3,
    s.Deploy: 3,
    s.Away: 2,
    s.Terminate: 1,
}


def draw_story(seed: int) -> s.Story:
    """Return the first story of this seed whose program is correct."""
    rng = Random(seed)
    while not s.is_correct(story := _draw(rng)):
        pass
    return story


def _draw(rng: Random) -> s.Story:
    steps = rng.sample(STEPS, 3)  # the traits and mishaps of a story meet at these
    kinds = rng.choices(list(MISHAPS), list(MISHAPS.values()), k=rng.randint(1, 4))
    traits = [f"order {trait}" for trait in s.ORDER_TRAITS if rng.random() < 0.1]
    traits += [_draw_trait(rng, rng.choice(steps)) for _ in range(rng.randint(0, 4))]
    return s.Story(
        events=(*_draw_orders(rng, steps), *(_draw_mishap(rng, kind, steps) for kind in kinds)),
        traits=tuple(sorted(set(traits))),
        workers=rng.choice((1, 1, 2)),
        places=rng.choice((10, 10, 10, 2, 1)),
        limit=rng.choice(("", "", "", "", "running", "open")),
        reruns=rng.random() < 0.4,
    )


def _draw_trait(rng: Random, step: str) -> str:
    return f"{step} {rng.choice((*s.STEP_TRAITS, 'thread', 'patient', *CALLS.get(step, ())))}"


def _draw_orders(rng: Random, steps: list[str]) -> list[s.Order]:
    how = rng.choice(("", "", "", "", "again", "replace", "replace", "debounce"))
    items = rng.choices((1, 2, 3, 12, 60, 1000), (120, 30, 20, 15, 4, 1))[0]
    first = s.Order(items=items, timeout=rng.choice((0,) * 8 + (60, 600)), how=how)
    count = rng.choice((1, 1, 2) if how else (0, 0, 0, 1, 2))
    return [first, *(s.Order(how=how, **_draw_time(rng, steps)) for _ in range(count))]


def _draw_time(rng: Random, steps: list[str]) -> dict[str, int | str]:
    return {
        "when": rng.choice((*steps, *steps, "charge", "ship", "rest")),
        "nth": rng.choice((1, 1, 1, 1, 2, 3)),
        "after": rng.choice((0, 0, 0, 1, 2, 5, 20, 45, 200)),
    }


def _draw_mishap(rng: Random, kind: type[s.Event], steps: list[str]) -> s.Event:
    step, time = rng.choice(steps), _draw_time(rng, steps)
    mostly_first = time if rng.random() < 0.3 else {}
    match kind:
        case s.Cancel | s.Terminate:
            return kind(pick=rng.choice((0, 0, 1)), **time)
        case s.Reject:
            return s.Reject(rng.choice(("ship", "ship", "check", "mail", step)), rng.choice((0, 0, 1, 2)))
        case s.Slow:
            return s.Slow(step, rng.choice((10, 25, 45, 100, 400)), rng.random() < 0.5, **mostly_first)
        case s.Down:
            return s.Down(step, rng.choice((20, 200, 1200, 1200)), **rng.choice((time, mostly_first)))
        case s.Lose:
            return s.Lose(step, rng.choice((1, 1, 2, 5)), **mostly_first)
        case s.Crash:
            return s.Crash(rng.choice((0, 0, 1, 2, 3)), rng.choice((0, 0, 60, 1200)), **time)
        case s.Away:
            return s.Away(rng.choice((5, 60, 1200)), rng.random() < 0.5, **time)
    return s.Deploy(rng.choice(("", "", "undo", "bug")), **time)
