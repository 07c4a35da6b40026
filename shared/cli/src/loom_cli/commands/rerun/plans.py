"""Plans for many reruns: how `loom rerun` makes them, keeps them in a file, and applies them at a rate."""

from __future__ import annotations

import asyncio
from argparse import Namespace
from collections.abc import Sequence
from itertools import count

from loom.client.lists import split_workflow
from loom.client.reruns import Planned, Planner, Wish, apply_plan, why_plan_handled
from loom.errors import Forbidden, Invalid, LoomError, Refused, Shredded, StoreUnavailable
from loom.ids import lenient_dataclass
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import encode
from loom.kernel.model.routed_steps import read_route
from loom.kernel.reruns.text import MAY_BE_DONE, SUMMARY_COLUMNS, format_names, summarize_many, summarize_rerun
from loom.stores.event_store import EventStore
from loom.wire.codec import decode_answer
from loom_cli.commands.list import iterate_heads
from loom_cli.exits import Exit
from loom_cli.frame.inputs import read_file, write_file
from loom_cli.frame.output import FieldsBlock, Output, TableBlock
from loom_cli.frame.progress import collect_heads, measure_progress

SORTING_CALLS_MAX = 2_000  # each finds at least a hundred causes

Family = Sequence[Planned]
"""The reruns of an execution and its children. If one of them fails, the later ones aren't made."""


@lenient_dataclass
class PlanFile:
    reruns: tuple[tuple[Planned, ...], ...]


class _Reversals:
    """Applies --undone to the executions that have later work without an answer. The others must not pay again."""

    def __init__(self, undone: tuple[str, ...]) -> None:
        self._undone = undone
        self._examples: dict[str, str] = {}  # an execution for each combination of such work

    async def plan(self, planner: Planner, execution_id: str) -> Family:
        family = await planner.plan(execution_id, Wish())
        own = (each for each in family[-1].preview.unanswered if each.child is None)
        names = sorted({each.name for each in own})
        if not names or not self._undone:
            return family
        family = await planner.plan(execution_id, Wish(undone=self._undone))
        self._examples.setdefault(" and ".join(names), execution_id)
        return family

    def check_alike(self) -> None:
        """Raise Invalid if the answer for a refund would also charge those again who only got an apology."""
        if len(self._examples) > 1:
            (names, one), (other_names, other), *_ = self._examples.items()
            raise Invalid(
                f"nothing was rerun, because --undone can't answer for both {one}, which completed {names} after its "
                f"failure, and {other}, which completed {other_names}: add --keep or --repeat for each step that has "
                "reversed nothing, or choose fewer executions with --workflow or --cause"
            )


def write_plan(path: str, families: Sequence[Family], output: Output) -> None:
    """Write the file for --apply. Raises Invalid."""
    write_file(path, encode({"reruns": families}))
    output.hint(output.commands.format("rerun", apply=path), "applies this plan, and can be repeated")


def read_plan(path: str) -> Sequence[Family]:
    """Return the reruns in a file. Raises Invalid."""
    text = read_file(path)
    try:
        return [family for family in decode_answer(PlanFile, text.encode()).reruns if family]
    except Invalid:
        raise Invalid(f"{path} isn't a plan: write one with loom rerun --plan") from None


async def rerun_failed(planner: Planner, args: Namespace, output: Output) -> Exit:
    """Plan the reruns of the failed executions, oldest first. Print the plan, or apply it."""
    heads = await _list_failed(planner.store, args, output)
    families: list[Family] = []
    planned: set[str] = set()
    reversals = _Reversals(tuple(args.undone or ()))
    exit = Exit.COMPLETED
    with measure_progress(output, "planning") as meter:
        for done, head in enumerate(heads):
            meter.count(done, len(heads))
            if head.is_renamed:
                output.say(f"{head.execution_id} is left out: a later run has its ID, so it can only be forked")
                continue
            try:
                family = await _plan_next(planner, head, planned, reversals)
            except Forbidden:
                raise
            except (Invalid, Refused, Shredded) as error:
                output.warn(f"{head.execution_id} is left out: {error}")
                family, exit = [], Exit.FAILED
            if family and (handled := family[-1].preview.handled):
                output.say(f"{head.execution_id} is left out: {handled}")
                family = []
            if family:
                if handled := why_plan_handled(family):
                    output.warn(f"{head.execution_id}: {handled}. {MAY_BE_DONE}")
                families.append(family)
                planned.update(each.call.execution_id for each in family)
            for each in family:
                for note in each.preview.notes:
                    output.say(f"{each.call.execution_id}: {note}")
                if expired := each.preview.expired:
                    output.say(f"{each.call.execution_id}: the key of {format_names(expired)} may have expired")

    reversals.check_alike()
    await planner.check_names(each for family in families for each in family)
    if args.plan is not None:
        write_plan(args.plan, families, output)
    dangers = tuple(summarize_many([each.preview for family in families for each in family]))
    if args.yes:
        for heading, sentence in dangers:
            output.say(f"{heading}: {sentence}")
        return max(await apply_many(planner.store, families, args.rate, output), exit)
    output.result({"reruns": families}, FieldsBlock(dangers), _tabulate(families))
    output.say(f"this is a preview of {len(planned)} reruns, and nothing has changed; add --yes to apply the reruns")
    return exit


