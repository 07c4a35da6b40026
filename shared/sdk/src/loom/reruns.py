"""Dry replays, with which a rerun keeps the results that don't depend on its cut."""

from __future__ import annotations

import heapq
from collections import defaultdict, deque
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from loom import ids
from loom.client.reruns import Planned
from loom.client.values.storage import Values
from loom.errors import Invalid, NonDeterminism, NotReplaySafe, UnsupportedValue
from loom.kernel.model import payloads
from loom.kernel.model import payloads as p
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.debts import fold_debts
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.reruns import copies
from loom.kernel.reruns.cuts import find_replaced
from loom.kernel.reruns.debts import list_settled
from loom.kernel.reruns.entries import SLEEP, Entry, read_entries
from loom.kernel.reruns.undos import list_undone
from loom.worker.commands.commands import AwaitChild, AwaitGroup, AwaitMessage, ChildRequest, Command, Sleep
from loom.worker.earlier.instances import make_instance
from loom.worker.event_loop.callbacks import in_callback
from loom.worker.registry import Workflow, register
from loom.worker.replay import defaults
from loom.worker.replay.instance import WorkflowInstance

__all__ = ["DryReplay"]


class DryReplay:
    """Your workflows, for a rerun that keeps more results: `await client.rerun("batch-7", code=DryReplay(batch))`.

    The workflow function is replayed in this process, and no step runs. The step at the restart point gets no result.
    If the function still makes a later call with the old arguments, that call doesn't depend on the failure, and the
    rerun keeps the call's result.
    """

    def __init__(self, *workflows: Workflow[..., Any]) -> None:
        self._workflows = register(workflows)

    def locate_version(self, head: Head) -> str | None:
        """Return the execution's version if it is known, or else the only one of its workflow. For the client."""
        workflow = self._locate(head)
        return None if workflow is None else ids.WorkflowKey.parse(workflow.key).version

    def _locate(self, head: Head) -> Workflow[..., Any] | None:
        named = [each for each in self._workflows.values() if each.name == head.workflow]
        return self._workflows.get(head.workflow_key) or (named[0] if len(named) == 1 else None)

    async def list_kept(
        self, head: Head, events: Sequence[Event], planned: Planned, values: Values, anew: Collection[str]
    ) -> tuple[ids.Sequence, ...]:
        """Return the events behind the cut to keep, for the client. Raises Invalid if earlier ones don't fit."""
        workflow = self._locate(head)
        assert workflow is not None, "the client has asked for its version"
        instance = make_instance(workflow, head)
        instance.loop.is_replaying = True
        try:
            return await _Search(instance, read_entries(events), planned, values).run(head, anew)
        except (NonDeterminism, NotReplaySafe, UnsupportedValue) as error:
            advice = "start the rerun before that place" + (", or correct your result" if planned.call.results else "")
            raise Invalid(f"the code doesn't fit the event log of {head.execution_id} ({error}): {advice}") from None
        finally:
            await in_callback(instance.close)


