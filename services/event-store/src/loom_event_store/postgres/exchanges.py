"""Exchanges of jobs. One statement stores the ends and makes the claims."""

from __future__ import annotations

import json

from loom.ids import Incarnation, Token
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules import jobs
from loom.kernel.rules.polls import add_logs
from loom.kernel.store.digests import digest_of_text, grant_hash
from loom_event_store.postgres.claims import claimed_from, read_logs
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.storage.rows import Row


async def exchange_jobs(at: Statements, call: c.ExchangeJobs, limits: Limits) -> c.Exchanged:
    """Make the call. Only claims of other work than new jobs need a second statement, for their logs."""
    numbers = [number for number, end in enumerate(call.ends) if jobs.is_plain_end(end, limits)]
    rows = await at.all(
        "exchange_jobs",
        return_row,
        namespace=call.namespace,
        queue=call.queue,
        workflows=call.workflows,
        jobs=[start.workflow_key for start in call.starts],
        starts=[start.payload for start in call.starts],
        ttls=[start.ttl_ms for start in call.starts],
        room=call.room - (len(call.ends) - len(numbers)),
        grant_hash=grant_hash(call.grant_secret),
        owner=call.owner,
        ttl_ms=call.ttl_ms,
        replay=call.replay,
        bytes=jobs.VALUE_BYTES,
        ends=[_describe_end(call.ends[number]) for number in numbers],
    )

    poll = jobs.make_poll(call, call.room)
    stored = [False] * len(call.ends)
    begun: list[c.BegunJob] = []
    claimed: list[c.Claimed] = []
    has_polled = False
    for row in rows:
        item = row["item"]
        if item == 0:
            has_polled = True
        elif item is not None:
            stored[numbers[item - 1]] = True
        elif row["claimed"] is not None:
            claimed.append(claimed_from(poll, json.loads(row["claimed"])))
        else:
            begun.append(_begun_from(row))
    claims = add_logs(claimed, await read_logs(at, poll, claimed))
    return c.Exchanged(stored=tuple(stored), begun=tuple(begun), claimed=claims.items, has_polled=has_polled)


def _describe_end(end: c.JobEnd) -> tuple[object, ...]:
    """Return a `job_end_v1`."""
    own = end.credential
    fence = own.namespace, own.execution_id, own.incarnation, own.token, grant_hash(own.grant_secret)
    return *fence, end.payload, end.result, end.types, digest_of_text(end.result), end.traceparent


def _begun_from(row: Row) -> c.BegunJob:
    return c.BegunJob(
        execution_id=row["execution_id"],
        incarnation=Incarnation(row["incarnation"]),
        token=Token(row["token"]),
        workflow_key=row["workflow_key"],
        payload=RawJson(row["payload"]),
        types=None if row["types"] is None else RawJson(row["types"]),
        created_at=row["created_at"],
        claimed_at=row["claimed_at"],
        deadline_at=row["deadline_at"],
        group=row["group"],
        priority=row["priority"],
        has_total=row["has_total"],
        subject=row["subject"],
        traceparent=row["traceparent"],
    )
