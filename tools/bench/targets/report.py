"""Tables of the measurements and of the floors that they reach."""

from __future__ import annotations

import statistics
from collections.abc import Iterator, Mapping, Sequence

from tools.bench.document import format_table
from tools.bench.targets.floors import TARGETS, Target
from tools.bench.targets.measurements import Series


def format_calls(series: Mapping[str, Series]) -> str:
    """Return the table of calls per second, and of the CPU time that a call takes."""
    numbers = {target.measured for target in TARGETS if not target.beside}
    heads = ("call", "per second", "least to most", "median ms", "service, µs", "Postgres, µs")
    return format_table(heads, (_format_call(name, each) for name, each in series.items() if name not in numbers))


def _format_call(name: str, each: Series) -> Iterator[str]:
    yield from (name, f"{statistics.median(each.values):.0f}", format_spread(each.values))
    for costs, digits in ((each.p50_ms, 1), (each.service_us, 0), (each.postgres_us, 0)):
        yield f"{statistics.median(costs):.{digits}f}" if costs else ""


def format_targets(targets: Sequence[Target], series: Mapping[str, Series]) -> str:
    """Return the table of floors, and how many of them are reached."""
    heads = ("target", "median", "least to most", "ratio", "floor", "result")
    ratios = [target.compute_ratio(series) for target in targets]
    reached = sum(map(Target.is_reached, targets, ratios))
    rows = (
        _format_target(target, series[target.measured].values, ratio)
        for target, ratio in zip(targets, ratios, strict=True)
    )
    return f"{format_table(heads, rows)}\n\n{reached} of {len(targets)} floors reached."


def _format_target(target: Target, values: Sequence[float], ratio: float) -> Iterator[str]:
    yield " / ".join(filter(None, (f"{target.id} {target.measured}", target.beside)))
    yield from (format_number(statistics.median(values)), format_spread(values), format_number(ratio))
    yield f"{'at most ' * target.is_ceiling}{target.floor:g}"
    missed_by = format_number(abs(target.floor - ratio))
    yield "reached" if target.is_reached(ratio) else f"{'over' if target.is_ceiling else 'short'} by {missed_by}"


def format_spread(values: Sequence[float]) -> str:
    """Return the least and the greatest value."""
    return f"{format_number(min(values))} to {format_number(max(values))}"


def format_number(value: float) -> str:
    """Return the number with two digits at least."""
    return f"{value:.0f}" if value >= 10 or value == 0 else f"{value:#.2g}"
