"""The data that a rerun inherits: the old run's outcomes and idempotency keys, and the operator's answers."""

from __future__ import annotations

import shlex
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

from loom.ids import Sequence
from loom.kernel.model import payloads as p
from loom.kernel.model.blocks import BlockCode, read_code
from loom.kernel.model.command_ids import branch_in, iterate_branches, name_in
from loom.kernel.model.debts import DebtState
from loom.kernel.model.events import Event
from loom.kernel.model.parks import Operator
from loom.kernel.store.digests import digest_of_text
from loom.kernel.store.result_cache import Item, read_items
from loom.kernel.text.tallies import NEW_WORK
from loom.worker.commands.commands import BeginChild, Command, RunStep, SendMessage
from loom.worker.commands.debts import Debts
from loom.worker.replay.old_undos import OldUndos

if TYPE_CHECKING:
    from loom.worker.replay.new_undos import NewUndos

_Likeness = tuple[str, str | None, str | None]  # a name, a digest of arguments, and a branch or None for any

AFTER_FAILURE = "has completed in the old run, but may depend on what the rerun changes"
UNDO_BEGUN = "may have been reversed, because its undo has begun but not ended"
BY_HAND = "has completed in the old run, and may already have reversed the step that it would now undo"
OLD_CLEANUP = "may have had its effect in the old run, and with that key wouldn't reverse the work that ran anew"
OTHER_ARGUMENTS = "has other arguments than in the old run"
SETTLED = "may have been reversed, because its debt was dismissed or went to another run"
NEW_KEY = f"{OTHER_ARGUMENTS}, where it got no result but may have had its effect"
HIDDEN_ARGUMENTS = "has completed in the old run, but the workflow has changed and a closure hides its arguments"
OTHER_PLACE = "has completed in the old run with the same arguments, but in another place"


class Question(Exception):
    """The run has reached a command about which an operator must decide. The workflow function never sees this."""

    def __init__(self, command: Command, problem: str, code: BlockCode) -> None:
        flag = shlex.quote(name_in(command.id))
        is_about_key = code in (BlockCode.KEY, BlockCode.KEY_OF_OTHER_CALL)
        keep, repeat = ("idempotency key", "get a new one") if is_about_key else ("outcome", "run it again")
        advice = f"resume with --keep {flag} to use the old {keep}, or with --repeat {flag} to {repeat}"
        if problem is NEW_WORK:
            advice = f"resume with --repeat {flag} to run it for such items, or put the change under ctx.patched"
        super().__init__(f"{command.label} {problem}: {advice}")
        self.command = command.id
        self.code = code


