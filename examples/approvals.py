"""Wait up to two weeks for an approval. Meanwhile the execution uses no worker and no memory.

loom dev examples/approvals.py
loom start purchase trip-7 1250 --id trip-7
loom approvals
loom decide trip-7 purchase true --as grace
"""

from datetime import timedelta

import loom
from loom.worker.approvals import Decided


@loom.step
async def book(subject: str, amount: int) -> str:
    """Book the trip. A real step would send `loom.this_step().idempotency_key` to the agency."""
    return f"{subject} booked for {amount}"


@loom.workflow
async def purchase(ctx: loom.Context, subject: str, amount: int) -> str:
    """Book at once if the amount is small, otherwise after an approval."""
    if amount >= 1000:
        try:
            show = {"subject": subject, "amount": amount}
            granted = await ctx.approval("purchase", show=show, type=Decided[bool], timeout=timedelta(days=14))
        except loom.MessageTimeout:
            return f"no decision on {subject} within two weeks"
        if not granted.value:
            return f"{granted.by} rejected {subject}"
    return await book(subject, amount)
