"""The reports of messages that a workflow never reads and of requests that it never answers."""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Collection
from dataclasses import replace

from loom import metrics
from loom.errors import Gone, LoomError
from loom.ids import Credential
from loom.kernel import calls as c
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.debts import DebtState, describe_unread
from loom.kernel.model.heads import InboxMessage
from loom.kernel.store.digests import ended_link_id
from loom.kernel.text.missed_messages import format_never_read, format_unanswered, list_names
from loom.stores.event_store import EventStore
from loom.worker.event_loop.message_futures import Taken
from loom.worker.mistakes.own_code import make_location
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.replay.unread_messages import FIX, Unread
from loom.worker.run.step_states import Cause

logger = logging.getLogger("loom.worker.run")


def report_lost(instance: WorkflowInstance, own: Credential) -> None:
    """Warn of the messages that abandoned waits have taken from later ones, and list them for an operator."""
    lost, instance.messages.unread.lost = instance.messages.unread.lost, []
    for unread in lost:
        if messages := _add_debts(instance, unread, DebtState.ABANDONED):
            line = unread.reading.line
            wait = f"the wait at {make_location(*line).describe()}" if line else "a wait"
            names = list_names((each.name, each.key) for each in messages)
            fix = "read each wait that a race returns as done" if unread.is_overlooked else FIX
            logger.warning("%s has lost %s, because %s took it and nothing read it: %s", own, names, wait, fix)
            metrics.WORKER_MISSED.add(len(messages), reason="unread")


def report_left(instance: WorkflowInstance, own: Credential, cause: Cause) -> bool:
    """Report the messages that the ended function has left in its waits. Return whether the log must get debts."""
    if cause is Cause.CONTINUE:
        left = instance.messages.unread.end("continued")
        for message_id in instance.messages.unread.inherited:
            instance.messages.open_requests.pop(message_id, None)  # the next run answers it
    elif cause is Cause.RETURN and instance.seen_cancel_seq is None:
        left = instance.messages.unread.end("returned")
    else:
        left = instance.messages.unread.end("stopped")
    if not (left or instance.messages.unread.lost):
        return False
    report_lost(instance, own)

    # A void debt needs no operator, but lets `loom why` name the message. A request is reported as unanswered anyway.
    plain = (unread for unread in left if not unread.messages[0].is_request)
    if missed := [each for unread in plain for each in _add_debts(instance, unread, DebtState.VOID)]:
        logger.warning("%s %s", own, format_never_read(len(missed), list_names((m.name, m.key) for m in missed)))
        metrics.WORKER_MISSED.add(len(missed), reason="unread")
    return bool(instance.debts.changed)


def _add_debts(instance: WorkflowInstance, unread: Unread, state: DebtState) -> list[Taken]:
    """Give each message of the wait a debt in this state. Return those that no earlier owner has reported."""
    debts = instance.debts
    if debts.is_undo_run:  # the original run has reported its messages
        return []
    new = []
    for message in unread.messages:
        name = f"decision {message.key}" if message.name == DECISION else message.name
        debt = describe_unread(debts.book, state, message.id, name, message.seq, is_request=message.is_request)
        if debt["was"] in (None, DebtState.MOVED):  # a rerun judges the messages of the old run anew
            new.append(message)
            debts.report_message(debt)
    return new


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
