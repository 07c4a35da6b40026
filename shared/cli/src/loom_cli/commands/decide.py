"""`loom decide` decides an approval."""

from __future__ import annotations

import secrets
from argparse import ArgumentParser, Namespace
from contextlib import suppress
from dataclasses import replace

from loom.client.values.plain import escape_look_alikes
from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.model.approvals import Approval
from loom.kernel.model.raw_json import RawJson
from loom.stores.event_store import EventStore
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_execution, filled_text
from loom_cli.frame.command import Command, Session
from loom_cli.frame.inputs import read_word


def _declare(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("key", metavar="KEY", help="key of the approval, from loom approvals")
    parser.add_argument("decision", metavar="DECISION", help="the decision, as JSON or text, such as true or false")
    parser.add_argument(
        "--as", dest="name", type=filled_text, metavar="NAME", help="your name, if the server has no API keys"
    )
    parser.add_argument(
        "--group", action="append", type=filled_text, help="your group, if the server has no API keys; repeatable"
    )


async def _decide(args: Namespace, session: Session) -> Exit:
    typed = read_word(args.decision, session.output.warn)
    call = c.Decide(
        namespace=args.namespace,
        execution_id=args.execution,
        key=args.key,
        decision=escape_look_alikes(typed.json),
        decided_by=args.name,
        groups=tuple(args.group or ()),
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        decided = await _send(server.store, call, None if typed.types is None else args.decision)
    by = f" by {decided.decided_by}" if decided.decided_by else ""
    session.output.value(decided, f"{decided.key} of {decided.execution_id} is decided{by}")
    return Exit.COMPLETED


async def _send(store: EventStore, call: c.Decide, word: str | None) -> Approval:
    """If the JSON doesn't fit, send the `word` as text, because `482913` may be a code. A refusal records nothing."""
    try:
        return await store.ask(call)
    except Invalid as error:
        if word is not None and type(error) is Invalid:
            with suppress(Invalid):
                return await store.ask(replace(call, decision=RawJson.of(word)))
        raise


DETAILS = "No worker has to run. Only the first decision counts."
COMMAND = Command("decide", _declare, _decide, details=DETAILS)
