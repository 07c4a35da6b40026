"""Polls for runnable executions. A retry gets the ones that it still owns, a new poll claims the oldest free ones."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from loom.errors import LoomError
from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import encode
from loom.kernel.rules.leases import claim, read_pending_work
from loom.kernel.rules.quarantine import clear_lost_owner, shorten_terms
from loom.kernel.rules.resume import build_claimed, is_leased
from loom.kernel.rules.tails import choose_tails, read_tail, wants_tail
from loom.kernel.store.change import Change, TxContext, WriteHead
from loom.kernel.store.digests import grant_hash
from loom.kernel.store.view import View

LOGS_EVENTS = 1_000
LOGS_BYTES = 256 << 10
"""The most events, and bytes of payloads, in a response to a poll, so that one for many executions stays small."""


def claim_from(call: c.ClaimRunnable, head: Head) -> c.Claim:
    """Return the claim for one candidate, with the token that was just read."""
    return c.Claim(
        namespace=head.namespace,
        execution_id=head.execution_id,
        incarnation=head.incarnation,
        token=head.token,
        grant_secret=call.grant_secret,
        owner=call.owner,
        ttl_ms=call.ttl_ms,
    )


def position_in_queue(head: Head) -> tuple[int, int]:
    """Return the sort key of a queue: the start of the execution, or the end of its delay. The oldest comes first."""
    return head.created_at if head.not_before is None else head.not_before, head.row_id


def list_unspared(call: c.ClaimRunnable, heads: Iterable[Head]) -> tuple[Head, ...]:
    """Return the heads that this poll may free. Nobody has a result for what only its own earlier try has claimed."""
    if not call.spares_expired:
        return tuple(heads)
    return tuple(head for head in heads if head.grant_hash == grant_hash(call.grant_secret))


def free(heads: Iterable[Head], tx: TxContext) -> Change:
    """Clear the owners of heads whose lease has expired, so that polls find them.

    Also shorten leases and delays that end too late because the clock went back.
    """
    freed = ((head, clear_lost_owner(shorten_terms(head, tx), tx)) for head in heads)
    return Change(tuple(WriteHead(after) for before, after in freed if after is not before), None)


def claim_runnable(view: View, call: c.ClaimRunnable, candidates: Iterable[Head], tx: TxContext) -> Change:
    """Claim up to `max` of the candidates. Skip those that can't be claimed."""
    changes: list[Change] = []
    items: list[c.Claimed] = []
    for head in candidates:
        try:
            change = claim(view, claim_from(call, head), tx)
        except LoomError:
            continue
        changes.append(change)
        items.append(change.answer)
        if len(items) == call.max:
            break
    return Change(tuple(write for change in changes for write in change.writes), build_claims(view, call, items))


def list_still_owned(view: View, call: c.ClaimRunnable, granted: Iterable[Head], tx: TxContext) -> c.Claims:
    """Return those of the `granted` heads that an earlier try of the same poll has claimed and still owns."""
    owned = (head for head in granted if is_still_owned(call, head, tx))
    return build_claims(view, call, [build_claimed(head, claim_from(call, head)) for head in owned])


def is_still_owned(call: c.ClaimRunnable, head: Head, tx: TxContext) -> bool:
    """Return whether an earlier try of the same poll has claimed this head and still owns it."""
    asked = (head.namespace, head.queue) == (call.namespace, call.queue)
    granted = head.grant_hash == grant_hash(call.grant_secret) and is_leased(head, tx)
    return asked and granted and head.status is Status.RUNNING


def build_claims(view: View, call: c.ClaimRunnable, claimed: Iterable[c.Claimed]) -> c.Claims:
    """Return the response to a poll, with short logs and tails if the worker replays them."""
    items = tuple(add_pending(call, item, read_pending_work(view, item.head)) for item in claimed)
    short = choose_short_logs(call, items)
    long, bytes_max = choose_tails(call, items)
    logs = {head.row_id: view.events(head.row_id, Sequence(1), head.last_seq) for head in short}
    return add_logs(items, logs | {head.row_id: read_tail(view, head, bytes_max) for head in long})


def add_pending(call: c.ClaimRunnable, claimed: c.Claimed, pending: c.PendingWork) -> c.Claimed:
    """Return the claim with the work that waits for its owner, who then needn't read an empty inbox."""
    return claimed if call.replay is None else replace(claimed, pending=pending)


def choose_short_logs(call: c.ClaimRunnable, claimed: Iterable[c.Claimed]) -> tuple[Head, ...]:
    """Return the claimed heads whose logs fit into the response together. None if the caller doesn't replay logs."""
    if call.replay is None:
        return ()
    chosen: list[Head] = []
    events = 0
    size = 0
    for item in claimed:
        head = item.head
        if wants_tail(call, head):
            continue
        if events + head.last_seq <= LOGS_EVENTS and size + head.log_bytes <= LOGS_BYTES:
            events += head.last_seq
            size += head.log_bytes
            chosen.append(head)
    return tuple(chosen)


def add_logs(claimed: Iterable[c.Claimed], logs: Mapping[int, Iterable[Event]]) -> c.Claims:
    """Return the claims with their logs, which are listed by the `row_id` of the heads."""
    texts = {head: encode_log(tuple(events)) for head, events in logs.items()}
    return c.Claims(items=tuple(replace(item, log=texts.get(item.head.row_id)) for item in claimed))


def encode_log(events: tuple[Event, ...]) -> str | None:
    """Return the text of the last events of a log, for a response to its owner."""
    return str(encode(c.Log(events=events, last_seq=events[-1].seq))) if events else None
