"""The findings of `explore`, as values and as text."""

from __future__ import annotations

import reprlib
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, fields
from typing import Any

from loom.kernel.text.events import shorten

DIFFERENCES_SHOWN = 5
VALUE_CHARS_MAX = 400


@dataclass(frozen=True, slots=True, kw_only=True)
class Ending:
    """The end of one run: `assert report.expected.result == "paid"`.

    `result`: the workflow's result. `error`: why there is no result, or None. `scenario` and `effects`: the return
    values of the two functions.
    """

    result: Any = None
    error: str | None = None
    scenario: Any = None
    effects: Any = None

    def list_differences(self, expected: Ending) -> Iterator[str]:
        """Yield two lines for each member that differs."""
        for name in (field.name for field in fields(self)):
            ours, theirs = getattr(self, name), getattr(expected, name)
            if ours != theirs and not (name == "result" and self.error != expected.error):
                shown = _show_apart(repr(ours), repr(theirs))
                yield f"{name + ':':<10}{shown[0]}"
                yield f"{'expected:':<10}{shown[1]}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Crash:
    """A run with one crash: `print(report.differences[0].write)`.

    `at`: the crash's position, such as `before 3`. `write`: that write in words. `ran_twice`: the names of the repeated
    steps.
    """

    at: str
    write: str
    ending: Ending
    ran_twice: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The result of `explore`: `print(report)`.

    `expected`: the end without a crash. `crashes`: the crashes that were tried. `places`: the number of possible crash
    points.
    """

    workflow: str
    expected: Ending
    crashes: tuple[Crash, ...]
    places: int

    @property
    def differences(self) -> tuple[Crash, ...]:
        """The crashes after which the run ended differently."""
        return tuple(crash for crash in self.crashes if crash.ending != self.expected)

    @property
    def ran_twice(self) -> dict[str, int]:
        """The names of the steps that ran twice, each with the number of crashes that caused this."""
        return dict(Counter(name for crash in self.crashes for name in crash.ran_twice))

    def __str__(self) -> str:
        return "\n".join(self._list_lines())

    def _list_lines(self) -> Iterator[str]:
        differences, expected = self.differences, self.expected
        untried = f" ({self.places - len(self.crashes)} more weren't tried)" if len(self.crashes) < self.places else ""
        yield f"{self.workflow}: {len(differences)} of {len(self.crashes)} crashes changed the outcome{untried}"
        yield f"without a crash: {expected.error or reprlib.repr(expected.result)}"
        for crash in differences[:DIFFERENCES_SHOWN]:
            yield f'\nat="{crash.at}": {crash.write}'
            yield from (f"  {line}" for line in crash.ending.list_differences(expected))
            if crash.ran_twice:
                yield f"  ran twice: {', '.join(crash.ran_twice)}"
        if more := differences[DIFFERENCES_SHOWN:]:
            yield shorten(f"\nand {len(more)} more: {', '.join(crash.at for crash in more)}", VALUE_CHARS_MAX)
        if self.ran_twice:
            yield "\nsteps that ran twice, with the same idempotency key:"
            yield from (f"  {name}, after {count} of the crashes" for name, count in self.ran_twice.items())


def _show_apart(one: str, other: str) -> tuple[str, str]:
    """Shorten two texts, and keep the position where they begin to differ."""
    same = next((nth for nth, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))
    if same > VALUE_CHARS_MAX // 2:
        one, other = ("…" + text[same - VALUE_CHARS_MAX // 4 :] for text in (one, other))
    return shorten(one, VALUE_CHARS_MAX), shorten(other, VALUE_CHARS_MAX)
