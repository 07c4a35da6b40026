"""Polls for runnable executions. One function claims everything that a poll returns.

Once in a while, a poll first frees the executions of owners whose lease has expired.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import encode
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules import backlogs
from loom.kernel.rules.cancelled_parents import SEARCHED_MAX, choose_unheard, claim_unheard
from loom.kernel.rules.polls import add_logs, add_pending, choose_short_logs, claim_from, free, list_unspared
from loom.kernel.rules.resume import build_claimed
from loom.kernel.rules.tails import TAIL_EVENTS, choose_tails
from loom.kernel.store.change import Change, Refusal
from loom.kernel.store.digests import grant_hash
from loom_event_store.postgres.calls import read_pending_work
from loom_event_store.postgres.kernel_decisions import Locks, change_under
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.postgres.tx_context import ContextSource, Incarnations
from loom_event_store.postgres.writes import encode_writes
from loom_event_store.storage import rows
from loom_event_store.storage.rows import Row
from loom_servicekit.database.postgres import Connection

FREED_MAX = 500
"""How many executions one transaction frees."""


async def claim_runnable(connection: Connection, call: c.ClaimRunnable) -> c.Claims:
    """Claim up to `max` executions. If the same poll was sent before, return what it still owns instead."""
    statements = Statements(connection)
    found = await statements.all(
        "claim_runnable",
        partial(claimed_from, call),
        namespace=call.namespace,
        queue=call.queue,
        workflows=list(call.workflows),
        max=call.max,
        grant_hash=grant_hash(call.grant_secret),
        owner=call.owner,
        ttl_ms=call.ttl_ms,
        replay=call.replay,
        quarantined=call.quarantined,
        backlog=call.backlog and _encode_backlog(call.backlog),
    )
    return add_logs(found, await read_logs(statements, call, found))


def _encode_backlog(backlog: c.WorkerBacklog) -> str:
    kinds = [{"workflow_key": kind.workflow_key, "group": kind.group or ""} for kind in backlog.kinds]
    return encode({"priority": backlog.priority, "kinds": kinds})


async def claim_despite_backlog(
    connection: Connection, call: c.ClaimRunnable, limits: Limits, incarnations: Incarnations
) -> Change | Refusal:
    """Claim a cancelled execution for a full worker that has got nothing else."""
    at = Statements(connection)
    found = await at.all(
        "waiting_cancels", rows.head_from, namespace=call.namespace, queue=call.queue, limit=backlogs.CANCELS_READ
    )
    chosen = backlogs.choose_cancelled(call, found, Instant(await at.number("instant"))) if found else ()
    if not chosen:
        return Change((), c.Claims(items=()))
    locks = Locks(frozenset((head.namespace, head.execution_id) for head in chosen))
    return await change_under(
        connection, locks, lambda view, tx: backlogs.claim_cancelled(view, call, chosen, tx), limits, incarnations
    )


async def claim_cancelled(
    connection: Connection, call: c.ClaimRunnable, limits: Limits, incarnations: Incarnations
) -> Change | Refusal:
    """Claim parents whose cancel nobody has heard. If the same poll was sent before, return what it still owns."""
    if (owned := await claim_runnable(connection, replace(call, max=0))).items:
        return Change((), owned)
    at = Statements(connection)
    found = await at.all(
        "unheard_parents", rows.head_from, namespace=call.namespace, queue=call.queue, limit=SEARCHED_MAX
    )
    chosen = choose_unheard(call, found, Instant(await at.number("instant"))) if found else []
    if not chosen:
        return Change((), owned)
    locks = Locks(frozenset((head.namespace, head.execution_id) for head in chosen))
    return await change_under(
        connection, locks, lambda view, tx: claim_unheard(view, call, chosen, tx), limits, incarnations
    )


def claimed_from(call: c.ClaimRunnable, row: Row) -> c.Claimed:
    """Read a row with a head that was claimed for this poll, and with its pending work."""
    head = rows.head_from(row)
    return add_pending(call, build_claimed(head, claim_from(call, head)), read_pending_work(row))


async def read_logs(
    statements: Statements, call: c.ClaimRunnable, claimed: Sequence[c.Claimed]
) -> dict[int, list[Event]]:
    """Return the logs and tails for a poll by `row_id`, without those that others have claimed since."""
    found: list[Any] = []
    if short := choose_short_logs(call, claimed):
        found += await statements.all("claimed_logs", return_row, **_seen(short))
    long, bytes_max = choose_tails(call, claimed)
    if long:
        found += await statements.all("claimed_tails", return_row, **_seen(long), events=TAIL_EVENTS, bytes=bytes_max)
    logs: defaultdict[int, list[Event]] = defaultdict(list)
    for row in found:
        logs[row["head"]].append(rows.event_from(row))
    return logs


def _seen(heads: tuple[Head, ...]) -> dict[str, list[int]]:
    return {"heads": [head.row_id for head in heads], "tokens": [int(head.token) for head in heads]}


async def list_lost(connection: Connection, call: c.ClaimRunnable) -> tuple[int, ...]:
    """Return the heads of this queue whose owner's lease has expired, also those that are locked."""
    return await Statements(connection).all("lost", rows.id_from, namespace=call.namespace, queue=call.queue)


async def free_expired(
    connection: Connection, call: c.ClaimRunnable, lost: tuple[int, ...], contexts: ContextSource
) -> None:
    """Free those of the `lost` heads that are still lost, and not locked.

    If a client sends the same poll twice at once, the second waits for the first. Otherwise it would find nothing while
    the first one frees and claims.
    """
    statements = Statements(connection)
    for first in range(0, len(lost), FREED_MAX):
        async with connection.transaction(isolation="read_committed"):
            await statements.run("lock_poll", grant_hash=grant_hash(call.grant_secret))
            locked = await statements.all("lock_lost", rows.head_from, heads=lost[first : first + FREED_MAX])
            heads = list_unspared(call, locked)
            if heads:
                await contexts.read(statements)
                change = free(heads, contexts.make_context())
                await statements.run("apply_change", rows=encode_writes(change.writes), now=contexts.now)
