"""An operator's result for a step that was undone, or whose undo was dismissed.

It may stand for a second payment, which a failure must refund, or only let the run go on without one. The value can't
tell which: two payments may both return None, and a codec may store one value in two ways. So the operator must say it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from loom.errors import Invalid
from loom.kernel.calls import NewResult, Rerun
from loom.kernel.model.debts import Book
from loom.kernel.model.events import EventKind as K
from loom.kernel.reruns.debts import list_maybe_undone
from loom.kernel.reruns.entries import Entry
from loom.kernel.reruns.undos import pair_undos
from loom.kernel.text.commands import quote_for_any_shell
from loom.value_classes import value_class


@value_class
class Meanings:
    """The steps whose result stands for a new effect, and the undone steps whose result stands for none.

    `call` lacks the answers that have said so. Otherwise a later step would pass for the reversal, and run again.
    """

    call: Rerun
    done_anew: set[str]
    still_undone: set[str]


def read_meanings(
    call: Rerun, log: Sequence[Entry], book: Book, results: Mapping[str, NewResult], *, is_owner: bool
) -> Meanings:
    """Return what the results stand for. Raises Invalid if the call doesn't say that for an undone step."""
    steps = pair_undos(log)
    undone = {steps[entry.command] for entry in log if entry.kind == K.STEP_COMPLETED and entry.command in steps}
    undone |= list_maybe_undone(book)
    done_anew = set()
    still_undone = set()
    answers = set()
    for step, result in results.items():
        # If several calls have the step's name, an answer with that name may be meant for the others.
        words = {step, result.step}
        is_new = not words.isdisjoint(call.undone)
        is_old = not words.isdisjoint(call.keep_names)
        if is_new:
            done_anew.add(step)
        if step not in undone:
            continue
        answers |= words
        if not is_owner and not is_new:  # such a fork never undoes the steps that it has copied
            continue
        if is_new == is_old:
            word = quote_for_any_shell(result.step)
            raise Invalid(
                f"{result.step} was undone or its undo was dismissed, so say what your result stands for. If you have "
                f"done the step again by hand, add --undone {word}, and a failure will undo it. If you haven't, add "
                f"--keep {word}, and nothing will undo it"
            )
        if is_old:
            still_undone.add(step)
    call = replace(
        call,
        undone=tuple(word for word in call.undone if word not in answers),
        reversals=tuple(each for each in call.reversals if each.step not in answers),
    )
    return Meanings(call=call, done_anew=done_anew, still_undone=still_undone)
