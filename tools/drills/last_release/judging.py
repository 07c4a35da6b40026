"""Tells a change of behaviour from a private name that has moved, and from a listed difference. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from tools.drills.findings import Findings

PASSED = "passed"
EXPECTED = "expected differences"
MOVED = "failed on a moved private name"
PLANTED = "tests that noticed a planted change"

MOVED_SHARE_MAX = 0.1  # one moved name in a common fixture could otherwise leave nothing to compare

_MISSING_NAMES = (
    r"ModuleNotFoundError: No module named '(?P<owner>loom[\w.]*)\.(?P<name>\w+)'",
    r"ImportError: cannot import name '(?P<name>\w+)' from '(?P<owner>loom[\w.]*)'",
    r"AttributeError: <?module '(?P<owner>loom[\w.]*)'.* attribute '(?P<name>\w+)'",
    r"AttributeError: (?:type object |<class )'(?:[\w.]+\.)?(?P<owner>\w+)'.* attribute '(?P<name>\w+)'",
    # Any other missing attribute of an instance may mean that a call now returns another type.
    r"AttributeError: '(?!NoneType)(?P<owner>\w+)' object has no attribute '(?P<name>_\w+)'",
)
_MISSING_SOURCE = r"ValueError: \w+ must contain .* once"  # a mutant rewrites words that a function no longer has


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """The end of one test, or of the `count` tests of a file that can't be imported. `error` is None after a pass."""

    test: str
    error: str | None = None
    raised_in: str = ""
    count: int = 1

    @property
    def function(self) -> str:
        """The id of the test without its parameters."""
        return self.test.partition("[")[0]


class Judge:
    """`expected`: the reason for each listed test, with or without parameters. `surface`: the public names."""

    def __init__(self, expected: Mapping[str, str], surface: Iterable[str]) -> None:
        self._expected = expected
        self._surface = [f".{name.replace(' > ', '.')}." for name in surface]

    def assess(self, outcomes: Iterable[Outcome], *, is_sample: bool = False) -> Findings:
        """Count the outcomes, and return a violation for each unlisted difference and each needless entry."""
        findings = Findings(needed=(PASSED, PLANTED))
        passing: set[str] = set()
        failing: set[str] = set()
        for outcome in outcomes:
            if outcome.error is None:
                findings.counts[PASSED] += 1
                passing.update((outcome.test, outcome.function))
                continue
            failing.update((outcome.test, outcome.function))
            if self._is_moved(outcome):
                findings.counts[MOVED] += outcome.count
            elif self._is_listed(outcome):
                findings.counts[EXPECTED] += outcome.count
            else:
                findings.violations.append(f"{outcome.test}: {outcome.error:.200}")

        # A sample may lack the one variant of a listed test that fails.
        needless = set() if is_sample else self._expected.keys() & (passing - failing)
        for test in sorted(needless):
            # The entry would hide the next change of this behaviour.
            findings.violations.append(f"{test} passes: remove it from differences.toml")
        if findings.counts[MOVED] > MOVED_SHARE_MAX * findings.counts.total():
            findings.violations.append("too many tests fail on moved private names, so the rest proves too little")
        return findings

    def is_unexpected(self, outcome: Outcome) -> bool:
        """Return whether a test shows a difference that nobody has listed."""
        if outcome.error is None:
            return False
        return not self._is_moved(outcome) and not self._is_listed(outcome)

    def _is_listed(self, outcome: Outcome) -> bool:
        return outcome.test in self._expected or outcome.function in self._expected

    def _is_moved(self, outcome: Outcome) -> bool:
        error = outcome.error or ""
        if "/src/loom" in outcome.raised_in:
            return False  # Loom itself misses the name, which is a bug
        if re.match(_MISSING_SOURCE, error):
            return True
        for pattern in _MISSING_NAMES:
            if found := re.match(pattern, error):
                missing = f".{found['owner']}.{found['name']}."
                return not any(missing in name for name in self._surface)
        return False
