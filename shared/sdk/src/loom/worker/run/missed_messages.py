"""The warnings and the metric for a run that ends with unread messages or unanswered requests."""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Collection
from dataclasses import replace

from loom import metrics
from loom.errors import Gone, LoomError
from loom.ids import Credential
from loom.kernel import calls as c
from loom.kernel.model.heads import InboxMessage
from loom.kernel.store.digests import ended_link_id
from loom.kernel.text.missed_messages import format_never_read, format_unanswered, list_names
from loom.stores.event_store import EventStore

logger = logging.getLogger("loom.worker.run")


async def report_unread(store: EventStore, own: Credential) -> None:
    """Report the messages in the inbox of an execution that has ended."""
    try:
        unread = [(message.name, message.key) async for message in _iterate_inbox(store, own)]
    except LoomError as error:
        logger.warning("%s ended with messages that it never read, which can't be listed: %s", own, error)
        return
    if unread:
        logger.warning("%s %s", own, format_never_read(len(unread), list_names(unread)))
        metrics.WORKER_MISSED.add(len(unread), reason="unread")


def report_unanswered(own: Credential, names: Collection[str]) -> None:
    """Report the requests that a run has received and not answered before its end."""
    if names:
        logger.warning("%s %s", own, format_unanswered(len(names), list_names((name, None) for name in names)))
        metrics.WORKER_MISSED.add(len(names), reason="unanswered")


async def _iterate_inbox(store: EventStore, own: Credential) -> AsyncIterator[InboxMessage]:
    call = c.ReadInbox(namespace=own.namespace, execution_id=own.execution_id, incarnation=own.incarnation)
    while page := await _read_page(store, call, own):
        for message in page:
            yield message
        call = replace(call, after=page[-1].inbox_seq)


async def _read_page(store: EventStore, call: c.ReadInbox, own: Credential) -> tuple[InboxMessage, ...]:
    try:
        return (await store.ask(call)).items
    except Gone:  # a successor has the id
        return (await store.ask(replace(call, execution_id=ended_link_id(own.execution)))).items
