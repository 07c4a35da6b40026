"""A payment with an undo. Releases from 0.3.0 on import this file."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import loom
from tests.compatibility.rules.scenes.scene import DOWN, LATER_S, LEDGER


@loom.step(retry=loom.Retry(20, initial=LATER_S, cap=LATER_S, jitter=False))
async def refund(result):
    if "refund" in DOWN:
        raise OSError("the bank is down")
    LEDGER.append("refund")


@loom.step
async def debit():
    LEDGER.append("charge")


charge = debit.options(undo=refund)
