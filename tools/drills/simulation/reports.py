"""What Loom itself reports at the end of a story, for the laws to compare with the ledger."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field

from loom.client.executions import LogEvent
from loom.errors import NotFound, Shredded
from loom.kernel import calls as c
from loom.retention.erasures import Erasure
from tools.drills.simulation.errands import CUSTOMER
from tools.drills.simulation.ledger import LISTENER, Accepted, Ledger
from tools.drills.simulation.operator import SCHEDULE
from tools.drills.simulation.world import World


@dataclass
class Reports:
    """`whys` and `histories` are by execution, and `replies` by message. They lack what retention has deleted."""

    whys: dict[str, c.Why] = field(default_factory=dict)
    histories: dict[str, list[LogEvent]] = field(default_factory=dict)
    replies: dict[str, c.Reply] = field(default_factory=dict)
    firings: tuple[c.Firing, ...] = ()
    findings: tuple[c.AuditFinding, ...] = ()
    erasures: list[Erasure] = field(default_factory=list)
    listed: set[str | None] = field(default_factory=set)  # the keys of the debts that `loom needs` counts
    waiting_errands: int = 0  # the messages that wait for the customer's next run
    lost_messages: set[str] = field(default_factory=set)  # the ids of those that `loom needs` lists as unread
    missed_messages: int = 0  # those that the listener has ended without


async def read_reports(world: World, ledger: Ledger) -> Reports:
    """Ask Loom about each execution and request, about the schedule, and for an audit."""
    client = world.make_client(world.store)
    reports = Reports(findings=await client.audit(full=True), listed={debt.key for debt in await client.debts()})
    reports.erasures = [await world.catalogue.erasures.locate(each.namespace, each.id) for each in ledger.erasures]
    for run in ledger.list_newest():
        if not run.is_deleted:
            reports.whys[run.id] = await client.why(run.id)
        if not run.is_deleted and run.head.link > 1:
            with suppress(Shredded):
                reports.histories[run.id] = [event async for event in client.events(run.id, all_runs=True)]
    for each in ledger.select(Accepted):
        if each.is_request and each.execution_id in reports.whys:
            call = c.ReadReply(namespace=client.namespace, execution_id=each.execution_id, message_id=each.message_id)
            with suppress(NotFound):
                reports.replies[each.message_id] = await world.store.ask(call)
    with suppress(NotFound):
        reports.firings = (
            await world.store.ask(c.ListFirings(namespace=client.namespace, name=SCHEDULE, limit=1000))
        ).items
    with suppress(NotFound):
        reasons = (await client.why(CUSTOMER)).reasons
        reports.waiting_errands = sum(each.count or 0 for each in reasons if each.code == "for-next-run")
    if world.story.races:
        reports.lost_messages = {debt.step.removeprefix("unread@") for debt in await client.debts(error="unread")}
        reasons = (await client.why(LISTENER)).reasons
        reports.missed_messages = sum(each.count or 0 for each in reasons if each.code == "never-read")
    return reports
