"""Sweeps: archive and delete the executions past their retention time. The store refuses those still needed (I45)."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import contextmanager

from loom import metrics, tracing
from loom.errors import Contended, ExecutionGone, ExecutionPinned, IllegalTransition, LeaseHeld, NotFound
from loom.ids import Instant
from loom.kernel.calls import Delete, ListExecutions, ListNamespaces, MarkArchived, ReadStore
from loom.kernel.heads import Head
from loom.retention.policies import ENDINGS, RetentionPolicy
from loom.retention.sweeps import Disposition, Report
from loom.stores.event_store import EventStore
from loom_retention.archive import Archive
from loom_retention.catalogue import Catalogue
from loom_retention.policy import ended_before
from loom_retention.reports import ReportBuilder
from loom_servicekit.background.loops import Loop
from loom_servicekit.replicas.leadership import Leadership

log = logging.getLogger(__name__)

PAGE = 100
LOOK_MS = 30_000
LEADER_TTL_MS = 60_000

Proceed = Callable[[], Awaitable[bool]]


class Sweeper:
    """Runs sweeps over all namespaces. Without an `archive`, logs are deleted without a copy."""

    def __init__(
        self, store: EventStore, catalogue: Catalogue, archive: Archive | None, default: RetentionPolicy
    ) -> None:
        self._store = store
        self._catalogue = catalogue
        self._archive = archive
        self._default = default

    async def run(self, now: Instant, *, dry_run: bool, proceed: Proceed) -> Report:
        """Sweep once. `now` is the event store's time. `proceed` is called before each page; False ends the sweep.

        Errors of a single execution become part of the report. Raises Contended if the store can't be reached.
        """
        builder = ReportBuilder()
        finished = True
        async for page in self._pages(now):
            finished = await proceed()
            if not finished:
                break
            if page:
                await self._handle_page(page, now, dry_run, builder)
        if finished and not dry_run:
            metrics.RETENTION_BACKLOG.set(builder.left)
            metrics.PINNED_OLDEST.set((now - builder.needed_since) / 1000 if builder.needed_since else 0)
        return builder.report(now, dry_run=dry_run, finished=finished)

    async def _pages(self, now: Instant) -> AsyncIterator[tuple[Head, ...]]:
        policies = await self._catalogue.read_policies(self._default)
        for namespace in (await self._store.ask(ListNamespaces())).items:
            for ending in ENDINGS:
                before = ended_before(policies.of(namespace), ending, now)
                cursor, more = None, before is not None
                while more:
                    page = await self._store.ask(
                        ListExecutions(
                            namespace=namespace, statuses=(ending,), ended_before=before, cursor=cursor, limit=PAGE
                        )
                    )
                    cursor, more = page.cursor, page.cursor is not None
                    yield page.items

    async def _handle_page(self, page: tuple[Head, ...], now: Instant, dry_run: bool, builder: ReportBuilder) -> None:
        with tracing.retention_sweep(len(page)):
            for head in page:
                disposition, why = await self._handle(head, now, dry_run)
                builder.add(head, disposition, why)

    async def _handle(self, head: Head, now: Instant, dry_run: bool) -> tuple[Disposition, str]:
        try:
            return await self._delete(head, now, dry_run)
        except (ExecutionGone, NotFound):
            return "deleted", "it had already been deleted"
        except (ExecutionPinned, IllegalTransition) as error:
            return "kept", error.detail
        except Contended:
            raise
        except Exception as error:
            log.exception("%s is kept: its log could not be archived or deleted", head.ref)
            return "failed", f"{type(error).__name__}: {error}"

    async def _delete(self, head: Head, now: Instant, dry_run: bool) -> tuple[Disposition, str]:
        """Archive and delete an execution, after a dry run, so that pinned ones aren't archived at every sweep."""
        with _count_errors("delete"):
            await self._store.ask(_deletion(head, dry_run=True))
        if dry_run:
            return "would-go", f"it {head.final_status} longer ago than the policy keeps it, and nothing pins it"
        if self._archive is not None:
            with _count_errors("archive"):
                await self._archive_log(self._archive, head, now)
        with _count_errors("delete"):
            await self._store.ask(_deletion(head, archived=self._archive is not None))
        return "deleted", "archived" if self._archive is not None else "not archived: no archive is set"

    async def _archive_log(self, archive: Archive, head: Head, now: Instant) -> None:
        """Write the files, then their entry in the catalogue, then mark the execution as archived."""
        for error in (await archive.write([head], now)).values():
            raise error
        await self._store.ask(
            MarkArchived(
                namespace=head.namespace,
                execution_id=head.execution_id,
                incarnation=head.incarnation,
                seq=head.last_seq,
            )
        )


