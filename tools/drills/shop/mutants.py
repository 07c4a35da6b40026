"""Faults that lose the shop's money, each with the law that it breaks and a short story that shows it."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial

from loom.kernel.debts import queries
from loom.kernel.model import debts as model
from loom.kernel.reruns import debts, text
from loom.kernel.reruns import rules as reruns
from loom.kernel.rules import again
from loom.worker.commands.cancels import Cancels
from loom.worker.commands.debts import Debts
from loom.worker.commands.kept_payments import KeptPayments
from loom.worker.event_loop import waiting
from loom.worker.event_loop.tasks import CancelCount
from loom.worker.replay.children import settle_child
from loom.worker.run import starter
from loom.worker.run.step_ends import StepEnds
from loom.worker.run.steps import Steps
from loom.worker.run.unwinder import Unwinder
from tests.fixtures.mutants.mutant import always_false, no_op
from tests.fixtures.mutants.patches import Patch, combine, patch_function
from tests.fixtures.mutants.rewriting import rewrite, rewrite_in_place
from tools.drills.shop.stories import (
    DAYS_S,
    Cancel,
    Crash,
    Down,
    Lose,
    Order,
    Refuse,
    Reject,
    Resend,
    Slow,
    Story,
    Terminate,
)


@dataclass(frozen=True)
class Mutant:
    law: str
    story: Story
    swap: Patch


_KEEP_NOTHING = patch_function("why_kept", no_op, KeptPayments)
MUTANTS = {
    "rerun that ignores the old debts": Mutant(
        "books_balance",
        Story((Order(), Lose("mail", 5, when="rest"), Resend(when="rest")), ("order hasty",)),
        patch_function("list_for_new", lambda *_: [], debts.Handover),
    ),
    "refusal that clears a doubt": Mutant(
        "books_balance", Story((Order(), Lose(), Refuse())), patch_function("_keeps_doubt", always_false, StepEnds)
    ),
    "key that never expires": Mutant(
        "books_balance",
        Story((Order(), Crash(down=DAYS_S, when="charge", after=1), Cancel(when="charge", after=5))),
        patch_function("KEY_LIFE_MS", 2**60, model),
    ),
    "doubt that only shows at the end": Mutant(
        "books_balance",
        Story((Order(), Lose(answers=2)), traits=("charge replaced", "order monthly")),
        patch_function("GIVEN_UP_MS", 2**60, queries),
    ),
    "return after a cancel that makes all final": Mutant(
        "books_balance", Story((Order(), Cancel(after=60)), traits=("order quits", "order pause")), _KEEP_NOTHING
    ),
    "lost race that makes all final": Mutant(
        "books_balance", Story((Order(),), traits=("charge doubled",)), _KEEP_NOTHING
    ),
    "silent return after a failure": Mutant(
        "books_balance",
        Story((Order(), Reject()), traits=("order lenient",)),
        patch_function("look_back", no_op, KeptPayments),
    ),
    "child without its undo": Mutant(
        "books_balance",
        Story((Order(), Reject()), traits=("charge child",)),
        partial(rewrite_in_place, settle_child, "debts.apply_result(debt, key)", "debts.end(debt, 'void', key)"),
    ),
    "every payment kept": Mutant(
        "nothing_listed_without_cause",
        Story((Order(),)),
        patch_function("why_kept", lambda *_: "of a fault", KeptPayments),
    ),
    "wait that isn't recorded": Mutant(
        "customers_are_heard",
        Story(
            (Order(items=6), Slow(seconds=20), Crash(when="charge", after=1), Cancel(when="charge", after=1)),
            traits=("order split",),
            places=1,
        ),
        combine(patch_function("track_wait", no_op, Debts), patch_function("count_places", lambda _: 100, Steps)),
    ),
    "step that is begun before it has its permit": Mutant(
        "customers_are_heard",
        Story((Order(items=4), Crash(when="charge"), Cancel(when="charge")), traits=("charge rate", "order split")),
        patch_function("_has_rate", always_false, starter),
    ),
    "undos before the children's end": Mutant(
        "nothing_comes_late",
        Story((Order(), Slow("mail", 45, arrival=True), Reject("check")), traits=("mail started", "mail thread")),
        patch_function("_choose_children", lambda *_: [], Unwinder),
    ),
    "doubt that is never asked about": Mutant(
        "nothing_listed_without_cause",
        Story((Order(), Lose(), Cancel(when="charge")), traits=("order patient",)),
        patch_function("can_repeat", always_false, Steps),
    ),
    "start that joins a dying run": Mutant(
        "customers_are_heard",
        Story((Order(how="again"), Cancel(when="ship"), Order(how="again", after=4))),
        patch_function("add_replacement", lambda old, *_: old.head, again),
    ),
    "undo run that ignores a dismissal": Mutant(
        "previews_are_exact",
        Story(
            (Order(), Reject("mail"), Down("recall", when="recall"), Terminate(when="recall", after=1)),
            settles="single",
        ),
        patch_function("is_left_to_operator", always_false, Debts),
    ),
    "timeout whose cancel still counts": Mutant(
        "customers_are_heard",
        Story((Order(items=3), Slow("ship", 45), Cancel(when="ship")), ("order offers", "ship child"), places=1),
        partial(rewrite, CancelCount, "begin_cleanup", "task.is_cleaning_up", "False"),
    ),
    "timeout that keeps a replaced cancel": Mutant(
        "customers_are_heard",
        Story((Order(),), ("order surveys",)),
        partial(rewrite, waiting, "timeout", "task.cancels.end_timeout(task)", "pass"),
    ),
    "cleanup that only a command begins": Mutant(
        "books_balance",
        Story(
            (Order(items=3), Cancel(when="ship")),
            ("order child", "order hand", "order split", "order spreads"),
            places=2,
        ),
        partial(rewrite, Cancels, "_plan", "marks_cleanup_tasks = True", "marks_cleanup_tasks = False"),
    ),
    "preview that hides a second pass": Mutant(
        "previews_are_exact",
        Story(
            (Order(), Down("ship")),
            ("order collects", "order hasty", "order persists", "order saga", "order split"),
            reruns=True,
        ),
        patch_function("list_after_items", lambda *_: [], text),
    ),
    "preview that hides undone steps": Mutant(
        "previews_are_exact",
        Story((Order(), Reject("mail")), reruns=True),
        partial(rewrite_in_place, reruns._make_preview, "theirs) if each.is_undone", "theirs) if False"),
    ),
}
