"""The report of a backtest: the ended executions that new code would have treated differently."""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass, field
from typing import Any

from loom.worker.replay.differences import Difference
from loom.worker.replay.frames import SourceLine
from loom_cli.commands.replay.replay_check import Finding
from loom_cli.commands.replay.report import IDS_SHOWN, format_count
from loom_cli.commands.replay.verdicts import Result

VALUE_CHARS_SHOWN = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """Executions with the same change at the same line. `executions`: the new values, by id.

    `repeats`: the values of an execution's further calls with this change, as in a loop.
    """

    result: Result
    workflow: str
    change: str
    call: str | None
    arguments: tuple[str, ...]
    place: SourceLine | None
    conditional: bool
    executions: dict[str, dict[str, Any]] = field(default_factory=dict)
    repeats: dict[str, list[dict[str, Any]]] = field(default_factory=dict)


class Backtest:
    """Collects findings. Those that fit are only counted, so a month of orders needs little memory."""

    def __init__(self) -> None:
        self.counts: Counter[Result] = Counter()
        self.open = 0  # executions that were left out, because they haven't ended
        self._groups: dict[object, Group] = {}
        self._defaults: defaultdict[str, set[str]] = defaultdict(set)  # parameters by step
        self._warnings: set[str] = set()

    def add(self, findings: Iterable[Finding]) -> None:
        for finding in findings:
            self.counts[finding.verdict.result] += 1
            if finding.verdict.result is not Result.FITS:
                self._add_to_group(finding, finding.verdict.difference or Difference(finding.verdict.detail))
            for difference in finding.verdict.further:
                self._add_to_group(finding, difference)
            for step, parameter in finding.verdict.defaults:
                self._defaults[step].add(parameter)
            self._warnings.update(finding.verdict.warnings)

    def _add_to_group(self, finding: Finding, difference: Difference) -> None:
        first = Group(
            result=finding.verdict.result,
            workflow=finding.workflow,
            change=difference.change,
            call=difference.call,
            arguments=difference.arguments,
            place=difference.place or finding.verdict.place,
            conditional=difference.is_conditional,
        )
        group = self._groups.setdefault((first.workflow, first.change, first.place, first.conditional), first)
        id = finding.head.execution_id
        if id in group.executions:
            group.repeats.setdefault(id, []).append(difference.values)
        else:
            group.executions[id] = difference.values

    def as_document(self) -> dict[str, Any]:
        """Return the report for --json, which has all executions and their whole values."""
        groups = [{"count": len(group.executions), **asdict(group)} for group in self._list_groups()]
        return {
            "counts": {result.value: self.counts[result] for result in Result},
            "groups": groups,
            "open": self.open,
            "defaults": {step: sorted(names) for step, names in self._defaults.items()},
            "warnings": sorted(self._warnings),
        }

    def format_lines(self) -> Iterator[str]:
        """Yield the report for people. Its last line is the summary."""
        for group in self._list_groups():
            yield from _format_group(group)
        yield from (f"warning: {warning}" for warning in sorted(self._warnings))
        for step, names in sorted(self._defaults.items()):
            yield f"not compared: the default of {', '.join(sorted(names))} in step {step}"
        if self.open:
            yield f"not compared: {self.open:,} still open, which `loom replay` checks without --ended"
        counts = (format_count(self.counts[result], result) for result in Result if self.counts[result])
        yield ", ".join(counts) or "no ended executions of these workflows in this namespace"

    def _list_groups(self) -> list[Group]:
        return sorted(self._groups.values(), key=lambda group: -len(group.executions))


def _format_group(group: Group) -> Iterator[str]:
    count = len(group.executions)
    subject = f"{count:,}" if group.result is Result.DIFFERS else f"{format_count(count, group.result)}:"
    yield f"{group.workflow}: {subject} {group.change}" + (f", at {group.place}" if group.place else "")
    if group.conditional:
        yield "  conditional: an earlier call differs, and might have had another outcome"
    for id in sorted(group.executions)[:IDS_SHOWN]:
        values = ", ".join(f"{name} = {_format_value(value)}" for name, value in group.executions[id].items())
        line = f"  {id}: {values}" if values else f"  {id}"
        yield f"{line} (the first of {1 + len(group.repeats[id]):,} calls)" if id in group.repeats else line
    if count > IDS_SHOWN:
        yield f"  and {count - IDS_SHOWN:,} more, which --json lists"


def _format_value(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) <= VALUE_CHARS_SHOWN else f"{text[:VALUE_CHARS_SHOWN]}…"