@contextmanager
def _count_errors(reason: str) -> Iterator[None]:
    """Count errors in the metrics, except the store's regular refusals."""
    try:
        yield
    except (ExecutionGone, NotFound, ExecutionPinned, IllegalTransition, Contended):
        raise
    except Exception:
        metrics.RETENTION_ERRORS.add(reason=reason)
        raise


def _deletion(head: Head, *, archived: bool = False, dry_run: bool = False) -> Delete:
    return Delete(
        namespace=head.namespace,
        execution_id=head.execution_id,
        incarnation=head.incarnation,
        archived=archived,
        dry_run=dry_run,
    )


class SweepSchedule:
    """Runs a sweep every `every_ms` in one replica, at once if one is overdue at the start, and on request.

    With `has_default_file` it refuses to sweep an event store on Postgres, because it wouldn't know the policies there.
    """

    def __init__(
        self,
        store: EventStore,
        sweeper: Sweeper,
        catalogue: Catalogue,
        owner: str,
        *,
        every_ms: int,
        has_default_file: bool = False,
    ) -> None:
        self._store = store
        self._has_default_file = has_default_file
        self._sweeper = sweeper
        self._catalogue = catalogue
        self._every_ms = every_ms
        self._leadership = Leadership(store, "retention.sweep", owner, ttl_ms=LEADER_TTL_MS)
        self._loop = Loop("retention", self.step, every_ms=min(every_ms, LOOK_MS))
        self._lock = asyncio.Lock()

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()
        await self._leadership.resign()

    def why_unready(self) -> str | None:
        return self._loop.why_unready()

    async def step(self) -> None:
        """Sweep if this replica is the leader and a sweep is due."""
        await self._check_storage()
        async with self._lock:
            if not await self._leadership.acquire_or_renew():
                metrics.RETENTION_BACKLOG.clear()
                metrics.PINNED_OLDEST.clear()
            elif self._leadership.is_due(self._every_ms):
                report = await self._sweep(dry_run=False)
                if report.finished:
                    self._leadership.mark_run()

    async def sweep(self, *, dry_run: bool) -> Report:
        """Sweep now. Raises LeaseHeld if another replica is the leader."""
        await self._check_storage()
        async with self._lock:
            if not await self._leadership.acquire_or_renew():
                raise LeaseHeld(
                    "another replica of retention is the leader: send the request to that one, or retry later"
                )
            return await self._sweep(dry_run=dry_run)

    async def _check_storage(self) -> None:
        if self._has_default_file and (await self._store.ask(ReadStore())).database == "postgres":
            raise IllegalTransition(
                "retention deletes nothing, because the event store is on Postgres, but retention would read its "
                "policies from a SQLite file: set LOOM_DB_URL, or LOOM_DATA to an absolute path if that is intended"
            )

    async def _sweep(self, *, dry_run: bool) -> Report:
        report = await self._sweeper.run(
            self._leadership.now(), dry_run=dry_run, proceed=self._leadership.acquire_or_renew
        )
        await self._catalogue.write_sweep(report)
        return report
