"""The failed items of a batch, which a rerun repeats, and the failures that its items have handled, which it keeps.

An item that has caught an error has had its fallback, so it must not get the failed step's effect as well.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from math import inf

from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import branch_in, iterate_branches, series_of
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.model.tallies import count_failed, read_tally
from loom.kernel.reruns.causes import read_error
from loom.kernel.reruns.cuts import locate_failed_item, locate_failure
from loom.kernel.reruns.effects import Effect, Effects
from loom.kernel.reruns.entries import NAMES_SHOWN, SAGA, Entry, read_entries
from loom.kernel.reruns.failed_children import can_go_on
from loom.kernel.reruns.relatives import Child, Relatives
from loom.kernel.reruns.undos import list_undos, locate_first_undo
from loom.kernel.store.digests import chain_id
from loom.kernel.text.tallies import LOST_ITEMS


def read_marked(head: Head, events: Iterable[Event]) -> list[Entry]:
    """Return the entries with their marks. A run that has undone all its work has none, because it begins anew."""
    log = read_entries(events)
    records = [entry.read(p.ItemsCounted) for entry in log if entry.kind == K.EXECUTION_ITEMS_COUNTED]
    if not records or locate_first_undo(log):
        return log
    items = {id: causes for record in records for id, causes in record["items"].items()}
    raised = {
        id for entry in log if entry.kind == K.EXECUTION_FAILED for id in _read_ids(read_error(entry).get("cause"))
    }
    effects = Effects(log)
    by_start, grouped = {effect.start: effect for effect in effects.all}, defaultdict(list)
    for entry in log:
        command = effects.locate_command(entry) or ""
        entry.fails_item = bool(command) and entry.has_failed_items
        if id := next((each for each in (command, *iterate_branches(branch_in(command))) if each in items), None):
            entry.item = id
            grouped[id].append(entry)
    for id, entries in grouped.items():
        own = [by_start[entry] for entry in entries if entry in by_start]
        if items[id] is not None:
            _mark_handled(entries, own, _mark_failure(entries, own, _read_ids(items[id])))
        elif raised.isdisjoint(entry.command or entry.child for entry in entries):
            _mark_handled(entries, own, inf)
    if grouped and not any(entry.fails_item for entry in log):
        # An item that has failed before its first command has no event. Nothing depends on the end of another item.
        next(iter(grouped.values()))[-1].fails_item = count_failed(read_tally(records[-1]["tally"])) > 0
    if locate_failed_item(log, stop := locate_failure(head, log, effects) or len(log)):
        _mark_interrupted(log, effects, items, stop)
    return log


def list_finished(log: Sequence[Entry]) -> list[str] | None:
    """Return the branches of the items that have a result and no failure inside, also from earlier runs.

    An item that is only a step has the id of that step. None if the run is no batch, or begins anew.
    """
    reruns = [each.read(p.ExecutionRerun) for each in log if each.kind == K.EXECUTION_RERUN and not each.is_undo_run]
    pages = [entry.read(p.ItemsCounted)["items"] for entry in log if entry.kind == K.EXECUTION_ITEMS_COUNTED]
    if reruns and "finished" in reruns[-1]:
        pages.insert(0, dict.fromkeys(reruns[-1]["finished"]))
    if not pages or locate_first_undo(log):
        return None
    items = {id: causes for page in pages for id, causes in page.items()}
    failed = [id for id, causes in items.items() if causes is not None]
    failed += (entry.item for entry in log if entry.item and entry.is_failure)
    unfinished = {*failed, *(branch for id in failed for branch in iterate_branches(branch_in(id)))}
    series = {series_of(id) for id in failed if id != branch_in(id)}
    completed = (entry.command for entry in log if entry.kind == K.STEP_COMPLETED and entry.command)
    items |= dict.fromkeys(id for id in completed if series_of(id) in series)
    return [id for id in items if id not in unfinished]


def _read_ids(form: object) -> set[str]:
    return set(map(str, form)) if isinstance(form, list) else set()


def _mark_failure(entries: Sequence[Entry], effects: Sequence[Effect], causes: set[str]) -> int:
    """Mark the end at which an item has failed, by default its last one. Return where the failed work began."""
    ends = [entry for entry in entries if entry.is_end or entry.kind == K.CHILD_OUTCOME] or entries
    cause = next((entry for entry in ends if (entry.command or entry.child) in causes), ends[-1])
    cause.fails_item = True
    earlier = [each for each in effects if each.start.seq < cause.seq and "undoes" not in each.start.form]
    return next((each.start.seq for each in earlier if each.end is cause), earlier[-1].start.seq if earlier else 0)


def _mark_interrupted(log: Sequence[Entry], effects: Effects, ended: Iterable[str], stop: int) -> None:
    """Mark what the open items, and the code outside of maps, had got over when the run failed or was cancelled."""
    mapping = {id.rpartition(".")[0] for id in ended} - {""}
    by_start, grouped = {effect.start: effect for effect in effects.all}, defaultdict(list)
    for entry in log[: stop - 1]:
        if entry.item is None and (command := effects.locate_command(entry)):
            branches = iterate_branches(branch_in(command))
            grouped[next((each for each in branches if each.rpartition(".")[0] in mapping), None)].append(entry)
    for item, entries in grouped.items():
        own = [by_start[entry] for entry in entries if entry in by_start]
        last = max((each.start.seq for each in own if "undoes" not in each.start.form), default=0)
        _mark_handled(entries, [each for each in own if item or each.end], last)


def _mark_handled(entries: Sequence[Entry], effects: Sequence[Effect], before: float) -> None:
    """Mark the timeouts, the failed blocks and the work without a result that were over before this event."""
    stops = [each for each in entries if each.is_end and (each.is_timeout or each.type == SAGA) and each.seq < before]
    blocks = {stop.command for stop in stops}
    undone = {undo["undoes"]: undo["saga"] for undo in list_undos(entries) if undo.get("saga", "") in blocks}
    stopped_at = inf if before == inf else max((stop.seq for stop in stops), default=0)
    for entry in stops:
        entry.is_handled = True
    for effect in effects:
        end, effect.start.undone_in = effect.end, undone.get(effect.command)
        is_over = (end.has_failed or end.is_cancelled) and end.seq < before if end else effect.start.seq < stopped_at
        if is_over or effect.command in undone:
            for entry in filter(None, (effect.start, effect.begun, effect.end)):
                entry.is_handled, entry.fails_item = True, False


def mark_children(relatives: Relatives, log: Sequence[Entry]) -> Relatives:
    """Return the relatives with the children whose failure is kept, and the completed ones that are rerun."""
    handled = {entry.child for entry in log if entry.is_handled}
    children = {
        key: replace(child, is_handled=True)
        if key in handled
        else replace(child, is_part=count_in(child) > 0 and can_go_on(child))
        for key, child in relatives.children.items()
    }
    return replace(relatives, children=children)


def count_in(child: Child) -> int:
    """Return the failed items of a completed child's newest run. An attached child belongs to somebody else."""
    return count_failed(child.now.tally) if child.now.status == "completed" and child.now.input_digest else 0


