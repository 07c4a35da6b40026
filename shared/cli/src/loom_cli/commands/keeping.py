"""The part of `loom why` that retention knows: until when an ended execution is kept, and where its archive is."""

from __future__ import annotations

from dataclasses import dataclass

from loom.errors import ExecutionGone, IllegalTransition, NotFound, StoreUnavailable
from loom.ids import ExecutionId, Incarnation, Namespace
from loom.kernel.heads import Head, Status
from loom.retention.archives import Manifest
from loom.retention.policies import Keeping, ReadKeeping
from loom.stores.event_store import EventStore
from loom_cli.frame.archived import locate_manifest


@dataclass(frozen=True, slots=True, kw_only=True)
class Whereabouts:
    """Retention's response about an execution, and the `fields` that show it. All are empty for a live one."""

    keeping: Keeping | None = None
    archive: Manifest | None = None
    fields: tuple[tuple[str, str], ...] = ()


async def read_whereabouts(store: EventStore, head: Head) -> Whereabouts:
    """Ask retention about an execution that has ended or is deleted. An outage becomes the text of a field."""
    try:
        if head.status is Status.DELETED:
            return await _read_archive(store, head.namespace, head.execution_id, head.incarnation)
        if head.ended:
            keeping = await store.ask(ReadKeeping(namespace=head.namespace, execution_id=head.execution_id))
            return Whereabouts(keeping=keeping, fields=(("kept", keeping.text),))
    except StoreUnavailable as error:
        return Whereabouts(fields=(("kept" if head.ended else "archive", f"unknown: {error.detail}"),))
    except (NotFound, ExecutionGone, IllegalTransition):  # an older server, or it has just been deleted
        pass
    return Whereabouts()


async def locate_purged(store: EventStore, namespace: Namespace, execution: ExecutionId) -> Whereabouts | None:
    """Return where the archive has an execution whose tombstone is gone, too. None if it has none, or is down."""
    try:
        found = await _read_archive(store, namespace, execution, None)
    except (NotFound, StoreUnavailable):
        return None
    return found if found.archive else None


async def _read_archive(
    store: EventStore, namespace: Namespace, execution: ExecutionId, incarnation: Incarnation | None
) -> Whereabouts:
    manifest = await locate_manifest(store, namespace, execution, incarnation)
    place = "none: it was deleted without a copy" if manifest is None else manifest.location or manifest.file
    return Whereabouts(archive=manifest, fields=(("archive", place),))
