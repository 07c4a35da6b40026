"""The effect of policies: what a change would delete, and until when one execution is kept."""

from __future__ import annotations

from loom.errors import ExecutionPinned, IllegalTransition
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Pin
from loom.kernel.model.pins import is_in_force
from loom.kernel.text.times import show_second
from loom.retention.policies import Keeping, PolicyEffect, ReadKeeping
from loom.stores.event_store import EventStore
from loom_retention.cohorts import ask_next_page, read_cohorts
from loom_retention.policy import Policies, Rule, Target

CHECKED_MAX = 10_000  # executions whose pins a dry run reads, so that it responds within a few seconds


async def count_effect(store: EventStore, before: Policies, after: Policies, target: Target) -> PolicyEffect:
    """Count the expired executions in the cohorts whose time the change of one target's policy shortens."""
    now, expired, pinned, checked = await read_clock(store), 0, 0, 0
    async for cohort in read_cohorts(store, target.namespace):
        cutoff = cohort.rule_in(after).ended_before(now)
        if cutoff <= max(cohort.oldest_at, cohort.rule_in(before).ended_before(now)):
            continue
        expired += (await store.ask(cohort.count_ended(cutoff))).count
        call: c.ListEnded | None = cohort.list_ended(cutoff, postponed=True)
        while call is not None and checked < CHECKED_MAX:
            page = await store.ask(call)
            pinned += sum(each.pinned is not None for each in page.items)
            checked += len(page.items)
            call = ask_next_page(call, page)
    return PolicyEffect(would_delete=max(0, expired - pinned), pinned=pinned, is_exact=expired <= CHECKED_MAX)


async def read_keeping(store: EventStore, policies: Policies, call: ReadKeeping) -> Keeping:
    """Return until when an execution is kept. Raises IllegalTransition if it is live or deleted."""
    head = await store.ask(c.ReadHead(namespace=call.namespace, execution_id=call.execution_id))
    if not head.ended:
        raise IllegalTransition(f"{head.execution_id} is {head.display_status}: only ended executions expire")
    pinned = await _why_pinned(store, head)
    now = await read_clock(store)
    pins = (await store.ask(c.ReadPins(namespace=call.namespace, execution_id=call.execution_id))).items
    rule = policies.rule_of(Target(head.namespace, head.workflow), head.status)
    return explain_keeping(head, rule, pinned, [pin for pin in pins if is_in_force(pin, now)], now)


def explain_keeping(head: Head, rule: Rule, pinned: str | None, pins: list[Pin], now: Instant) -> Keeping:
    """Name what keeps the execution longest: its rule, one of its `pins`, or the relative in `pinned`."""
    expires_at = None if rule.ms is None or head.ended_at is None else Instant(head.ended_at + rule.ms)
    pin = max(pins, key=lambda pin: (pin.expiry is None, pin.expiry), default=None)
    if expires_at is None:
        until, text = None, f"forever, by {rule}"
    elif pin is not None and (pin.expiry is None or pin.expiry > expires_at):
        end = "the pin is removed" if pin.expiry is None else show_second(pin.expiry)
        until, text = pin.expiry, f"until {end}, because {pin.owner} has pinned it: {pin.reason}"
    elif pinned is not None and pin is None:
        until, text = None, f"while {pinned}, and at least until {show_second(expires_at)} by {rule}"
    elif expires_at > now:
        until, text = expires_at, f"until {show_second(expires_at)}, by {rule}"
    else:
        until, text = expires_at, f"until the next sweep: it expired at {show_second(expires_at)}, by {rule}"
    return Keeping(rule=str(rule), expires_at=expires_at, pinned=pinned, kept_until=until, text=text)


async def _why_pinned(store: EventStore, head: Head) -> str | None:
    at = c.Delete(namespace=head.namespace, execution_id=head.execution_id, incarnation=head.incarnation, dry_run=True)
    try:
        await store.ask(at)
    except ExecutionPinned as error:
        return error.detail.removeprefix(f"{head.execution_id} is pinned: ")
    return None


async def read_clock(store: EventStore) -> Instant:
    """Return the event store's time."""
    return (await store.ask(c.ReadStore())).now or Instant(0)
