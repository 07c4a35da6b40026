"""The referee of a soak: rebuilds the one history that the tokens promise, and compares it with the store."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise, zip_longest

from loom.errors import Refused
from loom.ids import Chain, ChainRef, ExecutionId, ExecutionRef, Incarnation
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.raw_json import RawJson
from loom.kernel.store.digests import child_id, ended_link_id
from loom.stores.event_store import iterate_pages
from loom_conformance.harness import Execution, Harness
from loom_conformance.soak.observations import CLAIM, RECREATE, Observation, Standing
from loom_conformance.soak.writer import Ground
from loom_conformance.soak.writes import MARK, RESERVED, USED, make_budget, make_meta, make_transcript, name_transcript


@dataclass(slots=True)
class State:
    """The contents of an execution. The log has the mark of each event, or its kind if it has none."""

    log: list[str] = field(default_factory=lambda: ["EXECUTION_STARTED"])
    meta: RawJson | None = None
    transcripts: dict[str, bytes] = field(default_factory=dict)
    reports: list[str] = field(default_factory=list)
    inbox: list[str] = field(default_factory=list)


def replay(history: Iterable[Observation], bystander: ExecutionId) -> dict[ExecutionId, State]:
    """Return the state that the accepted calls must have left, by execution, if they ran in the order of their tokens.

    `bystander` receives all messages.
    """
    states = {bystander: State()}
    for seen in _list_accepted(history):
        _apply(states, seen, bystander)
    return states


def replay_budget(history: Iterable[Observation], bystander: ExecutionId) -> tuple[str | None, int]:
    """Return the amount that the soak's budget must have, or None if nobody has declared it, and its charges."""
    amount, charged, holders = None, 0, set[object]()
    for seen in _list_accepted(history):
        match seen.surface:
            case "budgets":
                amount = make_budget(bystander, seen.mark).amount
            case "reservations" if seen.grant not in holders:
                holders.add(seen.grant)
                charged += RESERVED
            case "settlements":
                holders.discard(seen.grant)
                charged += USED - RESERVED
    return amount, charged


def _list_accepted(history: Iterable[Observation]) -> list[Observation]:
    accepted = (seen for seen in history if seen.accepted and seen.standing in (Standing.HELD, Standing.LIVE))
    return sorted(accepted, key=lambda seen: (seen.token, seen.number))


def _apply(states: dict[ExecutionId, State], seen: Observation, bystander: ExecutionId) -> None:
    id = seen.execution.execution_id
    state = states.setdefault(id, State())
    match seen.surface:
        case "meta":
            state.meta = make_meta(seen.mark)
        case "transcripts":
            state.transcripts[name_transcript(seen.mark)] = make_transcript(seen.mark)
        case "transcripts-delete":
            state.transcripts.pop(name_transcript(seen.mark), None)
        case "reports":
            state.reports.append(seen.mark)
        case "messages":
            states[bystander].inbox.append(seen.mark)
        case "events" | "events-batch" | "park" | "attach":
            state.log.append(seen.mark)
        case "children" | "children-batch":
            state.log.append(seen.mark)
            states[child_id(seen.execution, seen.mark)] = State(log=[seen.mark])
        case "answer":
            state.log.append("EXECUTION_RESUMED")
        case "continue":
            state.log.append("EXECUTION_CONTINUED")
            states[ended_link_id(seen.execution)] = state
            states[id] = State(log=[seen.mark], meta=state.meta)
        case "delete":
            states[id] = State(log=[])
        case surface if surface == RECREATE:
            states[id] = State()


