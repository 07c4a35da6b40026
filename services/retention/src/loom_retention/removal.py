"""The removal of a page of expired executions: audit, archive, delete. The store refuses those still needed (I45)."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Sequence

from loom import metrics
from loom.buckets.port import BucketUnavailable
from loom.errors import ExecutionGone, NotFound
from loom.ids import Incarnation, Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.stores.event_store import EventStore
from loom_retention.archive import Altered, Archive
from loom_retention.reports import ReportBuilder

log = logging.getLogger(__name__)

GONE = "it had already been deleted"


class Remover:
    """Removes executions of one namespace for one `reason`, and adds the fate of each to the report.

    Each stage returns the executions that may go on to the next.
    """

    def __init__(
        self, store: EventStore, archive: Archive | None, report: ReportBuilder, now: Instant, reason: str
    ) -> None:
        self._store = store
        self._archive = archive
        self._report = report
        self._now = now
        self._reason = reason

    async def remove(self, page: Sequence[c.Candidate]) -> None:
        """Postpone the pinned executions, and delete the others if they are sound.

        Raises Contended if the store is down, and BucketUnavailable if the archive is.
        """
        pinned = [(each.head, each.pinned) for each in page if each.pinned]
        for head, why in pinned:
            self._report.add(head, "kept", why)
        if pinned:
            items = list_logs(head for head, _ in pinned)
            await self._store.ask(c.Postpone(namespace=page[0].head.namespace, items=items))
        heads, digests = await self._audit([each.head for each in page if not each.pinned])
        if self._archive is not None:
            heads = await self._write_archive(self._archive, heads, digests)
        if heads:
            await self._delete(heads)

    async def _audit(self, heads: list[Head]) -> tuple[list[Head], dict[Incarnation, str]]:
        """Return the consistent executions, and the digests of their logs. The store pins those with a finding."""
        reports = await self._read_audits(heads)
        digests = {}
        for head in heads:
            if (report := reports.get(head.incarnation)) is None:
                self._report.add(head, "deleted", GONE)
            elif why := why_unsound(head, report):
                self._report.add(head, "kept", why)
            else:
                digests[head.incarnation] = report.digest
        return [head for head in heads if head.incarnation in digests], digests

    async def _read_audits(self, heads: list[Head]) -> dict[Incarnation, c.AuditReport]:
        reports: dict[Incarnation, c.AuditReport] = {}
        unfinished = tuple(head.incarnation for head in heads)
        while unfinished:
            found = (await self._store.ask(c.Audit(namespace=heads[0].namespace, incarnations=unfinished))).items
            reports = {each: report for each, report in reports.items() if report.verdict != "unfinished"}
            reports |= {report.execution.incarnation: report for report in found}
            unfinished = tuple(report.execution.incarnation for report in found if report.verdict == "unfinished")
        return reports

    async def _write_archive(self, archive: Archive, heads: list[Head], digests: dict[Incarnation, str]) -> list[Head]:
        try:
            failures = await archive.write(heads, self._now, digests)
        except BucketUnavailable as error:
            metrics.RETENTION_ERRORS.add(len(heads), reason="archive")
            for head in heads:
                self._report.add(head, "failed", f"the archive is unavailable: {error}")
            raise
        for head in heads:
            if isinstance(failure := failures.get(head.incarnation), ExecutionGone | NotFound):
                self._report.add(head, "deleted", GONE)
            elif failure is not None:
                self._fail(head, "archive", failure)
        if altered := tuple(each for each, failure in failures.items() if isinstance(failure, Altered)):
            await self._store.ask(c.Audit(namespace=heads[0].namespace, incarnations=altered, full=True))  # pins them
        return [head for head in heads if head.incarnation not in failures]

    async def _delete(self, heads: list[Head]) -> None:
        """Delete the executions in one call. If that fails, halve them: they may be too large, or one is bad."""
        call = c.DeleteEnded(namespace=heads[0].namespace, items=list_logs(heads), reason=self._reason)
        try:
            self._report_deletions(heads, await self._store.ask(call))
        except Exception as error:
            await check_store(self._store)
            if len(heads) == 1:
                self._fail(heads[0], "delete", error)
            else:
                await self._delete(heads[: len(heads) // 2])
                await self._delete(heads[len(heads) // 2 :])

    def _report_deletions(self, heads: list[Head], deletions: c.Deletions) -> None:
        kept, gone = {each.incarnation: each.why for each in deletions.kept}, set(deletions.gone)
        done = "not archived: no archive is set" if self._archive is None else "archived"
        for head in heads:
            if head.incarnation in kept:
                self._report.add(head, "kept", kept[head.incarnation])
            else:
                self._report.add(head, "deleted", GONE if head.incarnation in gone else done)

    def _fail(self, head: Head, stage: str, error: Exception) -> None:
        metrics.RETENTION_ERRORS.add(reason=stage)
        trace = None if isinstance(error, Altered) else error
        log.error("%s is kept: its log could not be archived or deleted: %s", head.ref, error, exc_info=trace)
        self._report.add(head, "failed", f"{type(error).__name__}: {error}")


async def check_store(store: EventStore) -> None:
    """Raise Contended if the store is down. Over REST, a call that fails because of its rows raises the same error."""
    await store.ask(c.ReadStore())


def why_unsound(head: Head, report: c.AuditReport) -> str | None:
    """Return why the audit doesn't allow deleting the log that this head describes, or None.

    A consistent log is only shorter than its head says if an operator has accepted that.
    """
    if report.findings:
        return f"the audit found {report.findings[0].code}: {report.findings[0].evidence}"
    if report.verdict != "consistent":
        return "its log has an event of a newer server, so it can't be audited"
    return None if report.seq <= head.last_seq else "its log has changed since it was listed"


def list_logs(heads: Iterable[Head]) -> tuple[c.SeenLog, ...]:
    """Return the executions as a call that deletes names them."""
    return tuple(c.SeenLog(execution_id=h.execution_id, incarnation=h.incarnation, last_seq=h.last_seq) for h in heads)
