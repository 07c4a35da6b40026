"""Both forms of Loom as multiples of other systems, beside their goals, and the headline that follows from them."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from tools.bench.document import format_table
from tools.bench.peers.results import Results
from tools.bench.peers.tables import NAMES

FORMS = {"loom": "As services", "embedded": "Embedded"}
"""The forms of Loom, with the words that begin a sentence about them."""

IN_HEADLINE = {**NAMES, "temporal": "Temporal's development server"}  # the README has no list of caveats
LINE = 120


@dataclass(frozen=True, slots=True)
class Rate:
    """Workflows per second of a shape, compared with one peer. `goals`: the least ratio of each form."""

    title: str
    shape: str
    peer: str
    goals: tuple[float, float]


RATES = (
    Rate("three steps a second", "three", "dbos", (3, 5)),
    Rate("parents a second", "children", "restate", (0.8, 1)),
)
LATENCIES = {
    "start to first step": (2.2, 1),
    "message to next step": (1.2, 0.8),
    "last child's step to parent's": (2.5, 1.3),
}
"""The spans whose medians are compared with the fastest peer's, and the greatest ratio of each form."""


def format_ratios(results: Results) -> str:
    """Return the table of ratios. It has no row whose peer is missing, and empty cells for a form that is."""
    heads = ("ratio", "against", *(head for form in FORMS for head in (NAMES[form], "goal")))
    return format_table(heads, _list_rows(results))


def _list_rows(results: Results) -> Iterator[list[str]]:
    for rate in RATES:
        if rate.peer in (rates := _read_rates(results, rate.shape)):
            yield [rate.title, NAMES[rate.peer], *_compare(rates, rate.peer, "≥", rate.goals)]
    for span, goals in LATENCIES.items():
        medians = {each.system: each.percentile(50) for each in results.latencies if each.span == span}
        if peers := [system for system in medians if system not in FORMS]:
            fastest = min(peers, key=medians.__getitem__)
            yield [span, NAMES[fastest], *_compare(medians, fastest, "≤", goals)]


def _compare(values: Mapping[str, float], peer: str, sign: str, goals: tuple[float, float]) -> Iterator[str]:
    for form, goal in zip(FORMS, goals, strict=True):
        yield f"{values[form] / values[peer]:.2f}" if form in values else ""
        yield f"{sign} {goal:.1f}"


def _read_rates(results: Results, shape: str) -> dict[str, float]:
    """Return the workflows per second of each system, with the fewest workers of the run."""
    workers = min((each.workers for each in results.throughput), default=0)
    return {each.system: each.rate for each in results.throughput if (each.workers, each.shape) == (workers, shape)}


def format_headline(results: Results) -> str:
    """Return sentences with the rates of three steps. Empty if the run lacks Loom's, or those of all peers."""
    rates = _read_rates(results, "three")
    forms = [form for form in FORMS if form in rates]
    peers = sorted(rates.keys() - FORMS.keys(), key=rates.__getitem__, reverse=True)
    if not forms or not peers:
        return ""
    ours = " ".join(f"{FORMS[form]}, Loom ran {rates[form]:.0f} workflows of three steps a second." for form in forms)
    theirs = ", ".join(f"{IN_HEADLINE[peer]} {rates[peer]:.0f}" for peer in peers)
    cores = results.facts["CPU"].partition(",")[0]
    return textwrap.fill(f"{ours} On the same {cores}, the other systems reached: {theirs}.", LINE)
