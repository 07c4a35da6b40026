"""Corrects `loom why` and `loom needs` while the store can't write. Its rows then suggest that nobody works."""

from __future__ import annotations

from dataclasses import replace

from loom.kernel import calls as c
from loom.kernel.explain.text import format_why
from loom.kernel.explain.why import locate_culprit
from loom.kernel.failures.queries import OLDEST_SHOWN

CODE = "write-failed"
ADVICE = "Check the disk of the event store. The execution continues by itself when the store can write again."

_SYMPTOMS = ("no-worker", "workers-full", "runnable", "timer-overdue", "satisfied", "schedule-late")
"""Codes that wait for a worker or a service, which needs a write for any progress."""


def correct_why(why: c.Why, failure: str) -> c.Why:
    """Return the explanation with the failed write in place of its symptoms."""
    cause = c.Reason(code=CODE, detail=failure, text=f"can't continue, because the event store can't write: {failure}")
    first, *others = (_correct_cause(each, cause) for each in why.explained)
    corrected = replace(why, reasons=first.reasons, causes=tuple(others))
    way, reason = locate_culprit(why.explained)
    if reason.code in _SYMPTOMS:
        return replace(corrected, sentence=format_why(way, cause), next=ADVICE)
    if why.head.ended:
        return corrected
    return replace(corrected, sentence=f"{why.sentence} The event store can't write: {failure}.")


def _correct_cause(found: c.Cause, cause: c.Reason) -> c.Cause:
    return replace(found, reasons=tuple(cause if each.code in _SYMPTOMS else each for each in found.reasons))


def correct_needs(needs: c.Needs, failure: str) -> c.Needs:
    """Return the needs with one for the failed write in each namespace, in place of its symptoms."""
    symptoms: dict[str, list[c.Need]] = {}
    others = []
    for need in needs.items:
        if need.code in _SYMPTOMS and need.oldest:  # the need that replaces them names an execution
            symptoms.setdefault(need.namespace, []).append(need)
        else:
            others.append(need)
    causes = [_merge_symptoms(each, failure) for each in symptoms.values()]
    return replace(needs, items=(*causes, *others), others=f"The event store can't write: {failure}. {needs.others}")


def _merge_symptoms(needs: list[c.Need], failure: str) -> c.Need:
    needs = sorted(needs, key=lambda need: need.since)
    return c.Need(
        code=CODE,
        text=f"executions can't continue, because the event store can't write: {failure}",
        namespace=needs[0].namespace,
        count=sum(need.count for need in needs),
        more=any(need.more for need in needs),
        since=needs[0].since,
        oldest=tuple(ref for need in needs for ref in need.oldest)[:OLDEST_SHOWN],
    )
