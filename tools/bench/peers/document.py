"""Writes results to docs/benchmarks.json, and from there into the tables and plots of docs/choose/benchmarks.md.

The README's table gets its rows about workflows.
`python -m tools.bench.peers.document` writes the tables and plots again, without a run.
"""

from __future__ import annotations

from pathlib import Path

from pydantic import TypeAdapter

from tests.fixtures.paths import ROOT
from tools.bench.document import BENCHMARKS
from tools.bench.peers.databases import DATABASES, LOCAL
from tools.bench.peers.plots import draw_costs, draw_latencies, draw_rates
from tools.bench.peers.ranks import format_ranks
from tools.bench.peers.ratios import format_headline, format_ratios, list_readme_rows
from tools.bench.peers.results import Results
from tools.bench.peers.tables import format_facts, format_latencies, format_shapes
from tools.bench.readme_table import README, write_rows
from tools.generate.sections import write_sections

KEPT = ROOT / "docs" / "benchmarks.json"
IMAGES = ROOT / "docs" / "images"
PLOTS = {"rates": draw_rates, "costs": draw_costs, "latencies": draw_latencies}
_RESULTS = TypeAdapter(Results)


def keep(results: Results) -> None:
    """Write the results into the document."""
    KEPT.write_bytes(_RESULTS.dump_json(results) + b"\n")
    update_document()


def update_document(page: Path = BENCHMARKS, readme: Path = README, images: Path = IMAGES) -> None:
    """Write the tables and plots of the results that were kept."""
    results = _RESULTS.validate_json(KEPT.read_bytes())
    write_sections(format_sections(results), page)
    write_rows("Workflows", list_readme_rows(results), readme)
    for name, draw in PLOTS.items():
        (images / f"benchmarks-{name}.svg").write_text(draw(results))


def format_sections(results: Results) -> dict[str, str]:
    """Return the page's sections by name. That of a database without results is empty."""
    return {
        **format_shapes(results),
        "latencies": format_latencies(results),
        "ratios": format_ratios(results),
        "ranks": format_ranks(results),
        **{name: _format_database(name, results.elsewhere.get(name)) for name in DATABASES if name != LOCAL},
        "facts": format_facts(results),
        "headline": format_headline(results),
    }


def _format_database(name: str, results: Results | None) -> str:
    if results is None:
        return ""
    tables = (format_ranks(results), *format_shapes(results).values(), format_latencies(results))
    return "\n\n".join((DATABASES[name].introduction, *tables, format_facts(results)))


if __name__ == "__main__":
    update_document()
