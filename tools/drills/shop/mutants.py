"""Faults that lose the shop's money, each with the law that it breaks and a seed that shows it."""

from __future__ import annotations

from loom.kernel.reruns.debts import Handover
from loom.kernel.rules import again
from loom.worker.run.steps import Steps
from loom.worker.run.unwinder import Unwinder
from tests.fixtures.mutants.mutant import always_false
from tests.fixtures.mutants.patches import patch_function
from tools.drills.simulation.mutants import Mutant

MUTANTS = {
    "rerun that ignores the old debts": Mutant(
        "books_balance", 197, patch_function("list_for_new", lambda _: [], Handover)
    ),
    "undos before the children's end": Mutant(
        "nothing_comes_late", 265, patch_function("_choose_children", lambda *_: [], Unwinder)
    ),
    "doubt that is never asked about": Mutant(
        "nothing_listed_without_cause", 49, patch_function("can_repeat", always_false, Steps)
    ),
    "start that joins a dying run": Mutant(
        "customers_are_heard", 101, patch_function("add_replacement", lambda old, *_: old.head, again)
    ),
}
