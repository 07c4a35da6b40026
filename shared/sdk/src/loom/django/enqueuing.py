"""`enqueue` in a project: it uses the project's client, and a start inside `atomic` waits for the commit."""

from __future__ import annotations

from functools import partial
from typing import Any, cast

from asgiref.sync import sync_to_async
from django.apps import apps
from django.db import DEFAULT_DB_ALIAS, connections, transaction

import loom.django
from loom.client.destinations import ClientDestination, Destination, Offers
from loom.client.packed_start import PackedStart
from loom.client.running_test import is_in_test
from loom.django.store import _is_testing
from loom.outbox.outbox import Outbox, check_start


def locate_destination() -> Destination | None:
    """Return that of the project's client. None without the app, or if that client would lead a test to a real Loom."""
    if not apps.is_installed("loom.django"):
        return None
    if not _is_testing() and is_in_test():
        return None
    return ClientDestination(loom.django.client)


def defer(destination: Destination, start: PackedStart) -> str | None:
    """Inside `atomic`, let the start happen only if the transaction commits, and return its id. Otherwise None."""
    connection = _locate_transaction()
    if connection is None:
        return None
    if connection.vendor == "postgresql" and connection.alias == DEFAULT_DB_ALIAS and _has_relay(destination):
        return Outbox(loom.django.client).start(cast(object, connection), start)
    # After the commit, a refusal would leave the rows without their job, and Django would drop the later callbacks.
    call = check_start(start, destination.namespace)
    key = start.chosen.get("key") or call.batch_id  # the id derives from it, and the caller needs that now
    transaction.on_commit(partial(destination.start, start.options(key=key)), using=connection.alias)
    return call.execution_id


async def adefer(destination: Destination, start: PackedStart) -> str | None:
    """Call `defer` on the thread that has the transaction, if sync code has called the async code."""
    id: str | None = await sync_to_async(defer)(destination, start)
    return id


def _locate_transaction() -> Any:
    """Return a connection of this thread that is inside `atomic`, the default one first. None if there is none."""
    opened = connections.all(initialized_only=True)
    for connection in sorted(opened, key=lambda each: each.alias != DEFAULT_DB_ALIAS):
        # The blocks around a test never commit, so its jobs would never start.
        if any(not block._from_testcase for block in connection.atomic_blocks):
            return connection
    return None


def _has_relay(destination: Destination) -> bool:
    """Return whether the project's outbox leads to this destination. Otherwise its row would stay or be unreadable."""
    if Offers.of_tests or (of_project := locate_destination()) is None:
        return False
    return (of_project.namespace, of_project.codec_name) == (destination.namespace, destination.codec_name)
