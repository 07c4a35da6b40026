"""The rounds of a run, in which the systems take turns. If one of them fails, the others go on."""

from __future__ import annotations

import sys
import traceback
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from itertools import product
from pathlib import Path

from tools.bench.peers.marks import SPANS, read_backlog_s, read_latencies
from tools.bench.peers.results import Results
from tools.bench.peers.systems import Runner, System
from tools.bench.peers.tables import HEADLINE, LONG_SHAPES, NAMES, SHAPES
from tools.bench.peers.turn import Turn, run_turn

PAUSE_MS = 150  # before a message, so that the workflow already waits for it
ONE_S = 0.1  # long enough to start one workflow, and too short for a long one to end
LATENCY_S = 1.0  # at least, or the pauses would leave too few messages for a median
HEADLINE_S = 3.0  # at least, because the start and the end of a shorter window distort its rate
SLOW_WORKERS = 2
FAILURES_MAX = 2  # then a system gets no more turns, because each hang costs minutes


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The measurements of each round. Latencies and long shapes only use the first number of `workers`.

    The shape `slow` always has two workers. `long_rounds`: the last round that has the long shapes.
    """

    shapes: Sequence[str]
    workers: Sequence[int]
    seconds: float
    in_flight: int
    long_rounds: int
    once: Sequence[str] = ()  # systems and shapes that only take part in the first round


@dataclass(frozen=True, slots=True, kw_only=True)
class Rounds:
    """The systems that have started, and their results. `failures` counts failed starts and turns by system."""

    plan: Plan
    folder: Path
    results: Results
    systems: dict[str, System] = field(default_factory=dict)
    failures: Counter[str] = field(default_factory=Counter)

    def start(self, name: str, run: Runner, opened: ExitStack) -> None:
        """Run the servers of a system until `opened` is closed."""
        (self.folder / name).mkdir(parents=True)
        with self._surviving(name):
            self.systems[name] = opened.enter_context(run(self.folder / name, self.plan.in_flight))

    def run_round(self, number: int) -> None:
        """Give each system a turn with each number of workers."""
        planned = [shape for shape in self.plan.shapes if self._takes_part(shape, number)]
        for workers, name in product(self.plan.workers, self.systems):
            if self._takes_part(name, number) and workers <= self.systems[name].workers_max:
                print(f"round {number}: {NAMES[name]}, workers: {workers}", file=sys.stderr)
                with self._surviving(name):
                    self._take_turn(name, workers, planned, with_long=number <= self.plan.long_rounds)
        for name, system in self.systems.items() if "slow" in planned else ():
            if "slow" in system.shapes and self._takes_part(name, number):
                with self._surviving(name):
                    self._take_slow_turn(name)
        self.results.facts["rounds"] = str(number)

    def _takes_part(self, name: str, number: int) -> bool:
        return self.failures[name] < FAILURES_MAX and (number == 1 or name not in self.plan.once)

    @contextmanager
    def _surviving(self, name: str) -> Iterator[None]:
        """Print an error of this system, and add it to the facts, so that the page doesn't hide it."""
        try:
            yield
        except Exception:
            print(f"{traceback.format_exc()}{NAMES[name]} has failed; the other systems go on", file=sys.stderr)
            self.failures[name] += 1
            counts = (f"{count} of {NAMES[each]}" for each, count in self.failures.items())
            self.results.facts["failed starts and turns"] = ", ".join(counts)

    def _take_turn(self, name: str, workers: int, planned: Sequence[str], *, with_long: bool) -> None:
        system = self.systems[name]
        shapes = [shape for shape in planned if shape in system.shapes and shape != "slow"]
        if not shapes:
            return
        short = [shape for shape in shapes if shape not in LONG_SHAPES] or system.shapes[:1]
        in_flight = min(self.plan.in_flight, system.in_flight_max)
        with run_turn(system, workers, self.folder / name) as turn:
            turn.warm_up(short, in_flight)
            self._measure_rates(turn, (name, workers), shapes, in_flight)
            if workers == self.plan.workers[0]:
                self._measure_latencies(turn, name, shapes)
                if with_long:
                    self._measure_long_ones(turn, (name, workers), shapes)

    def _take_slow_turn(self, name: str) -> None:
        """Measure slow children right after quick ones, so that a system which guesses begins with a wrong guess."""
        in_flight = min(self.plan.in_flight, self.systems[name].in_flight_max)
        with run_turn(self.systems[name], SLOW_WORKERS, self.folder / name) as turn:
            turn.warm_up(["children"], in_flight)
            self._measure_rates(turn, (name, SLOW_WORKERS), ["slow"], in_flight)

    def _measure_rates(self, turn: Turn, of: tuple[str, int], shapes: Sequence[str], in_flight: int) -> None:
        """Measure many workflows at a time."""
        for shape in [shape for shape in SHAPES if shape in shapes]:
            seconds = max(self.plan.seconds, HEADLINE_S) if shape == HEADLINE else self.plan.seconds
            found = turn.measure(shape, seconds=seconds, in_flight=in_flight)
            self.results.throughput_of(*of, shape).add(found.rate, found.cpu_ms)

    def _measure_latencies(self, turn: Turn, name: str, shapes: Sequence[str]) -> None:
        """Measure one workflow at a time."""
        for shape in sorted({shape for shape, _ in SPANS.values()} & set(shapes)):
            found = turn.measure(shape, seconds=max(LATENCY_S, self.plan.seconds / 2), in_flight=1, pause_ms=PAUSE_MS)
            for span, (of, _) in SPANS.items():
                if of == shape:
                    self.results.latency_of(name, span).took_ms.extend(read_latencies(found.marks, span))

    def _measure_long_ones(self, turn: Turn, of: tuple[str, int], shapes: Sequence[str]) -> None:
        """Measure one long workflow of each shape."""
        for shape in [shape for shape in LONG_SHAPES if shape in shapes]:
            found = turn.measure(shape, seconds=ONE_S, in_flight=1)
            rate = 1 / read_backlog_s(found.marks) if shape == "backlog" else found.rate
            self.results.throughput_of(*of, shape).add(rate, found.cpu_ms)
