"""`loom policy` lists and sets how long ended executions are kept: `loom policy set --workflow invoice --all 10y`."""

from __future__ import annotations

import math
import re
from argparse import SUPPRESS, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial

from loom.errors import Forbidden, Invalid, LeaseHeld
from loom.kernel import calls as c
from loom.kernel.model.times import parse_duration
from loom.retention import policies as p
from loom.retention.policies import DAY_MS, ENDINGS, INHERIT, OwnPolicy, PolicyTable, show_time
from loom.retention.sweeps import Report, SweepNow
from loom.stores.event_store import EventStore
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Act, Command, with_store
from loom_cli.frame.output import Output, TableBlock, TextBlock

SWEEP_ATTEMPTS = 20
NAMES = tuple(ending.value for ending in ENDINGS)

Times = Mapping[str, int | str | None]
Change = p.WritePolicy | p.RemovePolicy | p.WriteWorkflowPolicy | p.WriteDefaultPolicy


def _declare_list(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--workflow", type=filled_text, metavar="NAME", help="leave out the policies of other workflows"
    )


def _declare_change(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--workflow", type=filled_text, metavar="NAME", help="this workflow's policy, not its namespace's"
    )
    parser.add_argument("--default", action="store_true", help="the default policy of all namespaces")
    _declare_dry_run(parser)


def _declare_set(parser: ArgumentParser) -> None:
    add_time = partial(parser.add_argument, type=read_time, metavar="TIME", default=SUPPRESS)
    for name in NAMES:
        add_time(f"--{name}", help=f"how long to keep {name} executions")
    add_time("--all", help="the same for every status: 12h, 30d, 10y, forever or inherit")
    _declare_change(parser)


def _declare_dry_run(parser: ArgumentParser) -> None:
    parser.add_argument("--dry-run", action="store_true", help="change nothing, and count what would be deleted")


def read_time(text: str) -> int | str | None:
    """Read a time as `OwnPolicy` has it. Years include their leap days. A number without a unit is refused."""
    if text in ("forever", "inherit"):
        return None if text == "forever" else INHERIT
    years = re.fullmatch(r"([0-9]{1,4})y", text)
    ms = math.ceil(int(years[1]) * 365.25) * DAY_MS if years else parse_duration(text)
    if ms is None:
        raise ArgumentTypeError(f"{text!r} is not a valid time; use the form 90s, 12h, 30d, 10y, forever or inherit")
    return ms


def read_span(text: str) -> int:
    """Read a time that must be a duration."""
    if not isinstance(ms := read_time(text), int):
        raise ArgumentTypeError(f"{text!r} is not a duration; use the form 12h, 30d or 10y, or leave the option out")
    return ms


async def _list(store: EventStore, args: Namespace, output: Output) -> Exit:
    """List all policies, or those of the namespace if the key may not read all."""
    _check_one_policy(args)
    try:
        table = await store.ask(p.ReadPolicies())
    except Forbidden:
        table = await store.ask(p.ReadNamespacePolicies(namespace=args.namespace))
    _print(table, output, workflow=args.workflow)
    return Exit.COMPLETED


async def _set(store: EventStore, args: Namespace, output: Output) -> Exit:
    given = dict.fromkeys(NAMES, args.all) if "all" in args else {}
    given |= {name: getattr(args, name) for name in NAMES if name in args}
    if not given:
        raise Invalid("`loom policy set` needs a time: pass --completed, --failed, --cancelled, --continued or --all")
    return await _change(store, args, given, output)


async def _remove(store: EventStore, args: Namespace, output: Output) -> Exit:
    return await _change(store, args, {}, output)


def _check_one_policy(args: Namespace) -> None:
    if args.workflow and args.default:
        raise Invalid("--workflow and --default name different policies: pass one of them")


async def _change(store: EventStore, args: Namespace, given: Times, output: Output) -> Exit:
    """Count what the change deletes, then make it. Other times stay as they are. Without times, remove it."""
    _check_one_policy(args)
    own = _locate_own(await store.ask(p.ReadNamespacePolicies(namespace=args.namespace)), args)
    if not given and own is None:
        output.say("loom: there is no such policy, so nothing was removed; `loom policy list` prints those that exist")
        return Exit.NOT_FOUND
    call = _make_change(args, {**(own or {}), **given} if given else {})
    table = await store.ask(replace(call, dry_run=True))
    if not args.dry_run:
        table = replace(await store.ask(call), effect=table.effect)
    _print(table, output, TextBlock(_format_effect(table.effect or p.PolicyEffect(), args.dry_run)))
    if given and not args.default:
        await _warn_if_unused(store, args, output)
    return Exit.COMPLETED


def _locate_own(table: PolicyTable, args: Namespace) -> Times | None:
    if args.default:
        return table.own_default or None
    if args.workflow:
        return table.workflows.get(args.namespace, {}).get(args.workflow)
    return _own_of(table, args.namespace) if args.namespace in table.namespaces else None


