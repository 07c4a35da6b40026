"""`loom ownership`: lists the owners of an execution with their tokens, writes and refused late writes."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Iterable

from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.explain.ownership import list_token_records
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, RefusalRow
from loom.kernel.text.times import show_instant
from loom.stores.event_store import EventStore
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_execution
from loom_cli.frame.command import Command, Session
from loom_cli.frame.logs import read_slice
from loom_cli.frame.output import FieldsBlock, TableBlock


async def _ownership(args: Namespace, session: Session) -> Exit:
    async with session.connect(args.url) as server:
        call = c.ReadOwnership(namespace=args.namespace, execution_id=args.execution)
        ownership = await server.store.ask(call)
        head = await server.store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.execution))
        first_events = await _read_first_events(server.store, head, ownership)
    records = list_token_records(ownership, first_events)
    form = {"token": ownership.token, "owner": ownership.owner, "lease_until": ownership.lease_until}
    session.output.result(form | {"tokens": records}, format_ownership(ownership), token_table(records))
    return Exit.COMPLETED


async def _read_first_events(store: EventStore, head: Head, ownership: c.Ownership) -> dict[Sequence, Event]:
    """Return the first event of each token that has no grant row, by sequence."""
    granted = {grant.token for grant in ownership.grants}
    firsts = [write.first_seq for write in ownership.writes if write.token not in granted]
    events = [event for seq in firsts for event in await read_slice(store, head, seq, seq)]
    return {event.seq: event for event in events}


def format_ownership(ownership: c.Ownership) -> FieldsBlock:
    """Return the current token and owner."""
    owner = f"{ownership.owner} until {show_instant(ownership.lease_until)}" if ownership.owner else "nobody"
    return FieldsBlock((("token", ownership.token.display), ("owner", owner)))


def token_table(records: Iterable[c.TokenRecord]) -> TableBlock:
    """Return a table with a row for each token."""
    rows = tuple(
        (
            record.display,
            show_instant(record.at),
            record.rule,
            record.owner or "-",
            _format_writes(record),
            "; ".join(map(_format_refusal, record.refused)) or "-",
        )
        for record in records
    )
    return TableBlock(("token", "since", "rule", "owner", "wrote", "late writes refused"), rows)


def _format_writes(record: c.TokenRecord) -> str:
    if not record.events:
        return "nothing"
    if record.events == 1:
        return f"event {record.first_seq}"
    return f"{record.events} events, {record.first_seq} to {record.last_seq}"


def _format_refusal(row: RefusalRow) -> str:
    refused = f"{row.surface} {row.count} times: {row.code}, {row.current_token.display} was current"
    return f"{refused}, last {show_instant(row.last_at)}"


DETAILS = "There is a row for each token, with the owner, the time and kind of the grant, and the owner's writes."
COMMAND = Command(
    "ownership",
    declare_execution,
    _ownership,
    details=DETAILS,
)
