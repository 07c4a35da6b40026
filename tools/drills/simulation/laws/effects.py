"""Laws about effects: none happens twice, and a workflow gets the results of its own."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from loom.kernel.model.events import EventKind
from tools.drills.simulation.ledger import Answered, Attempt, Committed, Ledger, Recorded, Reran, family_of
from tools.drills.simulation.trials import Trial


def never_twice(trial: Trial) -> Iterator[str]:
    """No effect with a recorded result happens again, unless the operator has named it."""
    for earlier, attempt, is_recorded in _pair_attempts(trial.ledger):
        if is_recorded:
            yield f"{attempt.name} {attempt.what} ran again, although it had a result from {earlier.key}"


def attempts_share_their_key(trial: Trial) -> Iterator[str]:
    """All attempts at one effect have the same idempotency key, unless the operator has asked for another."""
    for earlier, attempt, is_recorded in _pair_attempts(trial.ledger):
        if not is_recorded and attempt.key != earlier.key:
            yield f"{attempt.name} {attempt.what} had the key {earlier.key}, and then {attempt.key}"


def effects_have_their_own_key(trial: Trial) -> Iterator[str]:
    """No two effects have the same key, because the service would drop the second."""
    firsts: dict[str, Attempt] = {}
    for attempt in trial.ledger.select(Attempt):
        if (first := firsts.setdefault(attempt.key, attempt)).what != attempt.what:
            yield f"{first.what} and {attempt.what} both have the key {attempt.key}"


def results_are_their_own(trial: Trial) -> Iterator[str]:
    """A workflow gets the result of the effect that it has asked for, unless the operator has given it another."""
    kept = {(family_of(each.execution_id), each.name) for each in trial.ledger.select(Answered) if not each.repeat}
    for run in trial.ledger.runs.values():
        for what, (result, name) in run.diary.results.items():
            if result != what and not result.startswith((f"{what} ", "replaced")) and (run.family, name) not in kept:
                yield f"{run.id} asked for {what}, and got the result of {result}"


def commits_are_results(trial: Trial) -> Iterator[str]:
    """A step commits its transaction once at most. Its run doesn't end without that result, unless it is cut short."""
    keys: set[str] = set()
    for commit in trial.ledger.select(Committed):
        attempt, run = commit.attempt, commit.run
        if attempt.key in keys:
            yield f"{attempt.name} {attempt.what} has committed twice with the key {attempt.key}"
        keys.add(attempt.key)
        if run.head.ended and not run.was_cut_short and attempt.what not in run.read_results():
            yield f"{attempt.name} {attempt.what} has committed, but {run.id} has ended without its result"


LAWS = (never_twice, attempts_share_their_key, effects_have_their_own_key, results_are_their_own, commits_are_results)


def _pair_attempts(ledger: Ledger) -> Iterator[tuple[Attempt, Attempt, bool]]:
    """Yield each attempt with the one before it at the same effect, and whether that one has a recorded result."""
    book = _Book()
    for entry in ledger.entries:
        match entry:
            case Attempt() if book.counts(entry.execution_id):
                if entry.effect in book.last:
                    yield book.last[entry.effect], entry, entry.effect in book.recorded
                book.note_attempt(entry)
            case Recorded(is_result=True) if book.counts(entry.run.id):
                book.track_result(entry.effect)
            case Reran(is_fork=False):
                book.track_rerun(entry)
            case Answered(repeat=True):
                book.note_repeat(entry)


class _Book:
    """The last attempt at each effect. It forgets an effect that was undone, or that the operator wants again."""

    def __init__(self) -> None:
        self.last: dict[tuple[str, str], Attempt] = {}
        self.recorded: set[tuple[str, str]] = set()
        self._replaced: tuple[str, ...] = ()
        self._with_new_keys: set[str] = set()  # the families for which the operator has asked for them

    def counts(self, execution_id: str) -> bool:
        """Return False for a child that the operator has replaced, and for its descendants."""
        return not execution_id.startswith(self._replaced)

    def note_attempt(self, attempt: Attempt) -> None:
        if attempt.effect not in self.last:
            self._forget(lambda each: each.effect == (attempt.effect[0], f"{attempt.what}/undo"))
        self.last[attempt.effect] = attempt
        self.recorded.discard(attempt.effect)
        if attempt.name == "send note":  # the store records a message at once
            self.recorded.add(attempt.effect)

    def track_result(self, effect: tuple[str, str]) -> None:
        self.recorded.add(effect)
        if effect in self.last:
            self._forget(lambda each: each.receipt == self.last.get(effect, each).undoes)

    def track_rerun(self, rerun: Reran) -> None:
        """The operator names all that the preview lists behind a cut of his own, or as undone."""
        if rerun.call and rerun.call.undone:
            undone = {effect.label for effect in rerun.preview.undone}
            self._forget(lambda each: each.execution_id == rerun.old.id and each.what in undone)
        if rerun.is_explicit:
            listed = {effect.id for effect in (*rerun.preview.again, *rerun.preview.behind)}
            whats = {effect.label for effect in (*rerun.preview.again, *rerun.preview.behind)}
            self._replaced += tuple(child for key, child in rerun.old.read_children().items() if key in listed)
            self._forget(lambda each: not self.counts(each.execution_id))
            self._forget(
                lambda each: each.execution_id == rerun.old.id and (each.what in whats or each.name == "send note")
            )
        if rerun.call and rerun.call.new_keys:
            self._with_new_keys.add(rerun.old.family)
        is_inherited = [*rerun.new.read(EventKind.EXECUTION_RERUN)][-1].get("new_keys")
        if rerun.old.family in self._with_new_keys and (is_inherited or (rerun.call and rerun.call.new_keys)):
            ends = (form["type"] for form in rerun.old.read(EventKind.STEP_COMPLETED))
            starts = (form["type"] for form in rerun.old.read(EventKind.STEP_STARTED))
            unheard = "send note" if [*starts].count("send") > [*ends].count("send") else None
            self._forget(
                lambda each: (
                    each.execution_id == rerun.old.id and (each.effect not in self.recorded or each.name == unheard)
                )
            )

    def note_repeat(self, answer: Answered) -> None:
        """An answer also counts for the children that are rerun with their parent. Theirs is the name `order`."""
        below = f"{answer.execution_id}~c"
        self._forget(lambda each: each.execution_id.startswith(answer.execution_id) and each.name == answer.name)
        self._forget(lambda each: each.execution_id.startswith(below) and answer.name == "order")

    def _forget(self, fits: Callable[[Attempt], bool]) -> None:
        self.last = {effect: attempt for effect, attempt in self.last.items() if not fits(attempt)}
