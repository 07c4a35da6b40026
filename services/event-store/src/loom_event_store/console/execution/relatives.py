"""Links from an execution to its parent, its other runs, its forks and its traces."""

from __future__ import annotations

from contextlib import suppress
from urllib.parse import quote

from htpy import Element, Node, a, code

from loom.errors import NotFound
from loom.ids import ExecutionId, ExecutionRef, Incarnation
from loom.kernel import calls as c
from loom.kernel.model import payloads
from loom.kernel.model.events import read_next
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import NULL
from loom.kernel.store.digests import chain_id, ended_link_id
from loom_event_store.console.folded_logs import Reading
from loom_event_store.console.links import address_of, link_to, schedule_of
from loom_event_store.console.visit import Visit

SEARCHED_MAX = 20  # forks, or earlier runs whose ids begin with the execution's


async def read_relatives(visit: Visit, reading: Reading) -> dict[str, Node]:
    """Return the links by their names. Those that the execution doesn't have are None."""
    head, log = reading.head, reading.log
    origin: payloads.ExecutionRerun | None = log.rerun.payload.parse() if log.rerun else None
    is_fork, original = (origin["fork"], origin["of"]) if origin else (False, None)
    later = await _locate_later(visit, reading)
    return {
        "Parent": await _link_to_parent(visit, reading),
        "Fork of" if is_fork else "Rerun of": await _link_to_origin(visit, head, original),
        "Schedule": _link_to_schedule(reading),
        "Runs": await _link_to_runs(visit, head, later),
        "Forks": await _link_to_forks(visit, head, later),
        "Traces" if len(log.traces) > 1 else "Trace": _join([link_to_trace(id, visit.trace_url) for id in log.traces]),
    }


def link_to_trace(trace: str, trace_url: str | None) -> Element:
    """Return a link to the trace in Jaeger or another viewer. Without a viewer, return its id."""
    if trace_url is None:
        return code[trace]
    pattern = trace_url if "{trace_id}" in trace_url else trace_url.rstrip("/") + "/trace/{trace_id}"
    return a(".mono", href=pattern.replace("{trace_id}", quote(trace, safe="")), rel="noreferrer")[trace[:8]]


def _link_to_schedule(reading: Reading) -> Node:
    schedule: payloads.Scheduled | None = reading.log.start.get("schedule", NULL).parse()
    return schedule and a(href=schedule_of(reading.head.namespace, schedule["name"]))[schedule["name"]]


async def _link_to_parent(visit: Visit, reading: Reading) -> Node:
    parent, incarnation = reading.log.start.get("parent", NULL).parse(), reading.head.parent_incarnation
    if parent is None:  # only the first run names it, but the id of a child begins with its parent's
        id = chain_id(reading.head.ref).rpartition("~c")[0] if incarnation is not None else ""
    else:
        id, incarnation = parent["execution_id"], incarnation or Incarnation.parse(parent["incarnation"])
    found = await _locate_run(visit, id, incarnation) if id and incarnation is not None else None
    return None if found is None else link_to(found)


async def _link_to_origin(visit: Visit, head: Head, form: dict[str, str] | None) -> Node:
    if form is None:
        return None
    origin = ExecutionRef.decode(form)
    found = await _locate_run(visit, chain_id(origin), origin.incarnation)
    if found is None:
        return origin.execution_id
    return a(href=address_of(found))[f"run {found.link}" if found.chain == head.chain else found.execution_id]


async def _locate_later(visit: Visit, reading: Reading) -> Head | None:
    """Return the run that has followed or replaced this one."""
    head, end, following = reading.head, reading.log.end, reading.head.rerun_as or reading.head.successor
    if head.status is Status.CONTINUED and end is not None:
        following = read_next(end).incarnation
    return None if following is None else await _locate_run(visit, chain_id(head.ref), following)


async def _link_to_forks(visit: Visit, head: Head, later: Head | None) -> Node:
    """A fork names the id that its original had then, which may belong to a later run by now."""
    forks: list[Head] = []
    for id in dict.fromkeys((head.execution_id, chain_id(head.ref))):
        cursor = str(later.row_id) if later and id != head.execution_id else None
        call = c.ListExecutions(namespace=head.namespace, rerun_of=id, cursor=cursor, limit=SEARCHED_MAX)
        forks += (await visit.store.ask(call)).items
    return _join([link_to(fork) for fork in forks if fork.chain != head.chain and fork.row_id > head.row_id])


async def _link_to_runs(visit: Visit, head: Head, later: Head | None) -> Node:
    id = chain_id(head.ref)
    if head.link == 1 and head.execution_id == id and later is None:
        return None
    if "previous run" not in visit.kept or visit.kept["previous run"][0] != head.incarnation:
        visit.kept["previous run"] = head.incarnation, await _locate_previous(visit, head)
    runs = {
        "first": await _locate_run(visit, id, Incarnation(head.chain)) if head.link > 2 else None,
        "previous": visit.kept["previous run"][1],
        f"run {head.link}": head,
        "rerun" if head.rerun_as else "next": later,
        "newest": await _locate(visit, id) if id != (later or head).execution_id else None,
    }
    links = (
        text if run is head else a(href=address_of(run))[text]
        for text, run in runs.items()
        if run is not None and run.chain == head.chain
    )
    return _join(list(links))


async def _locate_previous(visit: Visit, head: Head) -> Head | None:
    """Search for the run before this one, because only a rerun names it."""
    if head.link == 1 or head.rerun_of:
        return None if head.link == 1 else await _locate(visit, head.rerun_of or "")
    call = c.ListExecutions(
        namespace=head.namespace,
        statuses=(Status.CONTINUED,),
        id_prefix=f"{chain_id(head.ref)}~",
        cursor=str(head.row_id),
        limit=SEARCHED_MAX,
    )
    return next((run for run in (await visit.store.ask(call)).items if run.chain == head.chain), None)


async def _locate_run(visit: Visit, id: str, incarnation: Incarnation) -> Head | None:
    """Return the head of a run. It has the id if it is the newest one, and otherwise an id of its own."""
    newest = await _locate(visit, id)
    if newest is not None and newest.incarnation == incarnation:
        return newest
    run = ExecutionRef(namespace=visit.namespace, execution_id=ExecutionId(id), incarnation=incarnation)
    return await _locate(visit, ended_link_id(run))


async def _locate(visit: Visit, id: str) -> Head | None:
    with suppress(NotFound):
        return await visit.store.ask(c.ReadHead(namespace=visit.namespace, execution_id=ExecutionId(id)))
    return None


def _join(links: list[Element | str] | list[Element]) -> Node:
    return [[" · " if position else "", link] for position, link in enumerate(links)] or None
