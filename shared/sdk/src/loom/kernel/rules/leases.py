"""Decisions about ownership: claim, renew, release, evict. Safety never depends on a lease, only on the token."""

from __future__ import annotations

from collections.abc import Sequence

from loom.errors import (
    AlreadyExists,
    IllegalTransition,
    Invalid,
    LeaseHeld,
    NotClaimable,
    NotYet,
    Refused,
    ResumeContended,
    Stale,
    Superseded,
    TooLarge,
)
from loom.ids import ANY, Credential, Instant, Token
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.legality import Writer
from loom.kernel.model.raw_json import encode
from loom.kernel.model.store_limits import TOGETHER_MAX, Limits
from loom.kernel.rules.change_builder import ChangeBuilder, merge_changes
from loom.kernel.rules.fence import authorize, check_own, incarnation_matches, is_old_epoch, require_live, token_matches
from loom.kernel.rules.flow_control import check_admitted
from loom.kernel.rules.quarantine import clear_lost_owner, forgive_claim, record_failure, shorten_terms
from loom.kernel.rules.resume import build_claimed, grant, is_leased, is_repeat
from loom.kernel.rules.start import start_if_absent
from loom.kernel.store.change import Change, TxContext, WriteHead
from loom.kernel.store.digests import digest_of_text
from loom.kernel.store.view import PendingItems, View

LOST = "lost"
"""The mark of an execution that its owner has lost."""


def claim(view: View, call: c.Claim, tx: TxContext) -> Change:
    """Claim an execution whose lease is free, whose delay is over, and whose token is the one that was seen (I24).

    Quarantined executions can be claimed too. Only `claim_runnable` leaves them out. Raises as `check_claimable` and
    `check_admitted`.
    """
    named = view.head_named(call.namespace, call.execution_id)
    if call.start is not None:
        _check_start(named, call.start)
        if started := start_if_absent(view, call, named, tx):
            if check_admitted(view, started.head):
                started.update_head(has_total=True)
            return take_claim(started, call)  # a retry is recognised by the grant secret
    elif call.incarnation is None or call.token is None:
        raise Invalid("send the incarnation and token that you saw, or a `start`")
    head = require_live(named, call.incarnation or ANY, of=call.execution_id)
    if head.status is Status.RUNNING and is_repeat(head, call, tx):
        # The response to the first try was lost. Without it, the execution would be idle until its lease expires.
        return Change((), build_claimed(head, call))
    kept = shorten_terms(head, tx)
    try:
        free = clear_lost_owner(kept, tx)
        if call.takes_back and call.token is not None:  # the owner lives, so the execution hasn't crashed it
            free = forgive_claim(free, tx.limits)
        check_claimable(free, call, tx)
        has_total = check_admitted(view, head)
    except (LeaseHeld, NotYet) as refusal:
        if kept is head:
            raise
        # The clock went back. Store the shortened lease or delay, or each try would count its length from the start.
        return Change((WriteHead(kept),), refusal)
    changes = ChangeBuilder(view, tx, free)
    if has_total:
        changes.update_head(has_total=True)
    return take_claim(changes, call)


def take_claim(changes: ChangeBuilder, call: c.Claim) -> Change:
    """Grant a claim that has passed its checks."""
    grant(changes, call)
    claims = changes.head.claims_without_progress + 1
    changes.update_head(status=Status.RUNNING, claims_without_progress=claims, not_before=None)
    changes.record_grant("claim")
    return changes.change(build_claimed(changes.head, call))


def _check_start(named: Head | None, how: c.StartIfAbsent) -> None:
    """Raise AlreadyExists if the id belongs to an execution of another workflow, Invalid for `if_exists`."""
    if how.if_exists is not None:
        raise Invalid("start.if_exists: is only for messages: start the run first, and then claim it")
    if named is not None and named.status is not Status.DELETED and named.workflow != how.workflow:
        raise AlreadyExists(f"{named.execution_id} exists: {named.workflow}", execution_id=named.execution_id)


