"""Conformance cases, suites and reports. Works without a test framework."""

from __future__ import annotations

import inspect
import traceback
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass, field

from loom_conformance.harness import Harness
from loom_conformance.subject import NotReachable, Subject

Run = Callable[[Harness], Awaitable[None]]


@dataclass(frozen=True, slots=True)
class Case:
    """One promise of the contract. `id` is stable, `<suite>/<case>`; `title` says what must stay true.

    `run` returns if the promise is kept. `run` raises `Broken` if not, and `NotReachable` if the store under test lacks
    something that the case needs.
    """

    id: str
    title: str
    run: Run


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of a case.

    `why` is None if the case passed. `reachable` is False if the store under test lacks what the case needs.
    """

    case: Case
    why: str | None = None
    reachable: bool = True

    @property
    def passed(self) -> bool:
        return self.reachable and self.why is None


@dataclass
class Suite:
    """Cases under one name, in the order of their definition."""

    name: str
    cases: list[Case] = field(default_factory=list)

    def case(self, run: Run) -> Run:
        """Register a function as a case. The function's name becomes the id, and the docstring becomes the title."""
        self.add(run.__name__.replace("_", "-"), " ".join((inspect.getdoc(run) or "").split()), run)
        return run

    def add(self, name: str, title: str, run: Run) -> None:
        """Add a generated case. Raises ValueError if the title is empty, or if the id exists already."""
        case = Case(f"{self.name}/{name}", title, run)
        if not title or any(known.id == case.id for known in self.cases):
            raise ValueError(f"{case.id} has no title, or exists already")
        self.cases.append(case)

    def __iter__(self) -> Iterator[Case]:
        return iter(self.cases)


@dataclass(frozen=True, slots=True)
class Report:
    """Outcomes of all cases for one subject."""

    subject: str
    port_version: int
    outcomes: tuple[Outcome, ...]

    @property
    def passed(self) -> tuple[Outcome, ...]:
        return tuple(outcome for outcome in self.outcomes if outcome.passed)

    @property
    def failed(self) -> tuple[Outcome, ...]:
        return tuple(outcome for outcome in self.outcomes if outcome.why is not None and outcome.reachable)

    @property
    def not_reachable(self) -> tuple[Outcome, ...]:
        return tuple(outcome for outcome in self.outcomes if not outcome.reachable)

    @property
    def line(self) -> str:
        """Summary in one line: `memory 250/250`, or `http://… 248/250, 2 not reachable`."""
        line = f"{self.subject} {len(self.passed)}/{len(self.outcomes)}"
        return f"{line}, {len(self.not_reachable)} not reachable" if self.not_reachable else line


async def run_case(case: Case, subject: Subject) -> Outcome:
    """Run a case and return the outcome. An exception of the case becomes a failed outcome."""
    try:
        await case.run(Harness(subject, case.id))
    except NotReachable as missing:
        return Outcome(case, str(missing), reachable=False)
    except Exception as error:
        return Outcome(case, f"{type(error).__name__}: {error}\n{_format_frames(error)}")
    return Outcome(case)


async def run_cases(
    cases: Iterable[Case], subject: Subject, on_outcome: Callable[[Outcome], None] = lambda outcome: None
) -> tuple[Outcome, ...]:
    """Run cases one after the other. `on_outcome` is called after each."""
    outcomes = []
    for case in cases:
        outcomes.append(await run_case(case, subject))
        on_outcome(outcomes[-1])
    return tuple(outcomes)


def _format_frames(error: Exception) -> str:
    frames = traceback.extract_tb(error.__traceback__)
    return "\n".join(f"  {frame.name}, line {frame.lineno}: {frame.line}" for frame in frames[1:])
