"""Markdown tables of the results. Their columns are aligned, so that they are also readable on a terminal."""

from __future__ import annotations

from collections.abc import Iterator

from tools.bench.document import format_range, format_table
from tools.bench.peers.marks import SPANS
from tools.bench.peers.protocol import MANY_CHILDREN, MESSAGES, SLOW_S, TENANT_LIMIT, TENANTS, THINK_S
from tools.bench.peers.results import GROUPS, Results, Throughput

NAMES = {
    "loom": "Loom",
    "embedded": "Loom embedded",
    "dbos": "DBOS",
    "absurd": "absurd",
    "restate": "Restate",
    "temporal": "Temporal",
    "pgqueuer": "PgQueuer",
}
SHAPES = {
    "order": "Three steps with an order of 2 KB",
    "three": "Three steps",
    "unwatched": "Three steps with strict=False",
    "status": "Three steps, each with a status",
    "budget": "Three steps with a budget and a status",
    "models": "Three steps with 100 KB of models",
    "children": "A parent with five children",
    "sleep": "A sleep of 0",
    "message": "A message",
    "tenants": f"Three steps, {TENANT_LIMIT} at a time for each of {TENANTS} tenants",
    "slow": f"A parent with five children of {SLOW_S * 1000:.0f} ms",
}
"""The shapes whose rates are measured, with their titles."""

HEADLINE = "order"
"""The shape of the headline. Real steps pass data."""

LONG_SHAPES = {
    "conversation": f"A conversation of {MESSAGES} messages",
    "thinking": f"A conversation of {MESSAGES} messages, with {THINK_S * 1000:.0f} ms between them",
    "backlog": f"A backlog of {MESSAGES} messages",
    "fanout": f"A parent with {MANY_CHILDREN} children",
}
"""The shapes of which one workflow is timed, with their titles."""


def format_throughput(results: Results, shape: str) -> str:
    """Return the table of a shape."""
    heads = ("system", "workers", "workflows/s", "least to most", "Loom = 1", *(f"{group}, ms" for group in GROUPS))
    return format_table(heads, (_format_row(each, results) for each in results.list_best(shape)))


def _format_row(each: Throughput, results: Results) -> Iterator[str]:
    rates = results.read_rates(each.shape)
    loom = rates.get("loom") or rates.get("embedded")
    yield from (NAMES[each.system], str(each.workers), f"{each.rate:.1f}")
    yield format_range(each.rates, "{:.1f}".format)
    yield f"{each.rate / loom:.2f}" if loom else ""
    yield from (f"{each.cpu_of(group):.1f}" if each.cpu_of(group) else "" for group in GROUPS)


def format_durations(results: Results, shape: str) -> str:
    """Return the table of a long shape."""
    heads = ("system", "seconds", "least to most", "Loom = 1", *(f"{group}, s" for group in GROUPS))
    return format_table(heads, (_format_duration(each, results) for each in results.throughput if each.shape == shape))


def _format_duration(each: Throughput, results: Results) -> Iterator[str]:
    loom = results.locate_throughput("loom", each.workers, each.shape)
    yield from (NAMES[each.system], f"{1 / each.rate:.2f}")
    yield format_range([1 / rate for rate in each.rates], "{:.2f}".format)
    yield f"{loom.rate / each.rate:.2f}" if loom else ""
    yield from (f"{each.cpu_of(group) / 1000:.2f}" if each.cpu_of(group) else "" for group in GROUPS)


def format_shapes(results: Results) -> dict[str, str]:
    """Return the table of each shape that was measured, under its title."""
    tables = {shape: (title, format_throughput(results, shape)) for shape, title in SHAPES.items()}
    tables |= {shape: (title, format_durations(results, shape)) for shape, title in LONG_SHAPES.items()}
    measured = {each.shape for each in results.throughput}
    return {shape: f"**{title}**\n\n{table}" for shape, (title, table) in tables.items() if shape in measured}


def format_latencies(results: Results) -> str:
    """Return the table of latencies: a row for each system, a column for each span."""
    systems = dict.fromkeys(each.system for each in results.latencies)
    spans = [span for span in SPANS if any(each.span == span for each in results.latencies)]
    found = {(each.system, each.span): each for each in results.latencies}
    rows = (
        [
            NAMES[system],
            *(
                f"{found[system, span].percentile(50):.1f} / {found[system, span].percentile(90):.1f}"
                if (system, span) in found
                else ""
                for span in spans
            ),
        ]
        for system in systems
    )
    return format_table(("median / p90 in ms", *spans), rows)


def format_facts(results: Results) -> str:
    """Return a list of the machine, the versions and the command. The commit stays in docs/benchmarks.json."""
    return "\n".join(f"- {name}: {value}" for name, value in results.facts.items() if name != "commit")
