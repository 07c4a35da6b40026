"""The table of docs/operate/metrics.md, from the catalogue in `loom.metrics`."""

from __future__ import annotations

from typing import get_args

from loom.instruments import Metric, Role
from loom.metrics import CATALOGUE
from tools.generate.sections import format_table

ROLES = get_args(Role)
SHORT_NAMES = {frozenset(ROLES): "all", frozenset(ROLES) - {"worker"}: "all services"}


def render_sections() -> dict[str, str]:
    """Return the table of all metrics."""
    return {"metrics": format_table(("metric", "kind", "labels", "exported by", "description"), map(_row, CATALOGUE))}


def _row(metric: Metric) -> list[str]:
    labels = ", ".join(f"`{label}`" for label in metric.labels)
    exporters = SHORT_NAMES.get(frozenset(metric.fed_by), ", ".join(metric.fed_by))
    return [f"`{metric.name}`", metric.kind, labels, exporters, metric.help]
