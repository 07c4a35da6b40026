"""Writes results to docs/benchmarks.json, and from there into the tables and plots of docs/benchmarks.md.

The README gets the page's headline, if it has a section for that.
`python -m tools.bench.peers.document` writes the tables and plots again, without a run.
"""

from __future__ import annotations

from pathlib import Path

from pydantic import TypeAdapter

from tests.fixtures.paths import ROOT
from tools.bench.document import BENCHMARKS
from tools.bench.peers.plots import draw_costs, draw_latencies, draw_rates
from tools.bench.peers.ratios import format_headline, format_ratios
from tools.bench.peers.results import Results
from tools.bench.peers.tables import format_facts, format_latencies, format_shapes
from tools.generate.sections import write_sections

KEPT = BENCHMARKS.with_suffix(".json")
README = ROOT / "README.md"
PLOTS = {"rates": draw_rates, "costs": draw_costs, "latencies": draw_latencies}
_RESULTS = TypeAdapter(Results)


def keep(results: Results) -> None:
    """Write the results into the document."""
    KEPT.write_bytes(_RESULTS.dump_json(results) + b"\n")
    update_document()


def update_document(page: Path = BENCHMARKS, readme: Path = README) -> None:
    """Write the tables and plots of the results that were kept."""
    results = _RESULTS.validate_json(KEPT.read_bytes())
    tables = {"facts": format_facts(results), "latencies": format_latencies(results), **format_shapes(results)}
    headline = {"headline": format_headline(results)}
    write_sections({**headline, "ratios": format_ratios(results), **tables}, page)
    if "<!-- generated: headline -->" in readme.read_text():
        write_sections(headline, readme)
    for name, draw in PLOTS.items():
        (page.parent / "images" / f"benchmarks-{name}.svg").write_text(draw(results))


if __name__ == "__main__":
    update_document()