def _own_of(table: PolicyTable, namespace: str) -> dict[str, int | None]:
    inherited = table.inherited.get(namespace, ())
    return {name: ms for name, ms in asdict(table.namespaces[namespace]).items() if name not in inherited}


def _make_change(args: Namespace, times: Times) -> Change:
    keep = OwnPolicy(**times)
    if args.default:
        return p.WriteDefaultPolicy(keep=keep)
    if args.workflow:
        return p.WriteWorkflowPolicy(namespace=args.namespace, workflow=args.workflow, keep=keep)
    return (
        p.RemovePolicy(namespace=args.namespace)
        if keep == OwnPolicy()
        else p.WritePolicy(namespace=args.namespace, keep=keep)
    )


async def _warn_if_unused(store: EventStore, args: Namespace, output: Output) -> None:
    """A policy with a misspelt name would protect nothing."""
    if not (await store.ask(c.ListExecutions(namespace=args.namespace, workflow=args.workflow, limit=1))).items:
        of = f" of the workflow {args.workflow}" if args.workflow else ""
        output.warn(f"the namespace {args.namespace} has no executions{of} yet; check the spelling")


def _format_effect(effect: p.PolicyEffect, dry_run: bool) -> str:
    count = f"{'' if effect.is_exact else 'about '}{_format_count(effect.would_delete)}"
    pinned = f"; {effect.pinned:,} more expired, but pinned" if effect.pinned else ""
    if dry_run:
        return f"dry run, nothing was changed: this change would delete {count} at the next sweep{pinned}"
    return f"this change deletes {count} at the next sweep{pinned}"


def _format_count(count: int) -> str:
    return "1 execution" if count == 1 else f"{count:,} executions"


def _print(table: PolicyTable, output: Output, *more: TextBlock, workflow: str | None = None) -> None:
    rows = tuple(row for row in _list_rows(table) if workflow is None or row[1] in ("*", workflow))
    output.result(table, TableBlock(("namespace", "workflow", *NAMES), rows), *more)
    for warning in table.warnings:
        output.warn(warning)


def _list_rows(table: PolicyTable) -> Iterator[tuple[str, ...]]:
    """Yield the default, then each namespace with its workflows. Inherited times are in parentheses."""

    def show(own: Mapping[str, int | None], wider: p.RetentionPolicy) -> Iterator[str]:
        return (show_time(own[name]) if name in own else f"({show_time(ms)})" for name, ms in asdict(wider).items())

    yield "*", "*", *show(table.own_default, table.default)
    for namespace in sorted({*table.namespaces, *table.workflows}):
        if namespace in table.namespaces:
            yield namespace, "*", *show(_own_of(table, namespace), table.default)
        for workflow, own in sorted(table.workflows.get(namespace, {}).items()):
            yield namespace, workflow, *show(own, table.namespaces.get(namespace, table.default))


async def _sweep(store: EventStore, args: Namespace, output: Output) -> Exit:
    report = await _ask_leader(store, SweepNow(dry_run=args.dry_run))
    shown = (item for item in report.items if item.fate != "deleted")
    rows = tuple((item.execution.namespace, item.execution.execution_id, item.fate, item.why) for item in shown)
    counts = ", ".join(f"{fate} {count:,}" for fate, count in report.counts.items()) or "no execution has expired"
    table = [TableBlock(("namespace", "execution", "fate", "why"), rows)] if rows else []
    output.result(report, *table, TextBlock(counts if report.finished else f"{counts}; the sweep ended early"))
    return Exit.COMPLETED if report.finished and "failed" not in report.counts else Exit.FAILED


async def _ask_leader(store: EventStore, call: SweepNow) -> Report:
    """Send the call until it reaches the replica of retention that sweeps. The others refuse it at once."""
    for _ in range(SWEEP_ATTEMPTS - 1):
        with suppress(LeaseHeld):
            return await store.ask(call)
    return await store.ask(call)


_CHANGE = """
Without --workflow and --default, this is the policy of the namespace. The command prints how many executions the change
deletes.
"""
_SWEEP = """
A sweep covers all namespaces of the shard at --url. The exit code is 1 if the sweep couldn't archive or delete an
execution.
"""
_LIST = Act("list", "list the policies", _declare_list, with_store(_list), ignores=("--default", "--dry-run"))
ACTS = (
    _LIST,
    Act("set", "set the times of a policy", _declare_set, with_store(_set), details=_CHANGE),
    Act("remove", "remove a policy", _declare_change, with_store(_remove), details=_CHANGE),
    Act("sweep", "archive and delete expired executions now", _declare_dry_run, with_store(_sweep), details=_SWEEP),
)
COMMAND = Command("policy", declare_server, _LIST.run, acts=ACTS)
