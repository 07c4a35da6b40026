"""Undo runs: reruns that get the whole log, and only run the undos that the old run owes.

Such a run begins like one whose cancel deadline has passed, so its workflow function stops where the old log ends.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import fields, replace

from loom.errors import IllegalTransition, Invalid
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model import payloads as p
from loom.kernel.model.command_ids import name_in
from loom.kernel.model.debts import FINAL_STEPS, Book, has_expired, read_time
from loom.kernel.model.debts import DebtState as S
from loom.kernel.model.events import TERMINAL_KINDS
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import encode
from loom.kernel.reruns.copies import Selection
from loom.kernel.reruns.entries import NAMES_SHOWN, Entry
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.store.digests import chain_id, read_undo_id, undo_id
from loom.kernel.store.view import View

SUCCEEDED = (Status.COMPLETED, Status.CONTINUED)
NOTHING_DUE = "the listed work has left nothing to undo, so the new run only clears its doubts"

_DUE = (S.BEGUN, S.OWED, S.STRANDED, S.UNRECEIVED)
_IF_NAMED = (*_DUE, S.KEPT, S.DOUBT)
OF_RERUNS = (
    "start_at",
    "new_id",
    "results",
    "new_keys",
    "keep",
    "keep_children",
    "keep_names",
    "repeat_names",
    "undone",
    "guarded",
)
_NOT_COPIED = (K.EXECUTION_CANCEL_REQUESTED, K.EXECUTION_DEBOUNCED, "")  # the last is of a routed step's child


def choose_id(call: c.Rerun, old: Head | None) -> c.Rerun:
    """Return the call with an id of its own, if a successor or a result keeps the old one. Raises Invalid."""
    for field in fields(call):
        if field.name in OF_RERUNS and getattr(call, field.name) != field.default:
            raise Invalid(f"`undo` only runs the owed undos, so it can't have `{field.name}`: leave one of them out")
    if old is None or old.rerun_as is not None:  # the call is a retry, or will be rejected
        return call
    if old.is_renamed or old.status in SUCCEEDED:
        return replace(call, new_id=undo_id(old.ref))
    return call


def why_not_undoable(head: Head, *, has_names: bool = False) -> str | None:
    """Return why this run has no use for an undo run, without the subject of the sentence, or None."""
    if not head.keeps_debts:
        return "began before Loom recorded debts: cancel it to run its undos, after a rerun if it has ended"
    if head.debts is None:
        reason = f", because a rerun has taken over: see {chain_id(head.ref)}" if head.rerun_as else ""
        return f"owes nothing{reason}"
    if not head.ended and head.display_status != "blocked":
        return f"is {head.display_status}: cancel it, which runs its undos, or wait until it has ended"
    if not any(getattr(head.debts, state) for state in (_IF_NAMED if has_names else _DUE)):
        if head.debts.kept:
            return "only has kept payments, which may be right: name each one to reverse with --step, or dismiss them"
        return "has no result that an undo could reverse: settle its doubts by hand, and dismiss them"
    if head.unknown_tail:
        return "has an event from a newer server: upgrade this one"
    return "has no queue, so no worker would run its undos" if head.queue is None or head.unfenced else None


def why_risky(old: Head) -> str | None:
    """Return why the undos need `force`, or None."""
    if old.ended and old.successor is not None:
        return f"a later run has the id {chain_id(old.ref)}, and an undo may reverse what that run has done"
    return None


def why_used_again(view: View, old: Head) -> str | None:
    """Return why a kept payment that this undo run has taken over may have paid for work since, or None."""
    incarnation = read_undo_id(old.ref)
    if incarnation is None:
        return None
    original = view.head_of(incarnation)
    if original is None or original.rerun_as is None:
        return None
    return f"{chain_id(original.ref)} was rerun since, and the rerun may have used the payment"


def check_forced(old: Head, call: c.Rerun, risk: str | None) -> None:
    """Raise IllegalTransition for a risk that the operator hasn't accepted."""
    if risk and not call.force and not call.dry_run:
        raise IllegalTransition(f"{risk}: check that, and add --force", execution_id=old.execution_id)


def check_has_work(old: Head, log: Sequence[Entry]) -> None:
    """Raise IllegalTransition for the undo run of a run that has succeeded. Its rerun would do all that again."""
    if any(entry.is_undo_run and entry.read(p.ExecutionRerun).get("succeeded") for entry in log):
        raise IllegalTransition(
            f"{old.execution_id} has only run the undos of an execution that succeeded, so it has nothing to rerun",
            execution_id=old.execution_id,
        )


def select(log: Sequence[Entry]) -> Selection:
    """Return the events before the end, without the open park. Steps without an end get all their attempts again."""
    ended = {entry.command for entry in log if entry.is_end}
    answered = {entry.event.answers_park for entry in log if entry.kind == K.EXECUTION_RESUMED}
    copied = []
    for entry in log:
        if entry.kind in TERMINAL_KINDS:
            break
        is_open = entry.kind == K.EXECUTION_SUSPENDED and entry.seq not in answered
        is_retry = entry.kind == K.STEP_RETRIED and entry.command not in ended
        if not is_open and not is_retry and entry.kind not in _NOT_COPIED:
            copied.append(entry)
    return Selection(copied, [])


