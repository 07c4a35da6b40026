"""Both forms of Loom as multiples of other systems, and the headline that follows from them."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping

from tools.bench.document import format_table
from tools.bench.peers.results import Results
from tools.bench.peers.tables import HEADLINE, LONG_SHAPES, NAMES, SHAPES
from tools.bench.readme_table import Systems

FORMS = {"loom": "As services", "embedded": "Embedded"}
"""The forms of Loom, with the words that begin a sentence about them."""

IN_HEADLINE = {**NAMES, "temporal": "Temporal's development server"}  # the README has no list of caveats
IN_README = Systems(
    forms=("loom", "embedded"),
    peers={peer: IN_HEADLINE[peer] for peer in ("restate", "absurd", "dbos", "temporal")},  # a queue runs no workflow
)
LINE = 120

RATES = {
    "order": ("orders a second", "restate"),
    "models": ("workflows with 100 KB of models a second", "dbos"),
    "three": ("three steps a second", "dbos"),
    "children": ("parents a second", "restate"),
}
"""The shapes whose rates are compared with one peer, each with its title and that peer."""
LATENCIES = ("start to first step", "message to next step", "last child's step to parent's")
"""The spans whose medians are compared with the fastest peer's."""


def format_ratios(results: Results) -> str:
    """Return the table of ratios. It has no row whose peer is missing, and empty cells for a form that is."""
    heads = ("ratio", "against", *(NAMES[form] for form in FORMS))
    return format_table(heads, _list_rows(results))


def _list_rows(results: Results) -> Iterator[list[str]]:
    for shape, (title, peer) in RATES.items():
        if peer in (rates := results.read_rates(shape)):
            yield [title, NAMES[peer], *_compare(rates, peer)]
    if "dbos" in (rates := results.read_rates("conversation")):
        times = {system: 1 / each for system, each in rates.items()}
        yield ["time of a conversation", NAMES["dbos"], *_compare(times, "dbos")]
    for span in LATENCIES:
        medians = {each.system: each.percentile(50) for each in results.latencies if each.span == span}
        if peers := [system for system in medians if system not in FORMS]:
            fastest = min(peers, key=medians.__getitem__)
            yield [span, NAMES[fastest], *_compare(medians, fastest)]


def _compare(values: Mapping[str, float], peer: str) -> list[str]:
    return [f"{values[form] / values[peer]:.2f}" if form in values else "" for form in FORMS]


def format_headline(results: Results) -> str:
    """Return sentences with the rates of three steps. Empty if the run lacks Loom's, or those of all peers."""
    if rates := results.read_rates(HEADLINE):
        opening = "In the benchmark, each workflow has three steps, which pass an order of 2 KB as pydantic models. "
        unit = "workflows a second"
    else:  # the run has left that shape out
        rates = results.read_rates("three")
        opening = ""
        unit = "workflows of three steps a second"
    forms = [form for form in FORMS if form in rates]
    peers = sorted(rates.keys() - FORMS.keys(), key=rates.__getitem__, reverse=True)
    if not forms or not peers:
        return ""
    ours = " ".join(f"{FORMS[form]}, Loom ran {rates[form]:.0f} {unit}." for form in forms)
    theirs = ", ".join(f"{IN_HEADLINE[peer]} {rates[peer]:.0f}" for peer in peers)
    cores = results.facts["CPU"].partition(",")[0]
    loss = " ".join(filter(None, (_describe_worst_shape(results, forms[0]), _describe_worst_span(results, forms[0]))))
    return textwrap.fill(f"{opening}{ours} On the same {cores}, the other systems reached: {theirs}. {loss}", LINE)


def list_readme_rows(results: Results) -> list[list[str]]:
    """Return the headline's shape, three steps on a distant Postgres, and Loom's worst shape."""
    shapes = {title: results.read_rates(shape) for shape, title in (SHAPES | LONG_SHAPES).items()}
    worst = IN_README.choose_worst(shapes)
    distant = results.elsewhere.get("distant", Results(facts={})).read_rates("three")
    rows = {
        f"Workflows: {_lower(SHAPES[HEADLINE])}": shapes[SHAPES[HEADLINE]],
        "Workflows: three empty steps, on a distant Postgres": distant,
        f"Workflows, Loom's worst: {_lower(worst)}": shapes[worst],
    }
    return [IN_README.format_row(title, rates) for title, rates in rows.items() if rates]


def _lower(title: str) -> str:
    return title[0].lower() + title[1:]


def _describe_worst_shape(results: Results, form: str) -> str:
    """Return a sentence about the shape in which a peer is furthest ahead of this form. Empty if none is ahead."""
    leads = (
        (rate / rates[form], system, shape)
        for shape in SHAPES | LONG_SHAPES
        if form in (rates := results.read_rates(shape))
        for system, rate in rates.items()
        if system not in FORMS
    )
    lead, peer, shape = max(each for each in leads if each[1] != "pgqueuer")  # a queue runs no workflow
    title = _lower((SHAPES | LONG_SHAPES)[shape])
    return f"Loom's worst rate was {title}, where {IN_HEADLINE[peer]} was {lead:.1f} times as fast." if lead > 1 else ""


def _describe_worst_span(results: Results, form: str) -> str:
    """Return the same for the medians of all latencies."""
    own = {each.span: each.percentile(50) for each in results.latencies if each.system == form}
    peers = (each for each in results.latencies if each.system not in FORMS and each.span in own)
    leads = ((own[each.span] / each.percentile(50), IN_HEADLINE[each.system], each.span) for each in peers)
    lead, peer, span = max(leads, default=(0, "", ""))
    return f"Loom's worst latency was from {span}, where {peer} was {lead:.1f} times as fast." if lead > 1 else ""