def count_own(old: Head, log: Sequence[Entry], children: Iterable[Child], cut: int) -> int:
    """Return how many of the run's own failed items run again."""
    edges = (child.edge for child in children if child.edge.consumed_at_seq and child.edge.input_digest)
    theirs = sum(count_failed(edge.tally) for edge in edges if edge.status == "completed")
    copied = sum(entry.fails_item and not entry.has_failed_items for entry in log[: cut - 1])
    return max(0, count_failed(old.tally) - theirs - copied)


def count_interrupted(log: Sequence[Entry], children: Iterable[Child]) -> int:
    """Return the failed items of the children that haven't completed. A collected child is one item of its parent."""
    collected = {entry.child for entry in log if entry.fails_item}
    stopped = (child.now for child in children if not child.is_sound and not child.is_part)
    return sum(count_failed(edge.tally) for edge in stopped if edge.child_key not in collected)


def explain_lost_parts(children: Iterable[Child]) -> Iterator[str]:
    """Yield a note about the children whose failed items can't run again."""
    lost = [child for child in children if count_in(child) and not can_go_on(child)]
    for is_deleted, problem in ((True, "were deleted"), (False, "can't be rerun")):
        if alike := [child for child in lost if (child.newest is None) == is_deleted]:
            names = ", ".join(chain_id(child.now.child) for child in alike[:NAMES_SHOWN])
            more = f" and {len(alike) - NAMES_SHOWN:,} more" if len(alike) > NAMES_SHOWN else ""
            items = f"{sum(map(count_in, alike)):,} {LOST_ITEMS}"
            yield f"{items}, because these children {problem}, and keep their results: {names}{more}"