async def find_violations(harness: Harness, ground: Ground, history: list[Observation]) -> list[str]:
    """Compare the history with the store, and return every difference."""
    found = list(_list_repeated_grants(history))
    states = replay(history, ground.bystander.execution_id)
    found += [f"{id}: exists, but not in the history" for id in await list_ids(harness, ground) if id not in states]
    for id, expected in states.items():
        execution = _address(harness, id)
        events = await execution.log()
        found += [f"{id}: {why}" for why in _list_disorder(events)]
        found += [f"{id}: {why}" for why in _list_differences(expected, await _read_state(execution, events))]
    bystander = ground.bystander.execution_id
    if (stored := await _read_budget(harness, bystander)) != (wanted := replay_budget(history, bystander)):
        found.append(f"the budget has the amount and charges {stored}, but the history has {wanted}")
    return found


async def _read_budget(harness: Harness, bystander: ExecutionId) -> tuple[str | None, int]:
    found = await harness.store.ask(c.ListBudgets(namespace=harness.namespace, budget_id=make_budget(bystander, "").id))
    return next(((each.declared, int(each.spent) + int(each.reserved)) for each in found.items), (None, 0))


def _list_repeated_grants(history: Iterable[Observation]) -> Iterator[str]:
    for (id, token), times in Counter(seen.grant for seen in history if seen.surface == CLAIM).items():
        if times > 1:
            yield f"{id}: the token {token.display} was granted {times} times"


async def list_ids(harness: Harness, ground: Ground) -> list[ExecutionId]:
    """Return the ids of all executions of this soak, page by page."""
    found: list[ExecutionId] = []
    call = c.ListExecutions(namespace=harness.namespace, id_prefix=ground.arena)
    async for page in iterate_pages(harness.store.ask, call):
        found += [head.execution_id for head in page.items]
    return found


def _address(harness: Harness, id: ExecutionId) -> Execution:
    """Return the execution that has this id now. For reading only, because its incarnation is not known."""
    ref = ExecutionRef(namespace=harness.namespace, execution_id=id, incarnation=Incarnation(0))
    return Execution(harness, ref, ChainRef(namespace=ref.namespace, execution_id=id, chain=Chain(0)))


def _list_disorder(events: tuple[Event, ...]) -> Iterator[str]:
    if [event.seq for event in events] != list(range(1, len(events) + 1)):
        yield f"the sequences are {[event.seq for event in events]}"
    for before, event in pairwise(events):
        if event.fence < before.fence:
            yield f"the token decreases from {before.fence.display} to {event.fence.display} at {event.seq}"


def _list_differences(expected: State, stored: State) -> Iterator[str]:
    for position, (wanted, got) in enumerate(zip_longest(expected.log, stored.log), 1):
        if wanted != got:
            yield f"event {position} is {got}, but the history has {wanted}"
            break
    if stored.meta != expected.meta:
        yield f"the meta is {stored.meta}, but the history has {expected.meta}"
    if stored.transcripts != expected.transcripts:
        names = sorted(name for name, _ in stored.transcripts.items() ^ expected.transcripts.items())
        yield f"the transcripts {names} are not those of the history"
    if stored.reports != expected.reports:
        yield f"the reports are {stored.reports}, but the history has {expected.reports}"
    if stored.inbox != expected.inbox:
        yield f"the inbox has {len(stored.inbox)} messages, but the history has {len(expected.inbox)}, or another order"


async def _read_state(execution: Execution, events: tuple[Event, ...]) -> State:
    names = await execution.transcripts()
    return State(
        log=[_name_event(event) for event in events],
        meta=(await execution.meta()).meta,
        transcripts={name: await execution.read_transcript(name) for name in names},
        reports=[report.step for report in await execution.read_reports()],
        inbox=await _read_inbox(execution),
    )


def _name_event(event: Event) -> str:
    mark = MARK.search(event.payload)
    return mark[0] if mark else event.kind


async def _read_inbox(execution: Execution) -> list[str]:
    """Return the ids of all messages, page by page. There are none if the execution is deleted or missing."""
    found: list[str] = []
    after = 0
    while True:
        try:
            page = await execution.store.ask(c.ReadInbox(**execution.at, after=after))
        except Refused:
            return []
        if not page.items:
            return found
        found += [message.message_id for message in page.items]
        after = page.items[-1].inbox_seq
