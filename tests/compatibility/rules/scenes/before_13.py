"""Scenes whose logs have the rules 12."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import loom
from tests.compatibility.rules.scenes.scene import LEDGER, Scene, act


@loom.step
async def pay_by_card() -> int:
    LEDGER.append("charge")
    return "A7"


@loom.workflow
async def fall_back_after_unfit_result(ctx):
    """The function has got StepFailed for a result that doesn't fit, and has gone on."""
    try:
        await pay_by_card()
    except loom.StepFailed:
        await act("invoice")
    await ctx.receive("go")
    await act("ship")


SCENES = {"is_safe_by_default": Scene(workflow=fall_back_after_unfit_result, ledger=["charge", "invoice", "ship"])}