def choose_steps(call: c.Rerun, book: Book, log: Sequence[Entry], now: Instant) -> set[str]:
    """Return the ids of the steps to undo. Raises IllegalTransition if all are too old, Invalid for a wrong name."""
    spent = {entry.command for entry in log if entry.kind == K.EXECUTION_STEP_BEGUN}  # these never repeat
    possible: Book = {}
    for step, debt in book.items():
        if _lacks_result(debt) and step in spent:  # only a second effect could bring the result that the undo needs
            continue
        if debt["state"] == S.DOUBT and debt.get("error") == FINAL_STEPS:  # the child will never have a result
            continue
        if debt["state"] in _IF_NAMED and "undo" in debt:
            possible[step] = debt
    if call.steps:
        return {step for name in call.steps for step in _find_named(possible, name)}
    due = {step for step, debt in possible.items() if debt["state"] in _DUE}
    old = {step for step in due if _is_too_old(possible[step], now)}
    if old and old == due:
        id = call.execution_id
        raise IllegalTransition(f"{id} has no result that an undo could reverse: {_explain_old(old)}", execution_id=id)
    return due - old


def _find_named(possible: Book, name: str) -> list[str]:
    """A name that fits several kept payments could refund a whole subscription."""
    found = [step for step, debt in possible.items() if name in (step, debt.get("name"))]
    if not found:
        raise Invalid(f"no debt that an undo could reverse has the step {name}: choose from {_join_ids(possible)}")
    kept = [step for step in found if possible[step]["state"] == S.KEPT]
    if len(kept) > 1:
        raise Invalid(f"{len(kept)} kept payments have the name {name}: name each by its id, from {_join_ids(kept)}")
    return found


def _lacks_result(debt: p.DebtChange) -> bool:
    return debt["state"] in (S.BEGUN, S.DOUBT)


def _is_too_old(debt: p.DebtChange, now: Instant) -> bool:
    return _lacks_result(debt) and "undo" in debt and has_expired(read_time(debt.get("since")), now)


def _explain_old(steps: Collection[str]) -> str:
    return (
        "a step without a result only runs again after 23 hours if you name it with --step, because its service may "
        f"have forgotten the key: {_join_ids(sorted(steps))}"
    )


def _join_ids(steps: Collection[str]) -> str:
    return (", ".join([*steps][:NAMES_SHOWN]) or "none") + (", …" if len(steps) > NAMES_SHOWN else "")


def list_undos(book: Book, log: Sequence[Entry], chosen: Collection[str]) -> tuple[c.PastEffect, ...]:
    """Return the steps that the new run undoes, the newest first. One of several calls has its label or its id."""
    starts = [entry for entry in log if entry.kind == K.STEP_STARTED]
    children = {entry.command for entry in starts if entry.type == "child"}
    counts = Counter(entry.name for entry in starts)
    labels = {
        each.command: each.read(p.StepStarted).get("label", each.command) for each in starts if counts[each.name] > 1
    }
    undos = []
    for step, debt in reversed(book.items()):
        if step not in chosen:
            continue
        effect = c.PastEffect(
            id=step,
            type="child" if step in children else "step",
            status="unfinished" if _lacks_result(debt) else "completed",
            keeps_key=True,
            name=debt.get("name") or name_in(step),
            label=labels.get(step),
            undo=debt.get("undo"),
        )
        undos.append(effect)
    return tuple(undos)


def list_notes(old: Head, call: c.Rerun, book: Book, chosen: Collection[str], now: Instant) -> Iterator[str]:
    """Yield the further consequences, for a preview."""
    if risk := why_risky(old):
        yield f"{risk}, so this needs --force"
    if not old.ended:
        yield "the blocked run is terminated, and its own cleanups don't run"
    if call.new_id is not None:
        yield f"the undos run as {call.new_id}, and {old.execution_id} stays {old.status}"
    if old.debts and old.debts.stranded:
        yield "an undo stays owed if the code can't rebuild it, so deploy the step with its undo first"
    old_steps = {step for step, debt in book.items() if _is_too_old(debt, now)}
    if named := old_steps.intersection(chosen):
        yield f"the service may have forgotten the key of {_join_ids(sorted(named))}, so a doubt stays listed"
    elif old_steps:
        yield _explain_old(old_steps)
    left = {debt["state"] for step, debt in book.items() if step not in chosen}
    if S.KEPT in left:
        yield "kept payments are only reversed if you name them with --step"
    if call.steps and not left.isdisjoint(_DUE):
        yield "the undos of the other steps stay listed"
    if S.DOUBT in left or S.ABANDONED in left:
        yield "the steps that Loom has given up on stay listed, until you dismiss them"


def cut_short(following: ChangeBuilder) -> None:
    """Give the new run a cancel request without a deadline."""
    request = p.ExecutionCancelRequested(by="undo", reason="an operator has asked for its undos", cut=True)
    seq = following.add(K.EXECUTION_CANCEL_REQUESTED, encode(request))
    following.update_head(cancel_requested_at=following.tx.now, cancel_seq=seq)
