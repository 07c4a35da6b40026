"""The check of a demo: a table of claims about Loom's promises, each of which holds or is broken. Pure."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from loom.ids import ExecutionId
from loom.kernel.model.heads import RefusalRow
from tools.demo.records import Record, Written
from tools.drills.findings import Claim

UNHANDLED = re.compile(r'ERROR asyncio |"level": "error", "logger": "asyncio"|RuntimeWarning: ')
"""A line about something that no code took care of: an open connection, a failed task, a forgotten coroutine."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """The records of one demo.

    `paid`: the lines of the side file. `frozen`: the owner that was suspended. `logs`: the log of each process.
    """

    expected: Sequence[str]
    parent: Record
    children: Sequence[Record]
    paid: Sequence[str]
    acknowledged: Sequence[Written]
    frozen: str
    kills: int
    logs: Mapping[str, str]


def judge(evidence: Evidence) -> tuple[Claim, ...]:
    """Return the claims in the order of the table."""
    return (
        _claim_all_audited(evidence),
        _claim_once_by_log(evidence),
        _claim_once_by_side_file(evidence),
        _claim_takeovers(evidence),
        _claim_late_writes_refused(evidence),
        _claim_nothing_lost(evidence),
        claim_nothing_unhandled(evidence.logs),
    )


def _claim_all_audited(evidence: Evidence) -> Claim:
    """A package whose files were changed is a result of the audit, and no fault of Loom."""
    result, audited = _result(evidence.parent), [_result(child) for child in evidence.children]
    files = sum(each.get("files", 0) for each in audited)
    changed = ", ".join(result.get("changed", [])) or "none"
    found = f"{result.get('packages', 0)} with {result.get('files', 0)} files; changed since installation: {changed}"
    return Claim(
        "packages audited", found, (result.get("packages"), result.get("files")) == (len(evidence.expected), files)
    )


def _result(record: Record) -> dict[str, Any]:
    ends = [event.payload for event in record.events if event.kind == "EXECUTION_COMPLETED"]
    result: dict[str, Any] = json.loads(ends[0]) if len(ends) == 1 else {}
    return result


def _claim_once_by_log(evidence: Evidence) -> Claim:
    outcomes = Counter(
        json.loads(event.payload)["key"] for event in evidence.parent.events if event.kind == "CHILD_OUTCOME"
    )
    once = [
        record
        for record in evidence.children
        if record.count("EXECUTION_COMPLETED") == 1 and record.count("STEP_COMPLETED") == 1
    ]
    wanted = len(evidence.expected)
    holds = len(once) == len(evidence.children) == wanted and outcomes == Counter(evidence.expected)
    return Claim("children completed exactly once, by their event logs", f"{len(once)} of {wanted}", holds)


def _claim_once_by_side_file(evidence: Evidence) -> Claim:
    paid = Counter(line.split()[0] for line in evidence.paid)
    twice = sum(paid.values()) - len(paid)
    found = f"{len(paid)} of {len(evidence.expected)}; steps that ran twice: {twice}"
    return Claim("children completed, by the file that their steps write", found, set(paid) == set(evidence.expected))


def _claim_takeovers(evidence: Evidence) -> Claim:
    took = sum(record.takeovers for record in (evidence.parent, *evidence.children))
    return Claim("takeovers", f"{took} ({evidence.kills} processes were killed, 1 frozen)", took >= 1)


def _claim_late_writes_refused(evidence: Evidence) -> Claim:
    late = list(late_writes(evidence))
    shown = [
        f"{row.surface} of {execution_id}: token {row.token.display} refused, {row.current_token.display} is current"
        for execution_id, row in late
    ]
    return Claim("late writes of the frozen worker refused", "; ".join(shown) or "none", bool(late))


def late_writes(evidence: Evidence) -> Iterable[tuple[ExecutionId, RefusalRow]]:
    """Yield the refusals of tokens that the suspended worker once had."""
    for record in (evidence.parent, *evidence.children):
        held = {grant.token for grant in record.ownership.grants if grant.owner == evidence.frozen}
        for row in record.ownership.refusals:
            if row.token in held and row.code == "stale" and row.token < row.current_token:
                yield record.head.execution_id, row


def _claim_nothing_lost(evidence: Evidence) -> Claim:
    stored = {written for record in (evidence.parent, *evidence.children) for written in record.written}
    lost = [written for written in evidence.acknowledged if written not in stored]
    found = f"{len(evidence.acknowledged) - len(lost)} of {len(evidence.acknowledged)}"
    holds = bool(evidence.acknowledged) and not lost
    return Claim("acknowledged writes present", found + (f"; lost: {lost[:3]}" if lost else ""), holds)


def claim_nothing_unhandled(logs: Mapping[str, str]) -> Claim:
    """Other errors are expected in the logs, because processes lose their leases and their server."""
    lines = [f"{name}: {line}" for name, log in logs.items() for line in log.splitlines() if UNHANDLED.search(line)]
    found = f"{len(lines)}, first in {lines[0]}" if lines else f"none in {len(logs)} logs"
    return Claim("unhandled errors of the processes", found, bool(logs) and not lines)
