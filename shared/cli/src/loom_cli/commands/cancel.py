"""`loom cancel` asks an execution to stop, or all that match the filters of a list."""

from __future__ import annotations

import asyncio
import secrets
from argparse import ArgumentParser, Namespace
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from loom.client.cancels import OPEN, CancelPlan, apply_cancels, cancel_unbegun, plan_cancels
from loom.errors import Invalid
from loom.ids import ANY, Instant
from loom.kernel import calls as c
from loom.kernel.model.raw_json import encode
from loom.kernel.text.times import show_instant
from loom.stores.event_store import EventStore
from loom.wire.codec import decode_answer
from loom_cli.commands.list import declare_filters, read_filters
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_chain, declare_reason, declare_server, duration, filled_text
from loom_cli.frame.command import Command, Session
from loom_cli.frame.inputs import read_file, write_file
from loom_cli.frame.output import Output, TableBlock
from loom_cli.frame.progress import measure_progress

SHOWN_MAX = 20  # executions in a table; --json has all

_FILTERS = ("status", "workflow", "queue", "prefix", "tag", "group", "since", "until", "roots", "parent", "cause")


def _declare(parser: ArgumentParser) -> None:
    add = parser.add_argument
    add("execution", metavar="ID", nargs="?", help="execution ID")
    declare_reason(parser)
    add("--deadline", type=duration, metavar="DURATION", help="time limit for the workflow's cleanup (default: 10m)")
    declare_chain(parser)
    declare_filters(parser, OPEN)
    add("-y", "--yes", action="store_true", help="cancel the matches of the filters (default: only preview)")
    add("--plan", type=filled_text, metavar="FILE", help="write the previewed executions to this file")
    add("--apply", type=filled_text, metavar="FILE", help="cancel exactly the executions in this file")
    declare_server(parser)


def _check_options(args: Namespace) -> None:
    given = [name for name in (*_FILTERS, "plan") if getattr(args, name) not in (None, False)]
    if (args.execution is not None) + bool(given) + (args.apply is not None) != 1:
        raise Invalid("pass either the ID of an execution, or filters such as --tag, or --apply with a plan")
    if args.execution is None and args.chain != ANY:
        raise Invalid("--chain needs an ID")


async def _cancel(args: Namespace, session: Session) -> Exit:
    _check_options(args)
    output = session.output
    async with session.connect(args.url) as server:
        if args.execution is not None:
            return await _cancel_one(server.store, args, output)
        if args.apply is not None:
            return await _apply(server.store, _read_plan(args), args, output)
        filters = await read_filters(server.store, args)
        cause = filters.pop("cause")
        call = c.ListExecutions(namespace=args.namespace, **filters)
        if args.yes and args.plan is None and cause is None:
            # A plan must name every match, and an execution with a cause has begun.
            return await _cancel_matches(server.store, call, args, output)
        with measure_progress(output, "listing") as meter:
            plan = await plan_cancels(server.store, call, args.status, cause, show_progress=meter.count)
        if args.plan is not None:
            write_file(args.plan, encode(plan))
            output.hint(output.commands.format("cancel", apply=args.plan), "applies this plan, and can be repeated")
        if args.yes:
            return await _apply(server.store, plan, args, output)
    _preview(plan, output)
    return Exit.COMPLETED


async def _cancel_one(store: EventStore, args: Namespace, output: Output) -> Exit:
    call = c.Cancel(
        namespace=args.namespace,
        execution_id=args.execution,
        chain=args.chain,
        reason=args.reason,
        deadline_ms=args.deadline,
        batch_id=secrets.token_hex(16),
    )
    asked = await store.ask(call)
    output.value(asked, asked.status)
    if asked.cancel_seq is not None:
        output.say(f"cancel requested at event {asked.cancel_seq}; the workflow may still run cleanup code")
        output.hint(output.commands.format("result", args.execution), "waits for the execution to end")
    return Exit.COMPLETED


