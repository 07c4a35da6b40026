"""The rank of each form of Loom among the other systems, and the reason for each loss."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tools.bench.peers.ratios import FORMS, LATENCIES
from tools.bench.peers.results import Results
from tools.bench.peers.tables import LONG_SHAPES, NAMES, SHAPES
from tools.generate.sections import format_table

_CALLS = "Loom commits the start, the first step's start and each result on their own"
_CHILDREN = "Each child is a whole execution, with a start, a claim, a log and an edge"
_MESSAGE = "A message takes three commits: the park, the delivery and the step's start"
_VALUES = "Loom stores JSON with its types, and copies and hashes each argument, so that a replay finds changes"
_TWO_COMMITS = "One commit hands the execution to a worker, and a second records the step's start"

REASONS = {
    "three": _CALLS,
    "sleep": _CALLS,
    "tenants": "Each claim counts the running executions of its group",
    "children": _CHILDREN,
    "fanout": _CHILDREN,
    "slow": "The end of a slow child passes the outbox, the bus and the supervisor",
    "message": _MESSAGE,
    "conversation": _MESSAGE,
    "thinking": _MESSAGE,
    "backlog": "The commit for a message has three events: the last step's result, the message and the next start",
    "order": _VALUES,
    "models": _VALUES,
    "start to first step": _TWO_COMMITS,
    "message to next step": _TWO_COMMITS,
    "last child's step to parent's": "Two commits: the child's end, and the outcomes with the step's start",
}
"""The cost that Loom's design has in each shape and latency."""

Speeds = Mapping[str, float]


def format_ranks(results: Results) -> str:
    """Return the table of ranks. A form is ranked among the other systems, without Loom's second form."""
    forms = [form for form in FORMS if any(each.system == form for each in results.throughput)]
    heads = ("rank in", *(NAMES[form] for form in forms), "fastest other system", "reason for a loss")
    rows = []
    for name, speeds in _list_speeds(results):
        peers = {system: speed for system, speed in speeds.items() if system not in (*FORMS, "pgqueuer")}
        ranks = {form: 1 + sum(speed > speeds[form] for speed in peers.values()) for form in forms if form in speeds}
        if peers and ranks:
            cells = (f"{ranks[form]} of {len(peers) + 1}" if form in ranks else "" for form in forms)
            title, fastest = (SHAPES | LONG_SHAPES).get(name, name.capitalize()), max(peers, key=peers.__getitem__)
            rows.append([title, *cells, NAMES[fastest], REASONS[name] if max(ranks.values()) > 1 else ""])
    return format_table(heads, rows)


def _list_speeds(results: Results) -> Iterator[tuple[str, Speeds]]:
    """Yield each shape with each system's best number of workers, and then the latencies. A greater speed is better."""
    for shape in SHAPES | LONG_SHAPES:
        yield shape, results.read_rates(shape)
    for span in LATENCIES:
        yield span, {each.system: -each.percentile(50) for each in results.latencies if each.span == span}