def check_claimable(head: Head, call: c.Claim, tx: TxContext) -> None:
    """Raise an error if the execution can't be claimed now, not even by its own owner.

    In this order: ResumeContended on an unknown tail, NotClaimable if it is parked or has ended, LeaseHeld if the lease
    is live, Stale if the token is not the one that was seen, NotYet before the end of a delay.
    """
    if head.unknown_tail:
        # This server can't tell the execution's state. The caller tries again, and may reach a newer one.
        raise ResumeContended(f"{head.execution_id} was answered by a newer server's event", attempts=1)
    if head.status not in (Status.PENDING, Status.RUNNING):
        raise NotClaimable(
            f"{head.execution_id} is {head.display_status}", execution_id=head.execution_id, state=head.display_status
        )
    if is_leased(head, tx):
        raise LeaseHeld(
            f"{head.owner} holds {head.execution_id} for another {(head.lease_until or 0) - tx.now} ms",
            execution_id=head.execution_id,
            owner=head.owner,
        )
    if call.token is not None:
        _check_seen(head, call.token)
    if head.not_before is not None and head.not_before > tx.now:
        raise NotYet(
            f"{head.execution_id} can't be claimed for another {head.not_before - tx.now} ms",
            execution_id=head.execution_id,
            retry_in_ms=head.not_before - tx.now,
        )


def _check_seen(head: Head, token: Token) -> None:
    if head.token != token:
        raise Stale(
            f"token {token.display} seen, {head.token.display} is current",
            current_token=str(int(head.token)),
            execution_id=head.execution_id,
        )


def renew(view: View, call: c.Renew, tx: TxContext) -> Change:
    """Extend the lease of an owner or an acquirer. Raises IllegalTransition if the execution has parked."""
    check_own(call.credential, call.namespace, call.execution_id)
    changes = _renew_one(view, call.credential, call.ttl_ms, tx)
    return changes.change(_build_renewed(changes))


def renew_batch(view: View, call: c.RenewBatch, tx: TxContext) -> Change:
    """Renew each lease independently. Skip those that `renew` would reject."""
    check_together([credential.execution_id for credential in call.credentials])
    for credential in call.credentials:
        check_own(credential, call.namespace, credential.execution_id)
    builders = [_renew_if_owned(view, credential, call.ttl_ms, tx) for credential in call.credentials]
    answer = c.BatchRenewed(items=tuple(None if changes is None else _build_renewed(changes) for changes in builders))
    return merge_changes(filter(None, builders), answer)


def check_together(names: Sequence[str], most: int = TOGETHER_MAX) -> None:
    """Raise Invalid if there are no names of executions or one occurs twice, TooLarge if there are more than `most`."""
    if not names or len(set(names)) < len(names):
        raise Invalid("send at least one execution, and each only once")
    if len(names) > most:
        raise TooLarge(f"{len(names)} executions, at most {most} per call: split them")


def _renew_if_owned(view: View, credential: Credential, ttl_ms: int, tx: TxContext) -> ChangeBuilder | None:
    try:
        return _renew_one(view, credential, ttl_ms, tx)
    except (Refused, Superseded):
        return None


def _renew_one(view: View, credential: Credential, ttl_ms: int, tx: TxContext) -> ChangeBuilder:
    head = view.head_named(credential.namespace, credential.execution_id)
    writer = authorize(head, credential, tx)
    assert head is not None
    if writer is Writer.PARKER:
        raise IllegalTransition(
            f"{head.execution_id} is parked: its lease ends by itself", execution_id=head.execution_id
        )
    changes = ChangeBuilder(view, tx, head)
    changes.update_head(lease_until=Instant(tx.now + ttl_ms), lease_ms=ttl_ms)
    return changes


def _build_renewed(changes: ChangeBuilder) -> c.Renewed:
    head = changes.head
    assert head.lease_until is not None
    assert head.lease_ms is not None
    return c.Renewed(lease_until=head.lease_until, ttl_ms=head.lease_ms, pending=read_pending_work(changes.view, head))


def release(view: View, call: c.Release, tx: TxContext) -> Change:
    """Clear owner, grant and lease, and keep the token. Without a failure, the claim doesn't count any more (I27).

    A retry gets the first result, as long as nobody has claimed the execution since.
    """
    check_own(call.credential, call.namespace, call.execution_id)
    head = view.head_named(call.namespace, call.execution_id)
    if head is not None and _is_released(head, call.credential, tx):
        return Change((), c.Released(token=head.token))
    writer = authorize(head, call.credential, tx)
    assert head is not None
    changes = ChangeBuilder(view, tx, head)
    changes.update_head(owner=None, grant_hash=None, lease_until=None)
    if writer is Writer.OWNER:
        not_before = None if call.delay_ms is None else Instant(tx.now + call.delay_ms)
        changes.update_head(not_before=not_before, delay_ms=call.delay_ms)
        if call.failure is None:
            changes.update_head(claims_without_progress=max(0, head.claims_without_progress - 1))
        else:
            record_failure(changes, call.failure)
        if changes.head.status is Status.RUNNING:
            changes.hint_runnable("released")
    return changes.change(c.Released(token=head.token))


