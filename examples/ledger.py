"""A workflow that runs for years. After every hundred messages it continues as new, with an empty event log.

The first message starts it.

loom dev examples/ledger.py
loom send till-3 paid 1250 --start ledger
loom send till-3 paid null
loom result till-3
"""

import loom

MESSAGES_PER_RUN = 100  # an event log has a size limit


@loom.step
async def book(cents: int) -> None:
    """Record the payment in your accounting system."""


@loom.workflow
async def ledger(ctx: loom.Context, balance: int = 0) -> int:
    """Add up payments until the message null. Senders always use the same id; unread messages go to the next run."""
    for _ in range(MESSAGES_PER_RUN):
        cents = await ctx.receive("paid", type=int | None)
        if cents is None:
            return balance
        balance += cents
        await book(cents)
    ctx.continue_as_new(balance)