class _Search:
    """One dry replay. Each command that the function makes gets its later events, the oldest of all first.

    So the order may change: without one item, a map with a limit reaches the others later than it did.
    """

    def __init__(self, instance: WorkflowInstance, log: list[Entry], planned: Planned, values: Values) -> None:
        self._instance, self._log, self._planned, self._values = instance, log, planned, values
        self._results = find_replaced(log, planned.call.results)
        undone = {*list_undone(log), *(each.id for each in planned.preview.undone if each.child is None)}
        settled = list_settled(fold_debts(entry.event for entry in log))
        self._withheld = {planned.result.start_at, *self._results, *undone, *settled}  # get no end
        self._later: dict[tuple[str, str], deque[Entry]] = defaultdict(deque)  # by command, or by kind and child
        self._ready: list[tuple[int, deque[Entry], Command | None]] = []  # a heap, by the first of the entries
        self._asked: set[str] = set()  # keys of the approvals that are kept
        self._kept: list[Entry] = []

    async def run(self, head: Head, anew: Collection[str]) -> tuple[ids.Sequence, ...]:
        cut = self._planned.result.cut
        before = copies.select(self._log, cut, (), {})
        self._index([*before.reopened, *self._log[cut - 1 :]], anew)
        self._instance.state.preview([entry.event for entry in self._log])
        recorded = [entry for entry in self._log if defaults.may_contain(entry.event)]
        for entry in recorded:
            self._instance.preview(await self._values.read_event(entry.event))

        start = self._log[0].event
        await self._apply(replace(start, payload=copies.rewrite_start(start, head, head.code_version, len(self._log))))
        for entry in before.copied[1:]:
            await self._take(entry)
        self._wake(self._instance.take_new_commands())
        while self._ready and not self._instance.done:
            await self._try_next()
            self._wake(command for command in self._instance.take_new_commands() if not command.hides_arguments)

        needed = [entry for entry in recorded if await self._has_kept_defaults(entry)]
        seqs = dict.fromkeys(entry.event.seq for entry in (*self._kept, *needed))
        keep = tuple(seq for seq in seqs if seq >= cut)
        for entry in copies.select(self._log, cut, keep, self._results).copied:
            if entry.is_end and entry.command in self._results:
                await self._apply(entry.event)  # only to check its type
        return keep

    def _index(self, entries: list[Entry], anew: Collection[str]) -> None:
        """Sort the entries that may be kept by what must ask for them."""
        call, result, preview = self._planned.call, self._planned.result, self._planned.preview
        children = (each for each in (*preview.again, *preview.behind) if each.type == "child")
        lost = {each.id for each in children if each.status in ("failed", "cancelled") and not call.keep_children}
        lost |= {each.id for each in preview.again if each.type == "child"}
        for entry in entries:
            if entry.kind == K.EXECUTION_RERUN and not entry.is_undo_run:
                self._push(deque([entry]), None)
            elif entry.kind == K.CHILD_STARTED and entry.child is not None and entry.child not in lost:
                self._later[entry.kind, entry.child].append(entry)
            elif entry.kind == K.CHILD_OUTCOME and entry.child is not None:
                if not (entry.is_failure or entry.has_failed_items) and entry.child not in (result.start_at, *anew):
                    self._later[entry.kind, entry.child].append(entry)
            elif entry.command is not None and _may_keep(entry, self._withheld):
                self._later["", entry.command].append(entry)

    def _wake(self, commands: Iterable[Command]) -> None:
        """Make the entries ready that these new commands wait for."""
        for command in commands:
            entries, request = self._later.pop(("", command.id), deque()), command.request
            if isinstance(request, ChildRequest):
                entries += self._later.pop((K.CHILD_STARTED, request.key), ())
            self._push(entries, command)
            keys = (request.key,) if isinstance(request, AwaitChild) else ()
            for key in request.keys if isinstance(request, AwaitGroup) else keys:
                self._push(self._later.pop((K.CHILD_OUTCOME, key), deque()), None)

    def _push(self, entries: deque[Entry], command: Command | None) -> None:
        if entries:
            heapq.heappush(self._ready, (entries[0].seq, entries, command))

    async def _try_next(self) -> None:
        """Keep the oldest entry that is ready, if it fits. Otherwise the rest of its command isn't kept either."""
        _, entries, command = heapq.heappop(self._ready)
        entry = entries.popleft()
        if command is not None and not self._fits(entry, command):
            return
        try:
            await self._take(copies.as_later(entry))
        except NonDeterminism:  # the same id, but other arguments
            return
        self._kept.append(entry)
        self._push(entries, command)

    def _fits(self, entry: Entry, command: Command) -> bool:
        """Return whether the entry is for this command. The replay itself compares types and arguments."""
        request = command.request
        if "input_digest" in entry.form and entry.input_digest != command.digest_input():
            return False
        if entry.kind == K.STEP_FAILED:  # it runs again, unless the function has lost interest
            return command.future.done() and not command.ended
        if entry.kind == K.MESSAGE_CONSUMED:
            message = entry.read(p.MessageConsumed)
            name, key = message["name"], message["key"]
            is_wanted = isinstance(request, AwaitMessage) and name in request.types and request.key in (None, key)
            return command.open and is_wanted and (name != DECISION or key in self._asked)
        if entry.kind == K.CHILD_STARTED:
            return command.started_seq is not None  # so its input was compared
        return command.open if isinstance(request, Sleep) else not command.ended

    async def _take(self, entry: Entry) -> None:
        await self._apply(entry.event)
        if entry.has_companion and (asked := self._log[entry.seq - 2]).kind == K.EXECUTION_APPROVAL_REQUESTED:
            self._asked.add(asked.read(p.ApprovalRequested)["key"])

    async def _apply(self, event: Event) -> None:
        await in_callback(partial(self._instance.apply, await self._values.read_event(event)))

    async def _has_kept_defaults(self, entry: Entry) -> bool:
        """Return whether the entry has defaults for a value that is kept. Their paths begin with its command's id."""
        defaults: payloads.StepCompleted = (await self._values.read_event(entry.event)).payload.parse()
        commands = self._instance.commands.by_id
        origins = {path[:end] for path in defaults["result"] for end, char in enumerate(path) if char == "."}
        return "input" in origins or any(commands[id].ended for id in origins if id in commands)


def _may_keep(entry: Entry, withheld: Collection[str | None]) -> bool:
    """Return False for failed attempts, deadlines, timeouts, and the ends of the `withheld` commands."""
    if entry.is_end:
        return not entry.is_timeout and entry.command not in withheld
    return entry.kind == K.STEP_STARTED and entry.type != SLEEP