async def _cancel_matches(store: EventStore, call: c.ListExecutions, args: Namespace, output: Output) -> Exit:
    """Cancel a backlog first, many executions in a call, and then the other matches one by one."""
    asked_at = (await store.ask(c.ReadStore())).now
    try:
        with measure_progress(output, "cancelling") as meter:
            ended = await cancel_unbegun(
                store, call, args.status, args.reason, asked_at=asked_at, show_progress=meter.count
            )
        with measure_progress(output, "listing the rest") as meter:
            plan = await plan_cancels(store, call, args.status, None, asked_at=asked_at, show_progress=meter.count)
        return await _apply(store, plan, args, output, ended)
    except asyncio.CancelledError:
        output.say("the cancel was interrupted, so some matches may still be open: run the command again")
        if asked_at is not None and args.until is None:
            # The second command would also cancel the executions that this one has spared.
            until = show_instant(Instant(asked_at + 1))
            output.say(f"to spare the executions that were started since, add --until '{until}'")
        raise


def _read_plan(args: Namespace) -> CancelPlan:
    text = read_file(args.apply)
    try:
        plan = decode_answer(CancelPlan, text.encode())
    except Invalid:
        raise Invalid(f"{args.apply} isn't a plan: write one with loom cancel --plan") from None
    if plan.namespace != args.namespace:
        raise Invalid(f"{args.apply} is a plan for another namespace: add --namespace {plan.namespace}")
    return plan


def _preview(plan: CancelPlan, output: Output) -> None:
    rows = tuple((each.execution_id, each.status, each.workflow) for each in plan.cancels[:SHOWN_MAX])
    tables = [TableBlock(("execution", "status", "workflow"), rows)]
    if len(plan.cancels) > SHOWN_MAX:
        counts = Counter((each.workflow, each.status) for each in plan.cancels).most_common()
        tables.append(TableBlock(("workflow", "status", "matches"), tuple((*kind, f"{n:,}") for kind, n in counts)))
    output.result(plan, *tables)
    if plan.cancels:
        output.say(
            f"this is a preview of {len(plan.cancels):,} cancels, and nothing has changed; add --yes to apply it"
        )
    else:
        output.say(f"no open execution matches in namespace {plan.namespace}")


async def _apply(
    store: EventStore, plan: CancelPlan, args: Namespace, output: Output, ended: Sequence[str] = ()
) -> Exit:
    """Apply the plan, and report it together with the executions that the command has `ended` before."""
    with measure_progress(output, "cancelling the rest" if ended else "cancelling") as meter:
        report = await apply_cancels(
            store, plan, args.reason, args.deadline, lambda done: meter.count(done, len(plan.cancels))
        )
    report = replace(report, cancelled=[*reversed(ended), *report.cancelled])  # the oldest first, as in a plan
    total = len(ended) + len(plan.cancels)
    rows = (*report.failed.items(), *report.left.items())[:SHOWN_MAX]
    if rows or output.json:
        output.result(report, TableBlock(("execution", "wasn't cancelled because"), rows))
    if report.cancelled:
        output.say(f"{len(report.cancelled):,} of {total:,} executions are cancelled, and may still clean up")
    else:
        output.say(
            "this has cancelled nothing" if total else f"no open execution matches in namespace {plan.namespace}"
        )
    return Exit.FAILED if report.failed else Exit.COMPLETED


DETAILS = """
The workflow function gets a `CancelledError`. An execution that no worker has claimed yet is cancelled immediately.

Instead of an ID, pass the filters of `loom list`. You get a preview of the matches that haven't ended. --yes searches
again and cancels the matches. To cancel exactly what you saw, use --plan and then --apply. With --tag, children that
have inherited the tags of a match aren't listed, because the cancel of that match ends them.

Delayed starts match, too. --yes spares the executions that are started after the command. If you interrupt the command,
run it again, with the --until that it prints.
"""
COMMAND = Command("cancel", _declare, _cancel, details=DETAILS)