async def _plan_next(planner: Planner, head: Head, planned: set[str], reversals: _Reversals) -> Family:
    """Return the reruns for this execution, or none if the plan has it as a relative. Raises Invalid or Refused."""
    family = [] if head.execution_id in planned else await reversals.plan(planner, head.execution_id)
    if twice := planned.intersection(each.call.execution_id for each in family):
        raise Invalid(f"the plan already reruns its relative {min(twice)}: rerun this execution afterwards")
    return family


async def _list_failed(store: EventStore, args: Namespace, output: Output) -> list[Head]:
    """Return them oldest first. Leave out the children of steps, and those whose parent is among them."""
    since = 0 if args.since is None else ((await store.ask(c.ReadStore())).now or 0) - args.since
    if args.cause is not None:
        await _await_causes(store, args, output)
    found = iterate_heads(store, args.namespace, ["failed"], cause=args.cause, **split_workflow(args.workflow))
    failed = await collect_heads(found, output)
    if args.cause is not None and not failed:
        output.say(f"no failed execution matches the cause {args.cause}: `loom needs` prints the current causes")
    heads = [head for head in failed if (head.ended_at or 0) >= since and not read_route(head.parent_key)]
    ids = {head.execution_id for head in heads}
    return [head for head in reversed(heads) if head.execution_id.rpartition("~c")[0] not in ids]


async def _await_causes(store: EventStore, args: Namespace, output: Output) -> None:
    """Let the store find the causes of new failures. After an outage, the list of a cause would lack most of them."""
    with output.bulk_progress() as show:
        for calls in count(1):
            if not (await store.ask(c.ListFailures(namespace=args.namespace, limit=1))).is_partial:
                return
            if calls == SORTING_CALLS_MAX:
                output.warn("executions fail faster than Loom finds their causes: repeat the command afterwards")
                return
            show(f"finding the causes of new failures: round {calls:,}")


def _tabulate(families: Sequence[Family]) -> TableBlock:
    rows = tuple((each.call.execution_id, *summarize_rerun(each.preview)) for family in families for each in family)
    return TableBlock(("execution", *SUMMARY_COLUMNS), rows)


async def apply_many(store: EventStore, families: Sequence[Family], rate: float, output: Output) -> Exit:
    """Apply a plan. Reruns that an earlier command has made are recognised, and have no second effect."""
    items, loop = [], asyncio.get_running_loop()
    due = loop.time()
    with measure_progress(output, "rerunning") as meter:
        for done, family in enumerate(families):
            meter.count(done, len(families))
            await asyncio.sleep(due - loop.time())
            due = loop.time() + len(family) / rate
            items.append({"execution_id": family[-1].call.execution_id, "problem": await _try_apply(store, family)})
    failed = tuple((str(item["execution_id"]), item["problem"]) for item in items if item["problem"])
    if output.json or failed:
        output.result({"items": items}, TableBlock(("execution", "wasn't rerun because"), failed))
    output.say(f"{len(items) - len(failed)} of {len(items)} executions are rerun")
    return Exit.FAILED if failed else Exit.COMPLETED


async def _try_apply(store: EventStore, family: Family) -> str | None:
    """Return why the reruns weren't made, or None. Raises the errors that all further ones would get."""
    try:
        await apply_plan(store, family)
    except (Forbidden, StoreUnavailable):
        raise
    except LoomError as error:
        return error.detail
    return None
