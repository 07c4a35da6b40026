"""The report of a replay check, as text and as JSON."""

from __future__ import annotations

import linecache
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from loom.worker.replay.frames import SourceLine
from loom_cli.commands.replay.replay_check import Finding
from loom_cli.commands.replay.verdicts import Result

IDS_SHOWN = 3
_WORDS = {
    Result.FITS: ("fits", "fit"),
    Result.DIFFERS: ("differs", "differ"),
    Result.HANGS: ("hangs", "hang"),
    Result.UNCHECKED: ("wasn't checked", "weren't checked"),
    Result.STAYS_BLOCKED: ("stays blocked", "stay blocked"),
    Result.SKIPPED: ("was skipped", "were skipped"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class SimilarFindings:
    """Executions with the same result at the same line. `detail` is that of the first."""

    result: Result
    workflow: str
    place: SourceLine | None
    detail: str
    executions: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class PatchUse:
    """The executions that take the old branch of a patch. `can_go`: there are none, and all were checked.

    `failed_items`: the ended executions whose rerun needs the old branch. These keep the patch, too.
    """

    name: str
    old_branch: tuple[str, ...]
    can_go: bool
    failed_items: tuple[str, ...]


class Report:
    """`patches`: the names in the source. `is_whole`: the findings cover all open executions of the workflows.

    `batches`: the findings about ended executions with failed items, which only count for the patches.
    """

    def __init__(
        self, findings: Sequence[Finding], patches: Iterable[str], *, is_whole: bool, batches: Sequence[Finding] = ()
    ) -> None:
        self._batches = batches
        self.findings = findings
        self.stops_deploy = any(finding.verdict.result.stops_deploy for finding in findings)
        self._counts = Counter(finding.verdict.result for finding in findings)
        self._groups = _group(findings)
        self._starts = Counter(start for finding in findings for start in finding.verdict.starts)
        self._warnings = sorted({warning for finding in findings for warning in finding.verdict.warnings})
        names = sorted({*patches, *(name for finding in findings for name in finding.verdict.patches)})
        self._patches = [self._trace_patch(name, is_sure=is_whole and not self.stops_deploy) for name in names]

    def _trace_patch(self, name: str, *, is_sure: bool) -> PatchUse:
        old = _list_unpatched(self.findings, name)
        ended = _list_unpatched(self._batches, name)
        return PatchUse(name=name, old_branch=old, can_go=is_sure and not old and not ended, failed_items=ended)

    def as_document(self) -> dict[str, Any]:
        """Return the report for --json, which names all executions."""
        return {
            "counts": {result.value: self._counts[result] for result in Result},
            "groups": [asdict(group) for group in self._groups],
            "warnings": self._warnings,
            "starts": dict(self._starts),
            "patches": [asdict(patch) for patch in self._patches],
            "moved": [each.head.execution_id for each in self.findings if each.is_moved],
            "not_moved": {each.head.execution_id: each.why_not_moved for each in self.findings if each.why_not_moved},
            "scopes": [asdict(scope) for each in self.findings for scope in each.verdict.scopes],
            "calls": [asdict(call) for each in self.findings for call in each.verdict.calls],
        }

    def format_lines(self) -> Iterator[str]:
        """Yield the report for people. Its last line is the summary."""
        linecache.checkcache()
        for call in (call for finding in self.findings for call in finding.verdict.calls):
            yield from call.format_lines()
        for scope in (scope for finding in self.findings for scope in finding.verdict.scopes):
            yield f"{scope.place}" + (f" (branch {scope.branch})" if scope.branch != "0" else "")
            yield from (f"  {name} = {value}" for name, value in scope.variables.items())
        for group in self._groups:
            yield from _format_group(group)
        yield from (f"warning: {warning}" for warning in self._warnings)
        for start, count in self._starts.most_common():
            yield f"{count:,} parked would start {start} when resumed"
        yield from filter(None, map(_format_patch, self._patches))
        yield from self._format_moves()
        counts = (format_count(self._counts[result], result) for result in Result if self._counts[result])
        yield ", ".join(counts) or "no open executions of these workflows"

    def _format_moves(self) -> Iterator[str]:
        moves: defaultdict[str, list[str]] = defaultdict(list)
        for each in filter(lambda finding: finding.can_move, self.findings):
            way = f"from {each.head.workflow_key} to {each.workflow}"
            text = f"moved {way}" if each.is_moved else f"can move {way}"
            moves[f"not moved {way}, because {each.why_not_moved}" if each.why_not_moved else text].append(
                each.head.execution_id
            )
        for text, ids in moves.items():
            yield f"{len(ids):,} {text}: {_name_some(ids)}"


def _list_unpatched(findings: Iterable[Finding], patch: str) -> tuple[str, ...]:
    """Return the ids of the executions that have taken the old branch of this patch."""
    return tuple(each.head.execution_id for each in findings if each.verdict.patches.get(patch) is False)


def _group(findings: Iterable[Finding]) -> list[SimilarFindings]:
    """Return the findings that don't fit by their line, or without one by their detail. The largest group is first."""
    alike: defaultdict[object, list[Finding]] = defaultdict(list)
    for each in findings:
        if each.verdict.result is not Result.FITS:
            alike[each.verdict.result, each.workflow, each.verdict.place or each.verdict.detail].append(each)
    return [
        SimilarFindings(
            result=members[0].verdict.result,
            workflow=members[0].workflow,
            place=members[0].verdict.place,
            detail=members[0].verdict.detail,
            executions=tuple(each.head.execution_id for each in members),
        )
        for members in sorted(alike.values(), key=len, reverse=True)
    ]


def _format_group(group: SimilarFindings) -> Iterator[str]:
    location = group.place
    yield f"{group.workflow}: {format_count(len(group.executions), group.result)}" + (
        f" at {location}" if location else ""
    )
    if location and (source := linecache.getline(location.file, location.line).strip()):
        yield f"    {source}"
    yield f"  {group.executions[0]}: {group.detail}"
    if group.executions[1:]:
        yield f"  also {_name_some(group.executions[1:])}"


def _format_patch(patch: PatchUse) -> str | None:
    if patch.old_branch:
        return f"patch {patch.name}: {len(patch.old_branch):,} on the old branch: {_name_some(patch.old_branch)}"
    if patch.failed_items:
        return f"patch {patch.name}: keep it until you have rerun the failed items of {_name_some(patch.failed_items)}"
    advice = "you can remove it once all workers have the patch"
    return f"patch {patch.name}: no open execution is on the old branch; {advice}" if patch.can_go else None


def format_count(number: int, result: Result) -> str:
    """Return a number of executions with its verb, such as `3 differ`."""
    return f"{number:,} {_WORDS[result][number != 1]}"


def _name_some(ids: Sequence[str]) -> str:
    return ", ".join(ids[:IDS_SHOWN]) + (f" and {len(ids) - IDS_SHOWN:,} more" if len(ids) > IDS_SHOWN else "")
