"""The check of a start against what workers have published. The routes for clients refuse, and `loom start` warns."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches

from loom.client.values.storage import Asker
from loom.errors import Invalid, LoomError, UnfitArguments, UnknownWorkflow
from loom.flow import explain_missing_group
from loom.ids import ExecutionId, Namespace, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.explain.queries import POLL_SEEN_MS
from loom.kernel.model.heads import DEFAULT_QUEUE
from loom.kernel.store.argument_check import NEEDS_GROUP, check_arguments, format_parameters, split_input
from loom.kernel.store.digests import is_in_share
from loom.kernel.store.job_queues import choose_queue, leaves_queue_open
from loom.stores.event_store import iterate_pages

PAGES_MAX = 10  # of workflows, among which the nearest name is looked for
_ANY_ID = ExecutionId("*")


@dataclass(frozen=True, slots=True)
class Doubt:
    """A reason why a start will probably never run, or not as meant. Without a `refusal`, the start may be right."""

    text: str
    refusal: type[LoomError] | None = None

    def format_with(self, advice: str) -> str:
        """Return the text, followed by a sentence of advice."""
        return f"{self.text} {advice}" if self.text.endswith("?") else f"{self.text}. {advice}"


async def locate_doubt(ask: Asker, start: c.Start, *, is_typed: bool = False) -> Doubt | None:
    """Check a start whose input is plain JSON. `is_typed`: the arguments are the words of a command."""
    everything = c.ListWorkflows(namespace=start.namespace)
    known: Sequence[c.KnownWorkflow] = ()
    if leaves_queue_open(start):
        named = (await ask(replace(everything, workflow=start.workflow))).items
        start = replace(start, queue=choose_queue(named, DEFAULT_QUEUE))
        known = [item for item in named if item.queue == start.queue][:2]
    own = replace(everything, workflow=start.workflow, code_version=start.code_version, queue=start.queue, limit=2)
    if not (known := known or (await ask(own)).items):
        neighbours = [item async for item in _list_polled(ask, replace(everything, queue=start.queue))]
        elsewhere = [item async for item in _list_polled(ask, replace(own, queue=None, limit=everything.limit))]
        if not neighbours and not elsewhere:
            return None
        if not (known := (await ask(own)).items):  # the workflow's first worker may have polled between the reads
            return Doubt(_explain_unknown(start, neighbours, elsewhere), UnknownWorkflow if neighbours else None)
    doubts = (_doubt_arguments(each, start, is_typed=is_typed) for each in _list_drawn(known, start.execution_id))
    return max(filter(None, doubts), key=lambda doubt: doubt.refusal is not None, default=None)


async def doubt_schedule(
    ask: Asker, start: c.StartIfAbsent, namespace: Namespace, *, is_typed: bool = False
) -> Doubt | None:
    """Check the start that each time of a schedule makes, as `locate_doubt` does."""
    members = {name: getattr(start, name) for name in ("workflow", "code_version", "queue", "input", "group")}
    like = c.Start(namespace=namespace, execution_id=_ANY_ID, batch_id="any", **members)
    return await locate_doubt(ask, like, is_typed=is_typed)


def _list_drawn(known: Sequence[c.KnownWorkflow], id: ExecutionId) -> Sequence[c.KnownWorkflow]:
    """Return the version that this id gets. During a share, the times of a schedule get both."""
    last = known[-1]
    if last.percent and id == _ANY_ID:
        return known
    return [last if last.percent and is_in_share(id, last.code_version, last.percent) else known[0]]


def _doubt_arguments(known: c.KnownWorkflow, start: c.Start, *, is_typed: bool) -> Doubt | None:
    """Return the doubt if the start doesn't fit the workflow's schema."""
    if known.input_schema is None:
        return None
    schema = known.input_schema.parse()
    if start.group is None and isinstance(schema, dict) and schema.get(NEEDS_GROUP):
        return Doubt(explain_missing_group(known.workflow), Invalid)
    form = start.input.parse()
    faults, warnings = check_arguments(schema, *split_input(form), is_typed=is_typed)
    if not faults:
        return Doubt(f"the worker drops members that it doesn't know: {'; '.join(warnings)}") if warnings else None
    faults += warnings
    if not check_arguments(schema, [form], {}).faults and check_arguments(schema, [""], {}).faults:
        faults.append("to pass all this as one argument, put it into a list")
    name = known.workflow if known.percent is None else WorkflowKey(known.workflow, known.code_version)
    return Doubt(f"the arguments don't match {name}({format_parameters(schema)}): {'; '.join(faults)}", UnfitArguments)


async def _list_polled(ask: Asker, call: c.ListWorkflows) -> AsyncIterator[c.KnownWorkflow]:
    """Yield the listed workflows that have a live worker."""
    async for page in iterate_pages(ask, call, PAGES_MAX):
        for item in page.items:
            if item.polled_at is not None and item.polled_at > page.now - POLL_SEEN_MS:
                yield item


def _explain_unknown(
    start: c.Start, neighbours: Sequence[c.KnownWorkflow], elsewhere: Sequence[c.KnownWorkflow]
) -> str:
    wanted = start.workflow if start.code_version is None else WorkflowKey(start.workflow, start.code_version)
    unknown = f"no worker on queue '{start.queue}' runs workflow '{wanted}'"
    if elsewhere:
        return f"{unknown}: start it on queue '{elsewhere[0].queue}'"
    if versions := [item.code_version for item in neighbours if item.workflow == start.workflow]:
        return f"{unknown}: use {WorkflowKey(start.workflow, versions[0])}"
    names = list(dict.fromkeys(item.workflow for item in neighbours))
    if nearest := get_close_matches(start.workflow, names, 1):
        return f"{unknown}: did you mean '{nearest[0]}'?"
    return f"{unknown}: the workers there run {', '.join(names[:5])}"
