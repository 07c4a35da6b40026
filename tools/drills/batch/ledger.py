"""The effects of a batch and of its rerun, and what must hold for them. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from tools.drills.batch.worker import STEPS


class Effect(NamedTuple):
    step: str
    item: int
    key: str


def parse_ledger(text: str) -> list[Effect]:
    """Return the effects in their order."""
    return [Effect(step, int(item), key) for step, item, key in map(str.split, text.splitlines())]


def count_repeats(effects: Sequence[Effect]) -> int:
    """Return how many effects have happened again with the same key."""
    return len(effects) - len(set(effects))


def list_violations(first: Sequence[Effect], rerun: Sequence[Effect], items: int) -> Iterator[str]:
    """Each step of each item has one effect. A kill may repeat one with its key, but only within the same run."""
    counts = Counter((each.step, each.item) for each in (*set(first), *set(rerun)))
    for item in range(items):
        yield from (
            f"{step} of item {item} has {counts[step, item]} effects" for step in STEPS if counts[step, item] != 1
        )