def _is_released(head: Head, credential: Credential, tx: TxContext) -> bool:
    is_current = incarnation_matches(head, credential) and token_matches(head, credential)
    is_free = head.grant_hash is None and head.status in (Status.RUNNING, Status.PARKED)
    return is_current and is_free and not is_old_epoch(credential, tx)


def evict(view: View, call: c.Evict, tx: TxContext) -> Change:
    """Take a running execution from its owner, for an operator. The owner's claim doesn't count any more.

    Raises Stale if the token is not the one that was seen, IllegalTransition if no worker runs the execution.
    A quarantined one without an owner is given back to ordinary workers instead.
    """
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    if head.token != call.token and (token := _find_eviction(view, head, call.token)):
        return Change((), c.Released(token=token))
    _check_seen(head, call.token)
    if not head.awaits_trial and (head.status is not Status.RUNNING or head.owner is None):
        raise IllegalTransition(
            f"{head.execution_id} is {head.display_status}: no worker runs it", execution_id=head.execution_id
        )
    changes = ChangeBuilder(view, tx, head)
    changes.bump()
    changes.update_head(claims_without_progress=max(0, head.claims_without_progress - 1))
    if head.awaits_trial:
        changes.reset_claim_counts()
        changes.update_head(not_before=None)
    changes.add(EventKind.ANNOTATED, encode({"evicted": head.owner, "reason": call.reason}))
    changes.record_grant("evict")
    changes.hint_runnable("evicted")
    return changes.change(c.Released(token=changes.head.token))


def _find_eviction(view: View, head: Head, seen: Token) -> Token | None:
    """Return the token that an earlier eviction of the owner of `seen` made, or None."""
    granted = (row.token for row in view.grants(head.row_id) if row.rule == "evict")
    return next((token for token in granted if token.counter == seen.counter + 1), None)


def read_pending_work(view: View, head: Head) -> c.PendingWork:
    """Return the work that waits for the owner. A busy owner would otherwise only look when it parks (H14)."""
    return c.PendingWork(
        messages=view.waiting_messages(head.row_id) > 0,
        outcomes=view.has_outcomes(head.ref),
        cancel_seq=head.cancel_seq,
    )


def read_news(view: View, call: c.ReadNews, limits: Limits) -> c.News:
    """Return the executions with pending work that the caller has not seen yet, and those that it has lost."""
    check_together([watched.execution_id for watched in call.items])
    heads = view.heads_of(watched.incarnation for watched in call.items)
    owned = {
        watched.execution_id: head
        for watched in call.items
        if (head := heads.get(watched.incarnation)) is not None and _is_owned(head, call, watched)
    }
    unheard = view.pending_items(owned.values())
    found = (_build_news_item(watched, owned.get(watched.execution_id), unheard) for watched in call.items)
    return c.News(items=tuple(item for item in found if item is not None))


def _is_owned(head: Head, call: c.ReadNews, watched: c.Watched) -> bool:
    is_named = (head.namespace, head.execution_id) == (call.namespace, watched.execution_id)
    return is_named and head.token == watched.token and head.status is Status.RUNNING and head.owner is not None


def _build_news_item(watched: c.Watched, head: Head | None, unheard: dict[int, PendingItems]) -> c.NewsItem | None:
    if head is None:
        pending, mark = None, LOST
    else:
        items = unheard[head.row_id]
        if items == PendingItems() and head.cancel_seq is None:
            return None
        pending = c.PendingWork(
            messages=items.inbox_seq is not None, outcomes=bool(items.child_keys), cancel_seq=head.cancel_seq
        )
        mark = digest_of_text(encode((items.inbox_seq, items.child_keys, head.cancel_seq)))
    return None if mark == watched.mark else c.NewsItem(execution_id=watched.execution_id, pending=pending, mark=mark)