class ResultCache:
    """Matches the commands of a rerun with those of the old run. The log says which items are used up.

    `stopped`: the children that the copied log has started, and that wait for their own reruns, by key.
    `options`: the members of `OldChild` that pass the operator's wishes on to these reruns.
    """

    def __init__(self, debts: Debts, old_undos: OldUndos) -> None:
        self._debts = debts
        self._old_undos = old_undos
        self.stopped: dict[str, Item] = {}
        self.options: dict[str, Any] = {}
        self.seqs: dict[str, Sequence] = {}  # by item: its event
        self._unused: dict[str, Item] = {}
        self._alike: dict[_Likeness, dict[str, Item]] = defaultdict(dict)
        self._counts: Counter[str] = Counter()  # of the items, by name
        self._call_counts: Counter[_Likeness] = Counter()
        self._is_used = False  # the old run has left an outcome, a key or a finished item
        self._same_tasks: set[str] = set()  # branches that have made a call of the old run in its place
        self._is_patched = False
        self._asking: set[str] = set()  # names
        self._shifted: set[str] = set()  # names whose calls have come with other arguments
        self._keys: dict[str, tuple[str, str | None]] = {}  # by command: the digest and the key
        self._keys_alike: dict[tuple[str, str], dict[str, None]] = defaultdict(dict)  # their ids, by name and digest
        self._owners: dict[str, str] = {}  # by key: its id in `_keys`
        self._unsure: set[str | None] = set()  # keys, as in EXECUTION_RERUN
        self._settled: set[str | None] = set()
        self._undone: set[str] = set()  # commands
        self._finished: dict[str, list[str]] = {}  # by branch: the items that had a result, as in EXECUTION_RERUN
        self._keeps: dict[str, bool] = {}  # the answers, by name
        self._warned: set[str] = set()  # names whose last question was about other arguments
        self._may_be_added: str | None = None  # the name in the open question, if that is about other arguments
        self._added: set[str] = set()  # names whose calls with other arguments run, whatever the other answers are

    @cached_property
    def _undos(self) -> NewUndos:
        from loom.worker.replay.new_undos import NewUndos

        return NewUndos(self._debts, self._old_undos)

    # Apply events.

    def add_items(self, event: Event) -> None:
        """Note the items of an EXECUTION_KEPT."""
        for item in read_items(event.payload):
            self.seqs[item.id] = event.seq
            if item.child is not None and item.child.is_started:
                self.stopped[item.id] = item
                continue
            self._unused[item.id] = item
            self._counts[item.name] += 1
            self._asking.update([item.name] if item.asks else ())
            for likeness in _list_likenesses(item):
                self._alike[likeness][item.id] = item
                self._call_counts[likeness] += 1

    def apply_rerun(self, payload: p.ExecutionRerun) -> None:
        """Note the keys and the answers of this run's own EXECUTION_RERUN."""
        for id, (digest, key) in payload["keys"].items():
            self._keys[id], self._owners[key] = (digest, key), id
            self._keys_alike[name_in(id), digest][id] = None
        self._undone = {*payload.get("undone", ())}
        self._unsure, self._settled = {*payload.get("unsure", ())}, {*payload.get("settled", ())}
        for id in payload.get("finished", ()):
            self._finished.setdefault(branch_in(id), []).append(id)
        self._is_used = bool(self.seqs or self._keys or self._finished)
        if payload.get("undo"):  # it only has the cache to pass it on to a later rerun
            self._is_used = False
            self.stopped.clear()
        self.apply_answers(payload)
        if "keep" in payload:
            names = {"keep_names": tuple(payload["keep"]), "repeat_names": tuple(payload["repeat"])}
            self.options = {"new_keys": payload["new_keys"], **names}

    def apply_patch(self) -> None:
        """Note an EXECUTION_PATCHED. A patch of this run may have moved the calls."""
        self._is_patched = self._is_used

    def apply_question(self, question: Operator) -> None:
        """Note a park with a question."""
        code, name = read_code(question), name_in(question.at or "")
        if code in (BlockCode.OUTCOME_OF_OTHER_CALL, BlockCode.KEY_OF_OTHER_CALL):
            self._warned.add(name)
        is_narrow = code == BlockCode.OUTCOME_OF_OTHER_CALL and self._debts.kept.rules.narrows_repeats
        self._may_be_added = name if is_narrow and name not in self._added else None

    def apply_answers(self, payload: p.Answers) -> None:
        """Note the answers of a rerun or a resume. A later answer replaces an earlier answer.

        A call with other arguments may be new, and the old calls may still follow. So the answer to run the new call
        doesn't apply to the old calls.
        """
        answers = dict.fromkeys(payload.get("keep", ()), True) | dict.fromkeys(payload.get("repeat", ()), False)
        if (name := self._may_be_added) and answers.get(name) is False:
            self._added.add(name)
            del answers[name]
        self._keeps |= answers

    def apply_dismissals(self, changes: Iterable[p.DebtChange]) -> None:
        """Note the old run's doubts that an operator dismisses during this run.

        The operator may have reversed the effect, so only a later answer gives a step the old key.
        """
        for change in changes:
            if change["state"] == DebtState.DISMISSED and (id := self._owners.get(change["step"])):
                self._settled.add(change["step"])
                self._keeps.pop(name_in(id), None)

    def apply_start(self, command: Command, payload: p.StepStarted) -> None:
        """Note a STEP_STARTED."""
        if not self._is_used:
            return
        command.input_digest = payload.get("input_digest", command.digest)
        self._locate_own(command)
        if command.has_undo and "key" not in payload:
            self._undos.of_new_work.add(command.id)
        if "key" in payload and not isinstance(command.request, BeginChild):
            self._drop_key(self._owners.get(payload["key"]))
        if item := self._unused.get(payload.get("kept", "")):
            self._use(command, item)

    def apply_child(self, command: Command, payload: p.ChildStarted) -> None:
        """Note a CHILD_STARTED."""
        if self._is_used:
            self._locate_own(command)
            if item := self._unused.get(payload.get("kept", "")):
                self._use(command, item)

    def apply_child_rerun(self, event: Event) -> None:
        """Note an EXECUTION_CHILD_RERUN."""
        payload: p.ChildStarted = event.payload.parse()
        self.stopped.pop(payload["key"], None)

    # Decide.

    def choose(self, commands: Iterable[Command]) -> None:
        """Give each command that is about to start its old outcome or its old key. Raises Question."""
        for command in commands if self._is_used else ():
            is_new = command.started_seq is None and isinstance(command.request, RunStep | SendMessage)
            if command.kept is None and (is_new or isinstance(command.request, BeginChild)):
                (self._choose_for_undo if command.is_undo else self._choose)(command)

    def _choose_for_undo(self, command: Command) -> None:
        """Choose an undo's outcome. Ask if the old run has called the undo's function as an ordinary step."""
        assert isinstance(command.request, RunStep)
        undo, name = command.request, command.request.step.name
        if name not in self._asking or undo.undoes in self._undos.of_new_work:
            return self._choose(command)
        if name not in self._keeps:
            raise Question(replace(command, id=command.id.replace("undo ", "", 1)), BY_HAND, BlockCode.OUTCOME)
        if self._keeps[name] and (item := self._undos.locate_item(undo, self._unused.values())):
            self._use(command, item)

    def _choose(self, command: Command) -> None:
        name, branch, own = name_in(command.id), branch_in(command.id), self._locate_own(command)
        is_same = own is not None and own.digest == command.digest_input()
        key_id = None if is_same else self._locate_key(command)
        twin = self._locate_twin(command, branch)
        has_failed = key_id is not None or (own is not None and is_same and own.status in ("failed", "cancelled"))
        if has_failed and not (own and own.is_handled) and (later := self._locate_later_success(command, branch)):
            self._ask(command, later, AFTER_FAILURE)
        elif own is not None and is_same:
            may_differ = (self._is_patched or bool(self._shifted)) and self._counts[name] > 1
            problem = HIDDEN_ARGUMENTS if may_differ and command.hides_arguments else None
            self._ask(command, own, AFTER_FAILURE if own.asks else problem)
        elif key_id is not None:
            pass
        elif twin is not None:
            is_sure = name in self._shifted and not (_is_of_agent(command) or self._is_ambiguous(command))
            self._ask(command, twin, AFTER_FAILURE if twin.asks else None if is_sure else OTHER_PLACE)
        elif name in self._added:
            pass
        elif own is not None:
            self._ask_about_arguments(command, own)
        elif name in self._asking and command.id not in self._undone:
            self._ask(command, None, AFTER_FAILURE)
        if command.kept is None and self._is_of_finished(branch, is_known=bool(key_id or self._counts[name])):
            self._ask_about_new_work(command)
        if command.kept is None and (key_id := self._choose_key(command, key_id)):
            command.key = self._keys[key_id][1]
            self._drop_key(key_id)

    def _choose_key(self, command: Command, alike: str | None) -> str | None:
        """Return the id of the key that the command gets, or None for a new key. `alike` has the same arguments.

        With other arguments, the key in the command's place may be another call's. So only a warned operator keeps it.
        """
        id, name = alike or command.id, name_in(command.id)
        key = self._keys.get(id, (None, None))[1]
        if command.key is None and alike and self._may_reverse_new_work(command, key):
            if name not in self._keeps:
                raise Question(command, OLD_CLEANUP, BlockCode.KEY)
            return alike if self._keeps[name] else None
        if command.key is not None or (key not in self._settled and (alike or key not in self._unsure)):
            return alike
        keeps = self._keeps.get(name)
        if keeps is None or (keeps and not alike and name not in self._warned):
            problem = f"{NEW_KEY}, and {SETTLED}" if key in self._settled else NEW_KEY
            raise Question(
                command, SETTLED if alike else problem, BlockCode.KEY if alike else BlockCode.KEY_OF_OTHER_CALL
            )
        return id if keeps else None

    def _may_reverse_new_work(self, command: Command, key: str | None) -> bool:
        """Return whether the command is a cleanup whose old key may be spent, although undone work runs again.

        With its old key, a hand-written refund would count as a duplicate and leave the new charge in place.
        """
        is_cleanup = command.is_of_handler or command.is_cleanup
        return is_cleanup and bool(self._undone) and key in self._unsure and self._debts.kept.rules.keeps_doubts

    def _ask(self, command: Command, item: Item | None, problem: str | None) -> None:
        """Take the item if there is no problem, or if the operator has answered "keep".

        Raises Question if a problem has no answer yet. Without an item the command runs.
        """
        problem = OTHER_ARGUMENTS if item and _has_other_meaning(command, item) else problem
        keeps = problem is None or self._keeps.get(name_in(command.id))
        if keeps is None:
            problem = SETTLED if item and item.is_settled else problem
            problem = UNDO_BEGUN if item and item.is_undoing else problem or ""
            code = BlockCode.OUTCOME_OF_OTHER_CALL if problem is OTHER_ARGUMENTS else BlockCode.OUTCOME
            raise Question(command, problem, code)
        if keeps and item is not None:
            self._use(command, item)

    def _ask_about_arguments(self, command: Command, item: Item) -> None:
        """Ask whether to keep the outcome of a call that had other arguments.

        Among several calls, or in an agent, the outcome may belong to another call. Then "keep" only counts after the
        operator was warned.
        """
        may_be_other = _is_of_agent(command) or self._counts[item.name] > 1
        if self._keeps.get(item.name) and may_be_other and item.name not in self._warned:
            raise Question(command, OTHER_ARGUMENTS, BlockCode.OUTCOME_OF_OTHER_CALL)
        self._ask(command, item, OTHER_ARGUMENTS)

    def _ask_about_new_work(self, command: Command) -> None:
        """Raise Question before a finished item makes a new call, unless the operator has answered.

        A finished item has no outcome of this command, so `keep` only answers a question about other calls.
        """
        name = name_in(command.id)
        is_answered = self.repeats(command) or self.adds(command) or (name in self._asking and name in self._keeps)
        if not (is_answered or command.is_undo or command.id in self._undone):
            raise Question(command, NEW_WORK, BlockCode.OUTCOME)

    def repeats(self, command: Command) -> bool:
        """Return whether the operator wants this command to run again."""
        return self._keeps.get(name_in(command.id)) is False

    def adds(self, command: Command) -> bool:
        """Return whether the operator has only allowed calls of this name that have new arguments."""
        return (name := name_in(command.id)) in self._added and name not in self._keeps

    # Find.

    def _is_of_finished(self, branch: str, *, is_known: bool) -> bool:
        """Return whether a call may belong to a finished item. `is_known`: the old run has such a step.

        An item that is only a step has no branch. An unknown step may replace a step whose outcome is still unused.
        """
        around = {each: self._finished[each] for each in iterate_branches(branch) if each in self._finished}
        steps = (self._unused.get(id) for ids in around.values() for id in ids)
        is_replacement = not is_known and any(step and not step.asks for step in steps)
        return is_replacement or any(each in ids for each, ids in around.items())

    def _locate_own(self, command: Command) -> Item | None:
        """Return the unused item at the command's place. Note if the old run had other arguments there."""
        request = command.request
        item = self._unused.get(request.key if isinstance(request, BeginChild) else command.id)
        item = item if item is not None and (item.type, item.name) == (request.TYPE, name_in(command.id)) else None
        digest = item.digest if item is not None else self._keys.get(command.id, (None,))[0]
        if digest == command.digest_input():
            self._same_tasks.add(branch_in(command.id))
        elif digest is not None:
            self._shifted.add(name_in(command.id))
        return item

    def _locate_key(self, command: Command) -> str | None:
        """Return the id under which the old run has started this call. New code may have moved it."""
        alike = self._keys_alike.get((name_in(command.id), command.digest_input()), {})
        if command.id in alike or self._keys.get(command.id, (None,))[0] == command.digest:  # it had no input digest
            return command.id
        return None if command.hides_arguments else next(iter(alike), None)

    def _locate_twin(self, command: Command, branch: str) -> Item | None:
        """Return an unused item with the same arguments, or None.

        A task that only continues after its old failure doesn't take the item of another task.
        """
        name = name_in(command.id)
        arguments = _digest_arguments(command)
        is_unique = name in self._shifted and self._call_counts[name, arguments, None] == 1
        if self._is_ambiguous(command) and not is_unique:
            return None
        if twin := next(iter(self._alike.get((name, arguments, branch), {}).values()), None):
            return twin
        twin = next(iter(self._alike.get((name, arguments, None), {}).values()), None)
        return twin if twin and (twin.asks or name in self._shifted or branch not in self._same_tasks) else None

    def _is_ambiguous(self, command: Command) -> bool:
        """Return whether a closure may make another call of the old run look like this one."""
        return command.hides_arguments and self._counts[name_in(command.id)] > 1 and not _is_of_agent(command)

    def _locate_later_success(self, command: Command, branch: str) -> Item | None:
        """Return the outcome that the task got when it made the same call again, after this one had failed."""
        name = name_in(command.id)
        if name not in self._asking or command.hides_arguments:
            return None
        alike = self._alike.get((name, _digest_arguments(command), branch), {}).values()
        return next((item for item in alike if item.asks and item.status == "completed"), None)

    def _use(self, command: Command, item: Item) -> None:
        """Give the command the item's outcome and key.

        If the arguments differ, the item stays available, because the call with the item's own arguments may still
        come.
        """
        command.kept, command.key = item, item.key
        likenesses = _list_likenesses(item)
        is_same = command.digest_input() == item.digest or (item.name, _digest_arguments(command), None) in likenesses
        if is_same or command.is_undo:
            del self._unused[item.id]
            for likeness in likenesses:
                del self._alike[likeness][item.id]

    def _drop_key(self, id: str | None) -> None:
        if id in self._keys:
            del self._keys_alike[name_in(id), self._keys.pop(id)[0]][id]


def _has_other_meaning(command: Command, item: Item) -> bool:
    """Return whether the same arguments now reach other parameters, as they would in the step's undo."""
    if not item.arguments or command.fingerprint is None or command.digest != item.digest:
        return False
    return command.fingerprint.list_differences(item.digest, item.arguments) is not None


def _is_of_agent(command: Command) -> bool:
    """Return whether the command calls a model or a tool. Such a digest lacks context, such as the customer."""
    part = command.request.step._part if isinstance(command.request, RunStep) else None
    return part is not None and part.kind != "chore"


def _list_likenesses(item: Item) -> tuple[_Likeness, ...]:
    """Return the item's lookup keys: one for its own branch, and one for any branch.

    A child uses the digest of its input alone, because the digest of its command also covers its place.
    """
    arguments = item.digest if item.child is None else item.child.input_digest
    return (item.name, arguments, item.branch), (item.name, arguments, None)


def _digest_arguments(command: Command) -> str:
    request = command.request
    if not isinstance(request, BeginChild):
        return command.digest_input()
    return request.input_digest or digest_of_text(request.input.json)
