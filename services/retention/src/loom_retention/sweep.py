"""Sweeps: find the executions past their retention time, page by page, and have them removed. Then purge."""

from __future__ import annotations

import logging
from dataclasses import dataclass, field, replace

from loom import metrics, tracing
from loom.buckets.port import Bucket, BucketUnavailable
from loom.ids import Instant
from loom.kernel import calls as c
from loom.retention.policies import RetentionPolicy
from loom.retention.sweeps import Report
from loom.stores.event_store import EventStore
from loom_retention.archive import Archive
from loom_retention.archive.losses import why_unreadable
from loom_retention.catalogue import Catalogue
from loom_retention.cohorts import Cohort, ask_next_page, read_cohorts
from loom_retention.objects import delete_objects
from loom_retention.policy import Rule
from loom_retention.removal import Remover, check_store
from loom_retention.reports import ReportBuilder
from loom_retention.turns import Deposed, Proceed, check_leadership

log = logging.getLogger(__name__)

PAGE = 500


@dataclass(slots=True, kw_only=True)
class _Sweep:
    """The arguments and the progress of one sweep. `left`: the expired executions that remain in each cohort."""

    now: Instant
    dry_run: bool
    postponed: bool
    proceed: Proceed
    report: ReportBuilder = field(default_factory=ReportBuilder)
    left: list[c.EndedCount] = field(default_factory=list)
    is_archive_down: bool = False
    has_failed: bool = False

    async def check_leadership(self) -> None:
        await check_leadership(self.proceed)


class Sweeper:
    """Runs sweeps over all namespaces. Without an `archive`, logs are deleted without a copy.

    Without `large_values`, the objects in that bucket stay.
    """

    def __init__(
        self,
        store: EventStore,
        catalogue: Catalogue,
        archive: Archive | None,
        settings: RetentionPolicy,
        large_values: Bucket | None = None,
    ) -> None:
        self._large_values = large_values
        self._store = store
        self._catalogue = catalogue
        self._archive = archive
        self._settings = settings

    async def run(self, now: Instant, *, dry_run: bool, proceed: Proceed, postponed: bool = False) -> Report:
        """Sweep once. `now` is the event store's time. `proceed` is called before each page; False ends the sweep.

        `postponed`: also look at the executions that an earlier sweep found pinned.

        Errors of a single execution become part of the report. Raises Contended if the store can't be reached.
        """
        sweep = _Sweep(now=now, dry_run=dry_run, postponed=postponed, proceed=proceed)
        await self._warn_of_losses()
        try:
            await self._sweep_cohorts(sweep)
            if not dry_run:
                await self._tidy_up(sweep)
        except Deposed:
            return sweep.report.report(now, dry_run=dry_run, finished=False)
        return sweep.report.report(now, dry_run=dry_run, finished=not sweep.has_failed)

    async def _warn_of_losses(self) -> None:
        archive = self._archive
        if why := await (
            why_unreadable(None, self._catalogue.archives) if archive is None else archive.why_unreadable()
        ):
            log.warning("%s", why)

    async def _sweep_cohorts(self, sweep: _Sweep) -> None:
        """Sweep the cohorts with expired executions. One that fails doesn't keep the others from being swept."""
        policies = await self._catalogue.read_policies(self._settings)
        async for cohort in read_cohorts(self._store):
            if cohort.oldest_at >= cohort.rule_in(policies).ended_before(sweep.now):
                continue
            await sweep.check_leadership()
            try:
                await self._sweep_cohort(sweep, cohort)
            except Deposed:
                raise
            except Exception:
                await check_store(self._store)
                sweep.has_failed = True
                metrics.RETENTION_ERRORS.add(reason="delete")
                log.exception(
                    "the %s executions of %s in %s are kept", cohort.ending, cohort.workflow, cohort.namespace
                )
            sweep.left.append(
                await self._store.ask(cohort.count_ended(cohort.rule_in(policies).ended_before(sweep.now)))
            )

    async def _sweep_cohort(self, sweep: _Sweep, cohort: Cohort) -> None:
        """Read the rule again for each page, so that a longer time also stops a sweep that is under way."""
        call: c.ListEnded | None = cohort.list_ended(sweep.now, postponed=sweep.postponed)
        while call is not None and not sweep.is_archive_down:
            rule = cohort.rule_in(await self._catalogue.read_policies(self._settings))
            page = await self._store.ask(replace(call, ended_before=rule.ended_before(sweep.now), limit=PAGE))
            if page.items:
                with tracing.retention_sweep(len(page.items)):
                    await self._handle_page(sweep, page.items, rule)
            if call := ask_next_page(call, page):
                await sweep.check_leadership()

    async def _handle_page(self, sweep: _Sweep, page: tuple[c.Candidate, ...], rule: Rule) -> None:
        if sweep.dry_run:
            for each in page:
                why = each.pinned or f"it has expired by {rule}, and nothing pins it"
                sweep.report.add(each.head, "kept" if each.pinned else "would-go", why)
            return
        try:
            await Remover(self._store, self._archive, sweep.report, sweep.now, str(rule)).remove(page)
        except BucketUnavailable as error:
            sweep.is_archive_down = sweep.has_failed = True
            log.error("retention deletes nothing until the archive works again: %s", error)

    async def _tidy_up(self, sweep: _Sweep) -> None:
        """Set the gauges, and delete old tombstones, unused values and their objects, and orphans of the archive."""
        oldest_at = min((each.postponed_since for each in sweep.left if each.postponed_since), default=sweep.now)
        metrics.RETENTION_BACKLOG.set(sum(each.count for each in sweep.left))
        metrics.PINNED_OLDEST.set((sweep.now - oldest_at) / 1000)
        while (purged := await self._store.ask(c.Purge())).more:
            await sweep.check_leadership()
        while deleted := await delete_objects(self._large_values, purged.objects):
            await sweep.check_leadership()
            purged = await self._store.ask(c.Purge(deleted=deleted))
        if self._archive is not None:
            await self._archive.remove_orphans(sweep.now)
